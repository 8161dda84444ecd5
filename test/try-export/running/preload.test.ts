import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, expect, test } from '@jest/globals';
import { run } from '../../script/run-script.ts';
import { callerHeader } from './protocol.ts';

/** Starts a server that records its requests, and says that no name resolves. */
const listen = async () => {
  const requests: string[] = [];
  const server = createServer(({ url, headers }, response) => {
    requests.push(`${headers[callerHeader]} ${url}`);
    response.end('{"kind": "error", "code": "ENOTFOUND", "message": "unknown"}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, requests, port: (server.address() as AddressInfo).port };
};

const [proxy, other] = [await listen(), await listen()];
afterAll(() => {
  for (const { server } of [proxy, other]) server.close();
});

/** Returns the error of this expression in a function's process, or `done`. */
const inFunction = async (expression: string): Promise<string> => {
  const env = { AWS_ENDPOINT_URL: `http://127.0.0.1:${proxy.port}`, AWS_REGION: 'us-west-2' };
  const code = `try { await ${expression}; console.log('done') } catch (error) { console.log(String(error.cause ?? error)) }`;
  const preload = new URL('./preload.ts', import.meta.url).href;
  return (
    await run(process.execPath, ['--import', preload, '--input-type=module', '--eval', code], { env })
  ).out.trim();
};

test("a function's call reaches the proxy, with the function's Region", async () => {
  const get = `new Promise((done) => http.get(process.env.AWS_ENDPOINT_URL + '/call', (it) => done(it.resume())))`;
  expect(await inFunction(get)).toBe('done');
  expect(proxy.requests).toContain('us-west-2 /call');
});

test.each([
  ['another port', `fetch('http://127.0.0.1:${other.port}')`, /ECONNREFUSED/],
  ['a name that only the machine knows', `fetch('http://localhost:${other.port}')`, /ECONNREFUSED|ENOTFOUND/],
  ['UDP', "dgram.createSocket('udp4').close()", /cannot use UDP/],
])('a function cannot use %s', async (_, expression, error) => {
  expect(await inFunction(expression)).toMatch(error);
  expect(other.requests).toEqual([]);
});
