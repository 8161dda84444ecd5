import { randomBytes } from 'node:crypto';
import { afterAll, expect, test } from '@jest/globals';
import { addKeys } from '../../../cli/operate/load/add-keys.ts';
import { findLocalFile } from '../../../cli/operate/load/files.ts';
import { planLoad } from '../../../cli/operate/load/plan.ts';
import { parseSelection } from '../../../cli/operate/load/selection.ts';
import { parseTargetUrl } from '../../../cli/operate/load/target/own-endpoint.ts';
import { chooseServerlessRate, createRateLimiter } from '../../../cli/operate/load/target/rate-limiter.ts';
import { connectToTarget } from '../../../cli/operate/load/target/target.ts';
import { createServers } from './servers.ts';

const servers = createServers();
afterAll(servers.stop);

test.each([
  [1000, 333],
  [5000, 1666],
  [1_000_000, 10_000],
  [undefined, 10_000],
])('a maximum of %s ECPUs gives a rate of %d', (maxEcpu, rate) => {
  expect(chooseServerlessRate(maxEcpu)).toBe(rate);
});

test('two shards together send no part before its turn, and no part takes much of a second', async () => {
  const [limiter, startedAt] = [createRateLimiter(1000), performance.now()];
  const items = [...Array(100).keys()];
  let sent = 0;
  const sendAll = async () => {
    const all: number[] = [];
    for await (const part of limiter.pace(items, () => 2)) {
      // A timer can fire a millisecond early.
      expect(performance.now() - startedAt).toBeGreaterThan(sent - 5);
      expect(part.length).toBeLessThanOrEqual(25);
      sent += 2 * part.length;
      all.push(...part);
    }
    return all;
  };
  expect(await Promise.all([sendAll(), sendAll()])).toEqual([items, items]);
});

/** Loads 60 keys into a serverless cache that allows 20 in each part. `reject` may answer a part instead of the server. */
const loadInParts = async (reject: (packet: Buffer) => string | false = () => false, ...valueBytes: number[]) => {
  const files = [
    findLocalFile(await servers.createFile((client) => client.call('DEBUG', 'POPULATE', 60, 'sess', ...valueBytes))),
  ];
  const keysPerPacket: number[] = [];
  const server = await servers.start();
  const url = await servers.startProxy(server, (packet, { gdf, cache }) => {
    keysPerPacket.push(packet.toString().split('sess:').length - 1);
    // A serverless cache is one that does not report its memory.
    const answer = packet.includes('INFO') ? '+role:master\r\n' : reject(packet);
    return answer ? gdf.write(answer) : cache.write(packet);
  });
  const target = await connectToTarget({ ...parseTargetUrl(url, undefined), maxEcpu: 1200 });
  const context = { target, selection: parseSelection({}), assertInUse: async () => {}, onBytes: () => {} };
  const result = await addKeys(await planLoad({ ...context, files }), context).finally(target.close);
  return { ...result, keysPerPacket, stored: await server.client.dbsize() };
};

test("a serverless cache's maximum limits both lookups and writes", async () => {
  const { added, keysPerPacket } = await loadInParts();
  expect([added, Math.max(...keysPerPacket)]).toEqual([60, 20]);
});

test('a compressed value counts with its full size', async () => {
  const { keysPerPacket } = await loadInParts(undefined, 3200);
  expect(keysPerPacket.filter((count) => count > 0).at(-1)).toBe(5);
});

test('the rate is halved after throttling', async () => {
  let part = 0;
  const { added, keysPerPacket } = await loadInParts(
    (packet) => packet.includes('value:') && ++part === 1 && '-ERR throttled\r\n'.repeat(20),
  );
  expect([added, ...keysPerPacket.filter((count) => count > 0).slice(-6)]).toEqual([60, 20, 20, 10, 10, 10, 10]);
});

test.each([
  ['an error', '-OOM command not allowed\r\n'.repeat(20), /out of memory/],
  ['a lost connection', 'not RESP\r\n', /was lost/],
])('after %s, no further part is sent, and the earlier ones count as added', async (_, answer, cause) => {
  let part = 0;
  const { added, stored, problem } = await loadInParts((packet) => packet.includes('value:') && ++part === 2 && answer);
  expect([added, stored, problem?.message]).toEqual([20, 20, expect.stringMatching(cause)]);
});

test("a Global Datastore's large values wait for their turn", async () => {
  const files = [
    findLocalFile(await servers.createFile((client) => client.mset('a', randomBytes(2e6), 'b', randomBytes(2e6)))),
  ];
  const target = await connectToTarget({
    ...parseTargetUrl((await servers.start()).url, undefined),
    isReplicatedGlobally: true,
  });
  const context = { target, selection: parseSelection({}), assertInUse: async () => {}, onBytes: () => {} };
  const [plan, startedAt] = [await planLoad({ ...context, files }), performance.now()];
  expect(await addKeys(plan, context).finally(target.close)).toMatchObject({ added: 2 });
  // At 10 MB a second, the first takes 200 ms. A slow machine only waits longer.
  expect(performance.now() - startedAt).toBeGreaterThan(195);
});
