import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test } from '@jest/globals';
import { startRelay } from '../../sandbox/relay.ts';
import { freePort } from '../../sandbox/world/datastores.ts';

test('a relay resumes listening even if its port is briefly still in use', async () => {
  const listen = { host: '127.0.0.1', port: await freePort() };
  const gate = { open: () => false, onChange: () => () => {} };
  const own = await startRelay({ listen, target: () => listen, gate });
  own.stopListening();
  const holder = createServer().listen(listen);
  await once(holder, 'listening');

  const again = own.resumeListening();
  setImmediate(() => holder.close());

  await expect(again).resolves.toBeUndefined();
  await own.close();
});
