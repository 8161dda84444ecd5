import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from '@jest/globals';
import { touchCacheStep } from '../../../functions/handlers/touch-cache.ts';
import { closeClients } from '../../../functions/redis/close-clients.ts';
import { realNetwork } from '../../../functions/redis/real-network.ts';
import { aWorld } from '../a-world.ts';
import { aServer } from '../redis/a-server.ts';

const stops: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of stops.splice(0)) await stop();
});

const [, documentedRules = ''] = /^ {4}(on ~failover:\* .+)$/m.exec(readFileSync('docs/deploy.md', 'utf8')) ?? [];

/** Starts a server with one client, and a user that has the documented access string, modified by `rules`. */
const startServer = async (...rules: string[]) => {
  const { port, client, stop } = await aServer();
  stops.push(stop);
  await client.call('ACL', 'SETUSER', 'failover', ...documentedRules.split(' '), '>secret', ...rules);
  const credentials = { username: 'failover', password: 'secret' };
  const target = { host: '127.0.0.1', port, tls: false, cluster: false, credentials };
  return { target, isConnected: () => client.ping().then(Boolean, () => false) };
};

test.each([
  [[], { closed: 1 }, false],
  [['-client|kill'], { closed: 0, detail: expect.stringContaining('NOPERM') }, true],
])('with the documented access string and %j, the result is %j', async (rules, result, staysConnected) => {
  const { target, isConnected } = await startServer(...rules);
  expect(await closeClients({ network: realNetwork, clock: aWorld().world.clock }, target)).toEqual(result);
  expect(await isConnected()).toBe(staysConnected);
});

test.each(['sessions', 'catalog'])(
  'TouchCache disconnects no server that is not a backed-up cache: %s',
  async (datastore) => {
    const { target, isConnected } = await startServer();
    const touch = touchCacheStep.inWorld(aWorld().world);
    expect(await touch({ datastore, disconnect: { target } }, { awsRequestId: 'request-1' })).toMatchObject({
      disconnect: { closed: 0 },
    });
    expect(await isConnected()).toBe(true);
  },
);
