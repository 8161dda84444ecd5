import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { incidentStore, putOnlyIncidentStore } from '../../functions/aws/incident-record.ts';
import { journal } from '../../functions/aws/journal.ts';
import type { ApprovalTerms } from '../../functions/contract/approval.ts';
import type { Intent } from '../../functions/contract/journal.ts';
import { toOpenEntry } from '../../functions/paging/route.ts';
import type { Journal } from '../../functions/ports.ts';
import type { Operation } from '../../sandbox/aws/service.ts';
import { createDynamodb } from '../../sandbox/aws/services/dynamodb.ts';
import { History } from '../../sandbox/history.ts';
import { frontWorld } from '../functions/aws/front-world.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const region = 'us-west-2';
const TableName = 'journal';
const table = {
  TableName,
  KeySchema: [
    { AttributeName: 'datastore', KeyType: 'HASH' },
    { AttributeName: 'item', KeyType: 'RANGE' },
  ],
  AttributeDefinitions: [
    { AttributeName: 'datastore', AttributeType: 'S' },
    { AttributeName: 'item', AttributeType: 'S' },
  ],
  BillingMode: 'PAY_PER_REQUEST',
};
const keyOf = (item: string) => ({ datastore: { S: 'sessions' }, item: { S: item } });

const setUp = async () => {
  const clock = manualClock(Date.parse('2026-11-23T12:00:00Z'));
  const history = new History(clock);
  const dynamodb = createDynamodb({ clock, history, account: '111122223333', regions: ['us-east-1', region] });
  await dynamodb.ensureTable(region, table);
  return { history, dynamodb, call: callService(dynamodb, region) };
};

test('the AWS CLI can list, describe, scan and query a table', async () => {
  const { call, dynamodb } = await setUp();
  for (const item of ['b', 'a']) await call('PutItem', { TableName, Item: keyOf(item) });
  const query = { KeyConditionExpression: 'datastore = :d', ExpressionAttributeValues: { ':d': { S: 'sessions' } } };

  expect(await call('ListTables', {})).toEqual({ TableNames: [TableName] });
  expect(await call('DescribeTable', { TableName })).toMatchObject({
    Table: { TableStatus: 'ACTIVE', TableArn: 'arn:aws:dynamodb:us-west-2:111122223333:table/journal', ItemCount: 2 },
  });
  expect(await call('Scan', { TableName })).toMatchObject({ Count: 2, Items: [keyOf('a'), keyOf('b')] });
  expect(await call('Query', { TableName, ...query, ScanIndexForward: false })).toMatchObject({
    Items: [keyOf('b'), keyOf('a')],
  });
  expect(await callService(dynamodb, 'us-east-1')('ListTables', {})).toEqual({ TableNames: [] });
});

test('the history records each item before and after a change, and who changed it', async () => {
  const { call, history } = await setUp();
  const Key = keyOf('claim');
  const set = { UpdateExpression: 'SET takes = :takes', ExpressionAttributeValues: { ':takes': { N: '1' } } };
  await call('UpdateItem', { TableName, Key, ...set });
  await call('DeleteItem', { TableName, Key });

  const key = { datastore: 'sessions', item: 'claim' };
  const cause = { principal: 'administrator', requestId: 'request-1' };
  expect(history.entries).toMatchObject([
    { kind: 'effect', region, name: 'dynamodb:UpdateItem', detail: { key, after: { ...key, takes: 1 }, ...cause } },
    { kind: 'effect', region, name: 'dynamodb:DeleteItem', detail: { key, before: { ...key, takes: 1 }, ...cause } },
  ]);
});

test('the history marks a restored backup and a deleted item as injected faults', async () => {
  const { call, dynamodb, history } = await setUp();
  const key = { datastore: 'sessions', item: 'claim' };
  await call('PutItem', { TableName, Item: keyOf('claim') });
  const restore = dynamodb.save(region);
  dynamodb.deleteItem(region, key);
  expect(dynamodb.item(region, key)).toBeUndefined();
  restore();
  expect(dynamodb.item(region, key)).toEqual(key);
  expect(history.entries.slice(1).map(({ name }) => name)).toEqual(['dynamodb:Forgotten', 'dynamodb:Restored']);
});

