import { expect, test } from '@jest/globals';
import { sleep } from '../../sandbox/clock.ts';
import { History } from '../../sandbox/history.ts';
import { createPool } from '../../sandbox/lambda/pool.ts';
import { createLambdaRuntime, type FunctionSpec } from '../../sandbox/lambda.ts';
import { Network } from '../../sandbox/network.ts';
import { manualClock } from '../support/manual-clock.ts';

const [account, region, name] = ['111122223333', 'us-east-1', 'slow'];
const spec: FunctionSpec = {
  name,
  region,
  arn: `arn:aws:lambda:${region}:${account}:function:${name}`,
  roleArn: `arn:aws:iam::${account}:role/${name}`,
  codeDirectory: '',
  handler: 'index.handler',
  environment: {},
  timeoutMs: 60_000,
  memoryMb: 256,
  inVpc: true,
  logGroup: `/aws/lambda/${name}`,
};

/** Deploys a function that takes `initMs` to initialise, and then responds immediately. */
const deploy = (initMs: number) => {
  const clock = manualClock();
  const history = new History(clock);
  const runtime = createLambdaRuntime({
    clock,
    history,
    account,
    network: new Network([region], history),
    endpoint: () => '',
    resolve: () => ({ rcode: 'REFUSED', answers: [], authorities: [] }),
    addressFor: () => undefined,
    getRoleCredentials: () => ({ accessKeyId: '', secretAccessKey: '', sessionToken: '' }),
    log: () => {},
    environment: (_, logStream) => ({
      spec,
      logStream,
      started: sleep(clock, initMs).then(() => ({ kind: 'ready' })),
      invocations: 0,
      ended: false,
      onLine: () => {},
      run: async () => ({ kind: 'result', payload: '"done"', heapMb: 1 }),
      kill: async () => {},
    }),
  });
  runtime.deploy(spec);
  const invoke = async () => {
    const sentAt = clock.now();
    const response = runtime
      .invoke({ functionName: name, region, payload: '', invocationType: 'RequestResponse', from: 'outside' })
      .then(({ payload }) => ({ payload, waitedMs: clock.now() - sentAt }));
    await clock.advance(initMs);
    return response;
  };
  return { clock, runtime, invoke };
};

test("an initialisation that exceeds 10 s only fails once the function's timeout has passed too", async () => {
  expect(await deploy(11_000).invoke()).toEqual({ payload: '"done"', waitedMs: 11_000 });
  expect(await deploy(71_000).invoke()).toEqual({ payload: expect.stringContaining('Timedout'), waitedMs: 70_000 });
});

test('the first caller of a function that was warmed up does not wait for its initialisation', async () => {
  const { clock, runtime, invoke } = deploy(8000);
  await Promise.all([runtime.warmUp([spec]), clock.advance(8000)]);
  expect(await invoke()).toEqual({ payload: '"done"', waitedMs: 0 });
});

test('a full pool evicts the only worker of a function in a VPC last', async () => {
  const pool = createPool((started) => ({ spec: started, ended: false, kill: async () => {} }), 2);
  const use = async (used: FunctionSpec) => {
    const worker = await pool.acquire(used, { nested: false });
    pool.release(worker, { reusable: true });
    return worker;
  };
  const first = await use(spec);
  for (const other of ['a', 'b']) await use({ ...spec, name: other, inVpc: false });
  expect(await use(spec)).toBe(first);
});
