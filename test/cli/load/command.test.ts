import type { ChildProcess } from 'node:child_process';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { issueCertificate } from '../../../sandbox/redis/certificates.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';
import { runGdf } from '../run-gdf.ts';
import { buildRdb } from './rdb-files.ts';
import { createServers, load, readInfo, type Server } from './servers.ts';

let servers: ReturnType<typeof createServers>;
let target: Server;
let file: string;
beforeEach(async () => {
  servers = createServers();
  target = await servers.start();
  file = servers.writeFile(buildRdb('REDIS0009', 0, 'a', 'its value'));
});
afterEach(() => servers.stop());

const toArguments = (url: string, ...more: string[]) => ['load', '--file', file, '--to', url, ...more];

test('nothing is written in a dry run, or unless the user types the address', async () => {
  expect(await runGdf(toArguments(target.url, '--dry-run', '--yes'))).toMatchObject({ status: 0 });
  expect(await runGdf(toArguments(target.url), { TYPED: 'y' })).toMatchObject({ status: 2 });
  expect(await readInfo(target, 'rdb_changes_since_last_save')).toBe(0);
  expect(await runGdf(toArguments(target.url), { TYPED: `127.0.0.1:${target.port}` })).toMatchObject({
    out: expect.stringMatching(/^Added 1 key\.\nThe cache now has 1 key,/),
  });
});

test('a password comes from the URL, the environment or a prompt, and is never printed', async () => {
  await target.client.config('SET', 'requirepass', 'sécret/@');
  const withLogin = (login: string) => target.url.replace('//', `//${login}@`);
  const results = await Promise.all([
    ...['', ':', 'default:'].map((user) => load(file, withLogin(`${user}s%C3%A9cret%2F%40`))),
    runGdf(toArguments(target.url, '--yes', '--json'), { REDISCLI_AUTH: 'sécret/@' }),
    runGdf(toArguments(target.url, '--yes'), { TYPED: 'sécret/@' }),
    load(file, withLogin(':wrong-secret')),
  ]);
  expect(results.map(({ status }) => status)).toEqual([0, 0, 0, 0, 0, 2]);
  expect(JSON.stringify(results)).not.toContain('cret');
});

test("with TLS, the certificate must be trusted, and be for the URL's host", async () => {
  const [{ caFile }, port] = [issueCertificate(['localhost'], servers.folder), await freePort()];
  await servers.start(
    ...`--tls-port ${port} --tls-cert-file cert.pem --tls-key-file key.pem --tls-auth-clients no`.split(' '),
  );
  const run = (host: string) =>
    runGdf(toArguments(`rediss://${host}:${port}`, '--yes'), { NODE_EXTRA_CA_CERTS: caFile });
  expect((await load(file, `rediss://localhost:${port}`)).text).toContain('no trusted certificate for localhost');
  expect((await run('127.0.0.1')).err).toContain('no trusted certificate for 127.0.0.1');
  expect((await run('localhost')).out).toContain('Added 1 key.');
});

test('Ctrl-C says that the load is incomplete, and how to continue', async () => {
  let gdf: ChildProcess;
  const url = await servers.startProxy(target, (packet, { cache }) =>
    packet.includes('its value') ? gdf.kill('SIGINT') : cache.write(packet),
  );
  const result = await runGdf(toArguments(url, '--yes'), {}, (child) => (gdf = child));
  expect(result).toMatchObject({ status: 130, err: expect.stringMatching(/incomplete\. The same command/) });
});

test.each([
  [{ to: 'localhost:1' }, '--to: expected redis://'],
  [{ to: 'redis://:secret#1@localhost:1' }, 'special characters'],
  [{ to: 'redis://:secret%@localhost:1' }, 'special characters'],
  [{ to: 'redis://:secret@localhost:1/3' }, '--db 0:3'],
  [{ to: undefined, via: 'redis://:secret@localhost:1' }, '--via: expected'],
  [{ to: undefined, cache: 'redis://:secret@localhost:1' }, 'put --to before'],
  [{ cache: 'dump.rdb' }, 'write --file dump.rdb'],
  [{ cache: 'catalog' }, 'catalog would not be used'],
  [{ file: ['missing.rdb'] }, 'missing.rdb cannot be read'],
  [{ file: ['/dev/null'] }, 'not a regular file'],
  [{ file: ['docs'] }, 'the folder docs has no .rdb file'],
  [{ keysTo: 'keys.txt' }, 'add --overwrite --dry-run'],
  [{ overwrite: true as const }, '--overwrite needs --match'],
  [{ overwrite: true as const, match: ['*'], file: undefined }, 'needs --backup with one from before the damage'],
  [{ overwrite: true as const, dryRun: true as const, keysTo: 'README.md' }, 'README.md exists'],
  [{ overwrite: true as const, dryRun: true as const, keysTo: 'missing/keys.txt' }, 'cannot write missing/keys.txt'],
  [{ match: [''] }, '--match is empty'],
  [{ exclude: ['a[b'] }, 'no closing ]'],
  [{ include: [''] }, '--include is empty'],
  [{ db: ['0,1'] }, 'repeat the option'],
  [{ db: ['0', '1:0'] }, 'both 0 and 1 into database 0'],
  [{ db: ['1', '1:0'] }, 'two targets'],
])('%j gets one line with a remedy', async (options, message) => {
  const { status, text } = await load(file, target.url, options);
  expect({ status, text }).toEqual({ status: 2, text: expect.stringContaining(message) });
  expect(text).not.toMatch(/secret|\n/);
});
