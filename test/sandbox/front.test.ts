import { GetParameterCommand, PutParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { expect, test } from '@jest/globals';
import { type Fault, FaultPlan } from '../../sandbox/faults.ts';
import { directTransport } from '../support/direct-transport.ts';
import { manualClock } from '../support/manual-clock.ts';
import { account, admin, roleArn, toy, toyFront } from './toy-front.ts';

/** A front with one parameter, and an SDK client in us-east-1 that calls us-west-2. */
const setUp = (credentials = admin) => {
  const clock = manualClock();
  const faults = new FaultPlan();
  let kept = 'old';
  const ssm = {
    GetParameter: () => ({ Parameter: { Value: kept } }),
    PutParameter: ({ Value }: { Value: string }) => {
      kept = Value;
      return { Version: 2 };
    },
  };
  const world = toyFront({ ssm }, { clock, faults });
  const requestHandler = directTransport(world.front, 'us-east-1', {
    clock,
    connectionTimeout: 1000,
    requestTimeout: 3000,
  });
  const client = new SSMClient({ region: 'us-west-2', credentials, maxAttempts: 1, requestHandler });
  const outcome = async (sent: Promise<unknown>): Promise<string> => {
    const ended = sent.then(
      () => 'done',
      (error) => `${error.name}${error.code ? ` ${error.code}` : ''}`,
    );
    await clock.advance(5_000);
    return ended;
  };
  const get = async () => (await client.send(new GetParameterCommand({ Name: '/a' }))).Parameter?.Value;
  const put = (Value: string) => client.send(new PutParameterCommand({ Name: '/a', Value, Overwrite: true }));
  return {
    ...world,
    clock,
    faults,
    get,
    endOfGet: () => outcome(get()),
    endOfPut: (value: string) => outcome(put(value)),
    value: () => kept,
  };
};

test('a denied call reports the user, action and resource as AWS does, and the history records the caller and the result', async () => {
  const { get, iam, calls } = setUp(toy);
  await expect(get()).rejects.toThrow(
    `User: arn:aws:sts::${account}:assumed-role/toy/toy-session is not authorized to perform: ssm:GetParameter on resource: arn:aws:ssm:us-west-2:${account}:parameter/a because no identity-based policy allows the ssm:GetParameter action`,
  );
  iam.allow(roleArn, { Statement: { Effect: 'Allow', Action: 'ssm:GetParameter', Resource: '*' } });
  expect(await get()).toBe('old');
  const call = { from: 'us-east-1', principal: roleArn, function: 'toy-session', input: { Name: '/a' } };
  expect(calls()).toMatchObject([
    { region: 'us-west-2', name: 'ssm:GetParameter', detail: { ...call, outcome: 'AccessDeniedException' } },
    { region: 'us-west-2', name: 'ssm:GetParameter', detail: { ...call, outcome: 'OK' } },
  ]);
});

test.each<[Fault, string, string]>([
  [{ kind: 'throttle' }, 'ThrottlingException', 'old'],
  [{ kind: 'deny' }, 'AccessDeniedException', 'old'],
  [{ kind: '500-before' }, 'InternalServerError', 'old'],
  [{ kind: '500-after' }, 'InternalServerError', 'new'],
  [{ kind: 'timeout-before' }, 'TimeoutError ETIMEDOUT', 'old'],
  [{ kind: 'timeout-after' }, 'TimeoutError ETIMEDOUT', 'new'],
  [{ kind: 'reset' }, 'Error ECONNRESET', 'new'],
  [{ kind: 'truncated' }, 'SyntaxError', 'new'],
  [{ kind: 'slow', ms: 2_000 }, 'done', 'new'],
])('the fault %j ends the call with %s and leaves the value %s', async (fault, ended, value) => {
  const { endOfPut, faults, value: kept } = setUp();
  faults.add({ operation: 'PutParameter', nth: 1 }, fault);
  expect([await endOfPut('new'), kept()]).toEqual([ended, value]);
  expect(await endOfPut('newer')).toBe('done');
});

test('a stale read returns an earlier response', async () => {
  const { get, endOfPut, faults } = setUp();
  expect(await get()).toBe('old');
  const heal = faults.add({}, { kind: 'stale', ms: 5_000 });
  await endOfPut('new');
  expect(await get()).toBe('old');
  heal();
  expect(await get()).toBe('new');
});

test('an unreachable Region never responds, and a cut affects only its own link', async () => {
  const { get, endOfGet, network, calls } = setUp();
  network.blackout('us-west-2');
  expect(await endOfGet()).toBe('TimeoutError');
  expect(calls()).toMatchObject([{ detail: { outcome: 'Unreachable' } }]);
  network.heal('us-west-2');
  network.cut('us-east-1', 'eu-west-1');
  expect(await get()).toBe('old');
});

test('a connection that was open before a blackout is reset when the Region recovers', async () => {
  const { get, network } = setUp();
  network.blackout('us-west-2');
  const waiting = expect(get()).rejects.toMatchObject({ code: 'ECONNRESET' });
  await new Promise(setImmediate);
  network.heal('us-west-2');
  await waiting;
});

test("a response has the sandbox's date, so that an SDK does not adjust its clock", async () => {
  const { front } = toyFront({}, { clock: manualClock() });
  const { url, close } = await front.listen({ host: '127.0.0.1', port: 0 });
  const { headers } = await fetch(url).finally(close);
  expect(headers.get('date')).toBe('Mon, 23 Nov 2026 08:00:00 GMT');
});
