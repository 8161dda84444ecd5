import { once } from 'node:events';
import http from 'node:http';
import { GetParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { afterEach, expect, test } from '@jest/globals';
import { buildClientOptions } from '../../../functions/aws/clients.ts';
import type { CallProfile } from '../../../functions/aws/deadlines.ts';
import { classifyCallFailure } from '../../../functions/shared/call-result.ts';
import { aWorld } from '../a-world.ts';

const stops: (() => void)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

const ask = async (reach: CallProfile, answer: http.RequestListener) => {
  let requests = 0;
  const server = http
    .createServer((request, response) => {
      requests += 1;
      answer(request, response);
    })
    .listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = Object(server.address());
  const options = buildClientOptions(aWorld().world, 'us-east-1', reach);
  const client = new SSMClient({ ...options, endpoint: `http://127.0.0.1:${port}` });
  stops.push(() => {
    client.destroy();
    server.closeAllConnections();
    server.close();
  });
  const began = performance.now();
  const error: unknown = await client.send(new GetParameterCommand({ Name: '/x' })).catch((reason: unknown) => reason);
  return { darkness: classifyCallFailure(error), tookMs: performance.now() - began, requests };
};

test('another Region that does not respond counts as unreachable after 2 s and is called only once', async () => {
  const { darkness, tookMs, requests } = await ask('there', () => {});

  expect({ darkness, requests }).toEqual({ darkness: 'dark', requests: 1 });
  expect(tookMs).toBeGreaterThan(1900);
  expect(tookMs).toBeLessThan(2500);
});

test('a truncated response has an unknown outcome and does not block the caller', async () => {
  const { darkness, tookMs } = await ask('there', (_, response) => {
    response.writeHead(200, { 'content-type': 'application/x-amz-json-1.1' }).write('{"Param');
  });
  expect(darkness).toBe('unknown');
  expect(tookMs).toBeLessThan(4500);
});

test('an HTML page counts as a response with status 400, and as unreachable with status 503', async () => {
  expect((await ask('there', (_, response) => response.writeHead(503).end('<html>'))).darkness).toBe('dark');
  expect((await ask('there', (_, response) => response.writeHead(400).end('<html>'))).darkness).toBe('refused');
});

test('a failed request to this Region is retried', async () => {
  const { requests } = await ask('here', (_, response) => response.writeHead(500).end('{}'));

  expect(requests).toBe(3);
});
