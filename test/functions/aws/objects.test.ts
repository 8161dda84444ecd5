import { once } from 'node:events';
import http from 'node:http';
import { crc32 } from 'node:zlib';
import { afterEach, expect, test } from '@jest/globals';
import { objects } from '../../../functions/aws/objects.ts';
import { aWorld } from '../a-world.ts';

const server = http.createServer();
afterEach(() => {
  delete process.env.AWS_ENDPOINT_URL_S3;
  server.removeAllListeners('request').close().closeAllConnections();
});

/**
 * Reads a file from a server that declares a size of `bytes` but sends 4 MB. With an S3 checksum, the SDK wraps the
 * stream.
 */
const read = async (bytes: number) => {
  const body = Buffer.alloc(4_000_000, 'x');
  const checksum = Buffer.from(crc32(body).toString(16).padStart(8, '0'), 'hex').toString('base64');
  server.on('request', (_, response) =>
    response.writeHead(200, { 'content-length': bytes, 'x-amz-checksum-crc32': checksum }).write(body),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  process.env.AWS_ENDPOINT_URL_S3 = `http://127.0.0.1:${Object(server.address()).port}`;
  const closed = new Promise((resolve) => server.once('connection', (socket) => socket.on('close', resolve)));
  return { text: await objects(aWorld().world).read('backups', 'catalog-restores.json'), closed };
};

test('a stored file of 4 MB is read', async () => {
  expect((await read(4_000_000)).text?.length).toBe(4_000_000);
});

test('a larger file counts as unreadable, and its download ends without an error', async () => {
  const { text, closed } = await read(4_000_001);
  await closed;
  expect(text).toBeUndefined();
});
