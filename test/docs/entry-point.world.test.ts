import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { aServer } from '../functions/redis/a-server.ts';
import { pathOf } from '../support/path-of.ts';
import { entryPoint } from './entry-point.ts';

let server: Awaited<ReturnType<typeof aServer>>;
beforeAll(async () => {
  server = await aServer();
  await server.client.ping();
});
afterAll(() => server.stop());

/** A user's password can contain any of these except , " / and @. An AUTH token allows fewer. */
const printable = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index));
const passwords = [
  printable.join('').padEnd(128, 'x'),
  ...printable.filter((each) => /\W/.test(each)).map((each) => `${each}41-invented${each}${each}token${each}`),
];

/** The user name and the database of each client, as reported by the server. */
const loginsWith = async (url: string): Promise<readonly string[]> => {
  // A malformed URL could point to another host.
  expect(URL.parse(url)?.host).toBe(`127.0.0.1:${server.port}`);
  const ioredis = new Redis(url, { retryStrategy: null }).on('error', () => {});
  const nodeRedis = createClient({ url, socket: { reconnectStrategy: false } }).on('error', () => {});
  try {
    const answers = [await ioredis.client('INFO'), await (await nodeRedis.connect()).sendCommand(['CLIENT', 'INFO'])];
    return answers.map((answer) => / db=(\d+) .* user=(\S+)/.exec(String(answer))?.slice(1).join(' ') ?? '');
  } finally {
    ioredis.disconnect();
    if (nodeRedis.isOpen) nodeRedis.destroy();
  }
};

describe.each(['dash', 'bash'].filter((name) => pathOf(name)))('in %s', (name) => {
  const shell = pathOf(name);
  /** PATH is empty, because the image might not contain any other program. */
  const run = (env: Readonly<Record<string, string>>, command = [shell, '-c', 'printf %s "$REDIS_URL"']) =>
    spawnSync(shell, [...entryPoint.slice(1), ...command], { env: { PATH: '/none', ...env }, encoding: 'utf8' });

  test.each([
    ['an AUTH token', 'default', {}],
    ['a user', 'app:#%41', { REDIS_USER: 'app:#%41' }],
  ])('the URL authenticates with %s, whatever characters the password contains', async (_, user, login) => {
    for (const REDIS_PASSWORD of passwords) {
      await server.client.call('ACL', 'SETUSER', user, 'on', 'resetpass', `>${REDIS_PASSWORD}`, '~*', '+@all');
      const { stdout } = run({
        ...login,
        REDIS_PASSWORD,
        REDIS_DB: '2',
        REDIS_URL: `redis://127.0.0.1:${server.port}`,
      });
      expect([REDIS_PASSWORD, await loginsWith(stdout)]).toEqual([REDIS_PASSWORD, [`2 ${user}`, `2 ${user}`]]);
    }
  });

  test.each([
    [{}, 'rediss://a.example:6379'],
    [{ REDIS_DB: '2' }, 'rediss://a.example:6379/2'],
    // Some clients do not decode the URL.
    [{ REDIS_USER: 'my-app', REDIS_PASSWORD: 'Plain-token_1' }, 'rediss://my-app:Plain-token_1@a.example:6379'],
    [{ REDIS_PASSWORD: 'é', LANG: 'C.UTF-8' }, 'rediss://:%C3%A9@a.example:6379'],
  ])('with %j, the URL is %s', (env, url) => {
    expect(run({ ...env, REDIS_URL: 'rediss://a.example:6379' }).stdout).toBe(url);
  });

  test('the command replaces the shell, so it receives signals from ECS, and its arguments are unchanged', () => {
    const { stdout, pid } = run({ REDIS_URL: 'redis://a.example:1' }, [shell, '-c', 'echo "$$ $0"', 'two  words']);
    expect(stdout).toBe(`${pid} two  words\n`);
  });

  test("without REDIS_URL, the task exits and prints the variable's name", () => {
    expect(run({ REDIS_PASSWORD: 'secret' })).toMatchObject({
      stdout: '',
      stderr: expect.stringContaining('REDIS_URL'),
    });
  });
});