test.each([
  { ConditionExpression: 'item BETWEEN :b AND :c' },
  { ConditionExpression: 'begins_with(item, :b)' },
  { ConditionExpression: 'item = :b OR' },
  { ConditionExpression: '(item = :b' },
  { UpdateExpression: 'ADD takes :b' },
  { UpdateExpression: 'SET takes = :b + :c' },
  { ReturnValues: 'ALL_NEW' },
])('an unsupported expression is rejected and does not count as a failed condition: %j', async (members) => {
  const { call, history } = await setUp();
  await expect(call('UpdateItem', { TableName, Key: keyOf('x'), ...members })).rejects.toMatchObject({
    code: 'ValidationException',
    message: expect.stringContaining("The sandbox's DynamoDB does not support"),
  });
  expect(history.entries).toEqual([]);
});

const at = (minute: number): string => new Date(Date.UTC(2026, 10, 23, 8, minute)).toISOString();
const owner = fc.constantFrom('run-1', 'run-2');
const epoch = fc.record({ counter: fc.integer({ min: 1, max: 3 }), region: fc.constantFrom(region, 'us-east-1') });
const minute = fc.integer({ min: 0, max: 3 }).map(at);
const claim = fc.record({ owner, since: minute, yielding: fc.boolean() });
const intent = fc.record({
  epoch,
  owner,
  calledAt: minute,
  from: fc.constant('us-east-1'),
  to: fc.constant(region),
  kind: fc.constant<Intent['kind']>('promote'),
  replaces: fc.constant(['one.example', 'two.example']).map((hosts) => [...hosts]),
});

const asked = fc.constant<ApprovalTerms>({
  action: 'promote',
  datastore: 'sessions',
  target: region,
  epoch: 1,
  waives: [],
  lossBoundMs: 'unknown',
});
const request = fc.record({ owner, askedAt: minute, expiresAt: minute, asked });

type Act = (journal: Journal, datastore: string) => Promise<unknown>;

/** Every request that the adapter can make, with few enough values that requests collide. */
const act: fc.Arbitrary<Act> = fc.oneof(
  fc.tuple(claim, fc.option(claim, { nil: undefined })).map(
    ([wanted, from]): Act =>
      (it, datastore) =>
        it.acquireLock(datastore, { lock: wanted, from }),
  ),
  fc.tuple(owner, fc.boolean()).map(
    ([by, yielding]): Act =>
      (it, datastore) =>
        it.setPreemptible(datastore, by, yielding),
  ),
  owner.map(
    (by): Act =>
      (it, datastore) =>
        it.release(datastore, by),
  ),
  intent.map(
    (wanted): Act =>
      (it, datastore) =>
        it.accept(datastore, wanted),
  ),
  fc.tuple(epoch, minute).map(
    ([of, verifiedAt]): Act =>
      (it, datastore) =>
        it.recordProgress(datastore, of, { verifiedAt }),
  ),
  fc.tuple(epoch, minute).map(
    ([of, publishedAt]): Act =>
      (it, datastore) =>
        it.recordProgress(datastore, of, { publishedAt }),
  ),
  epoch.map(
    (of): Act =>
      (it, datastore) =>
        it.storeEpoch(datastore, of),
  ),
  request.map(
    (wanted): Act =>
      (it, datastore) =>
        it.requestApproval(datastore, wanted),
  ),
  fc.tuple(intent, request).map(
    ([wanted, approval]): Act =>
      (it, datastore) =>
        it.accept(datastore, wanted, approval),
  ),
  fc.tuple(owner, minute).map(
    ([by, declinedAt]): Act =>
      (it, datastore) =>
        it.recordDecline(datastore, by, declinedAt),
  ),
  fc.tuple(owner, minute).map(
    ([by, at]): Act =>
      (it, datastore) =>
        it.withdraw(datastore, by, at),
  ),
  fc.tuple(epoch, minute, request).map(
    ([of, calledAt, approval]): Act =>
      (it, datastore) =>
        it.recordSeparation(datastore, of, { calledAt, approval }),
  ),
  fc.constant<Act>((it, datastore) => it.readIncident(datastore)),
  minute.map(
    (key): Act =>
      (it, datastore) =>
        it.note(datastore, key, `noted at ${key}`),
  ),
  minute.map(
    (key): Act =>
      (it, datastore) =>
        it.keep(datastore, key, `kept at ${key}`),
  ),
  fc.tuple(minute, fc.boolean()).map(
    ([key, wasRead]): Act =>
      async (it, datastore) =>
        it.replaceNote(datastore, key, { from: wasRead ? await it.readNote(datastore, key) : undefined, to: key }),
  ),
  fc.integer({ min: 1, max: 9 }).map(
    (lookedAt): Act =>
      async (it, datastore) => {
        await it.writeProbe(
          { datastore, lookedAt, role: 'SECONDARY', shards: [] },
          lookedAt > 3 ? await it.readProbe(datastore) : undefined,
        );
        return await it.readProbe(datastore);
      },
  ),
);

