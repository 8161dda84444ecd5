import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, expect, test } from '@jest/globals';
import { HttpRequest } from '@smithy/core/protocols';
import type { NodeHttpHandler } from '@smithy/node-http-handler';
import { createAdaptiveTimeouts } from '../../cli/aws/timeouts.ts';
import { deadlines } from '../../functions/aws/deadlines.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import { east, west } from '../support/sessions.ts';

/** Responds with the status in the path. `/never` gets no response. */
const server = createServer(({ url }, response) => {
  if (url !== '/never') response.writeHead(Number(url?.slice(1))).end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
afterAll(() => server.close().closeAllConnections());

const never = new Promise<never>(() => {});

const setUp = () => {
  let now = 0;
  const sleepers = new Set<{ readonly until: number; readonly wake: () => void }>();
  const sleep = (ms: number) => new Promise<void>((wake) => sleepers.add({ until: now + ms, wake }));
  const shown: string[] = [];
  const show = (message: string) => {
    shown.push(message);
    return () => void shown.pop();
  };
  const { withTimeout, adaptTransport } = createAdaptiveTimeouts(show, { now: () => now, sleep });
  const handler = adaptTransport(() => ({}))(deadlines.there) as NodeHttpHandler;
  const send = (scope: string, path = '/200') => {
    const headers = { authorization: `AWS4-HMAC-SHA256 Credential=key/20260101/${scope}/aws4_request` };
    const { port } = server.address() as AddressInfo;
    return handler.handle(new HttpRequest({ protocol: 'http:', hostname: '127.0.0.1', port, path, headers }));
  };
  /** Advances the clock until the promise settles, and returns how long that took. */
  const time = async (promise: Promise<unknown>): Promise<number> => {
    const start = now;
    while (await Promise.race([promise.then(() => false), nextTurn(true)])) {
      now += 100;
      for (const sleeper of sleepers) if (sleeper.until <= now && sleepers.delete(sleeper)) sleeper.wake();
    }
    return now - start;
  };
  return { withTimeout, send, time, sleep, shown };
};

test.each([
  ['has responded to a call', `${east}/ssm`, '/200', 15_000],
  ['has rejected a call', `${east}/ssm`, '/400', 15_000],
  ['has only returned server errors', `${east}/ssm`, '/503', 2500],
  ['is silent, while another Region responds', `${west}/ssm`, '/200', 2500],
  ['is silent, while Route 53 responds', `${east}/route53`, '/200', 2500],
])('gdf waits for a Region that %s', async (_, scope, path, ms) => {
  for (const layer of ['read', 'request']) {
    const { withTimeout, send, time } = setUp();
    await send(scope, path);
    const call = layer === 'read' ? withTimeout(east, never) : attempt(() => send(`${east}/ecs`, '/never'));
    expect([layer, await time(call), (await call).outcome]).toEqual([layer, ms, 'dark']);
  }
});

test('gdf says what it is waiting for only while it waits, and then returns the late result', async () => {
  const { withTimeout, send, time, sleep, shown } = setUp();
  const read = withTimeout(
    east,
    attempt(() => sleep(9000).then(() => [...shown])),
  );
  await time(sleep(2000));
  await send(`${east}/ssm`);
  expect(shown).toEqual([]);
  await time(read);
  expect(await read).toEqual({ outcome: 'answered', value: [`${east} is responding slowly. Waiting up to 15 s.`] });
  expect(shown).toEqual([]);
});

test('a service that hangs delays gdf once a minute, even though other services keep responding', async () => {
  const { withTimeout, send, time, sleep } = setUp();
  const waits = [];
  for (const pauseMs of [0, 5000, 60_000]) {
    await time(sleep(pauseMs));
    await send(`${east}/ssm`);
    waits.push(await time(withTimeout(east, never)));
  }
  expect(waits).toEqual([15_000, 2500, 15_000]);
});

test('a Region that responded long ago, or that the caller will not wait for, counts as silent', async () => {
  const { withTimeout, send, time, sleep } = setUp();
  await send(`${east}/ssm`);
  expect(await time(withTimeout(east, never, () => false))).toBe(2500);
  await time(sleep(15_000));
  expect(await time(withTimeout(east, never))).toBe(2500);
});

test('the time in which gdf itself is busy counts only if the caller will not wait', async () => {
  const { withTimeout } = createAdaptiveTimeouts(() => () => {});
  const { send } = setUp();
  const read = withTimeout(
    east,
    attempt(() => send(`${east}/ssm`)),
  );
  const urgentRead = withTimeout(east, never, () => false);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2600);
  expect((await read).outcome).toBe('answered');
  expect(await Promise.race([urgentRead, nextTurn()])).toMatchObject({ outcome: 'dark' });
});
