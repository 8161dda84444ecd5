import { expect, test } from '@jest/globals';
import { handshake } from '../../../functions/redis/handshake.ts';

test.each([
  ['clustercfg.carts.x1y2z3.use1.cache.amazonaws.com', ['PING', 'READONLY']],
  ['carts-x1y2z3.serverless.use1.cache.amazonaws.com', ['PING']],
])('in cluster mode, %s first gets %j', async (host, expected) => {
  const commands: string[] = [];
  await handshake({ call: async (command) => commands.push(command) }, { host, cluster: true });
  expect(commands).toEqual(expected);
});