/** dynalite behind its own HTTP server. */
const startDynalite = async () => {
  const dynalite = createRequire(import.meta.url)('dynalite');
  const server = dynalite({ createTableMs: 0 });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port }: AddressInfo = server.address();
  const signed = `AWS4-HMAC-SHA256 Credential=a/20261123/${region}/dynamodb/aws4_request, SignedHeaders=host, Signature=b`;
  const ask = async (operation: string, input: unknown): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}`, {
      method: 'POST',
      headers: {
        'content-type': 'application/x-amz-json-1.0',
        'x-amz-target': `DynamoDB_20120810.${operation}`,
        'x-amz-date': '20261123T120000Z',
        authorization: signed,
      },
      body: JSON.stringify(input),
    });
    const answer = Object(await response.json());
    return response.ok ? { answer } : { refused: String(answer.__type).replace(/^.*#/, '') };
  };
  await ask('CreateTable', table);
  while (!JSON.stringify(await ask('DescribeTable', { TableName })).includes('"ACTIVE"'));
  const close = async (): Promise<void> => {
    const closed = new Promise((resolve) => server.close(resolve));
    server.closeAllConnections();
    await closed;
  };
  return { ask, close };
};

test("the simulated DynamoDB matches dynalite's responses and changes for every journal request", async () => {
  const { dynamodb } = await setUp();
  const dynalite = await startDynalite();
  const answers: { ours: unknown; theirs: unknown }[] = [];
  const compare = async (ours: unknown, operation: string, input: unknown): Promise<void> => {
    const theirs = await dynalite.ask(operation, input);
    answers.push({ ours: { operation, input, ...Object(ours) }, theirs: { operation, input, ...Object(theirs) } });
  };
  /** Sends every request to both, and then also compares the stored items. */
  const compared =
    (operation: string, run: Operation): Operation =>
    async (input, call) => {
      const { datastore, item } = input.Key ?? input.Item;
      const look = { TableName, Key: { datastore, item } };
      try {
        const answer = await run(input, call);
        await compare({ answer }, operation, input);
        return answer;
      } catch (error) {
        await compare({ refused: Reflect.get(Object(error), 'code') }, operation, input);
        throw error;
      } finally {
        await compare({ answer: await dynamodb.operations.GetItem?.(look, call) }, 'GetItem', look);
      }
    };
  const operations = Object.entries(dynamodb.operations).map(([name, run]) => [name, compared(name, run)]);
  const { world } = frontWorld([{ id: 'dynamodb', operations: Object.fromEntries(operations) }]);
  const port = journal(world);
  const useRecord = async (): Promise<void> => {
    const keys = Array.from({ length: 50 }, (_, index) => `failover/cache-${index}/${region}/ALARM/${at(0)}`);
    for (const store of [incidentStore(world), putOnlyIncidentStore(world)])
      for (const entry of [toOpenEntry(at(0)), undefined]) {
        const snapshot = await store?.read();
        for (const _ of ['writes', 'conflicts'])
          await snapshot?.write(new Map(keys.map((key) => [key, entry])), new AbortController().signal);
      }
    expect(answers.map(({ ours }) => ours)).toEqual(answers.map(({ theirs }) => theirs));
  };
  let runs = 0;
  const property = fc.property(fc.array(act, { maxLength: 14 }), async (acts) => {
    runs += 1;
    answers.length = 0;
    for (const one of acts) await one(port, `sessions-${runs}`).catch(() => {});
    expect(answers.map(({ ours }) => ours)).toEqual(answers.map(({ theirs }) => theirs));
  });
  await fc.assert(property, { numRuns: 30 }).then(useRecord).finally(dynalite.close);
});
