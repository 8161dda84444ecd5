import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test } from '@jest/globals';
import { freePort } from '../../sandbox/world/datastores.ts';

test("a port that is in use on only one Region's address is not handed out", async () => {
  const before = await freePort();
  const holder = createServer().listen({ host: '127.0.2.11', port: before + 1 });
  // It does not matter if another process is already using the port.
  await once(holder, 'listening').catch((error) => expect(error).toMatchObject({ code: 'EADDRINUSE' }));
  const next = await freePort();
  holder.close();
  expect(next).not.toBe(before + 1);
});
