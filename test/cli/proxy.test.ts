import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { formatStartInstructions, getListenAddressWarning } from '../../cli/setup/proxy/instructions.ts';
import { generateProxyFiles } from '../../cli/setup/proxy/proxy-files.ts';
import { findChangedProxyFiles, writeProxyFiles } from '../../cli/setup/proxy/proxy-folder.ts';
import { resolveProxiedDatastore } from '../../cli/setup/proxy/read-plan.ts';
import config from '../../failover.config.ts';
import { type Answer, cleanUp, fakeAws, keys, result, runGdfAgainst } from './laptop.ts';

const root = mkdtempSync(path.join(tmpdir(), 'gdf-proxy-'));
afterAll(() => rmSync(root, { recursive: true }));
afterAll(cleanUp);

const group = (id: string, more = ''): Answer =>
  result(
    'DescribeReplicationGroups',
    `<ReplicationGroups><ReplicationGroup><ReplicationGroupId>${id}</ReplicationGroupId><Status>available</Status>${more}
    <NodeGroups><NodeGroup><NodeGroupId>0001</NodeGroupId><Status>available</Status><PrimaryEndpoint><Port>6380</Port>
    <Address>${id}.example.com</Address></PrimaryEndpoint></NodeGroup></NodeGroups></ReplicationGroup></ReplicationGroups>`,
  );

const gdfProxy = async (options: string, answer: (id: string) => Answer = group, environment = {}) => {
  const aws = await fakeAws(({ body }) => {
    const id = new URLSearchParams(body).get('ReplicationGroupId');
    return id ? answer(id) : undefined;
  });
  return runGdfAgainst(aws, `proxy sessions ${options}`, { environment: { ...keys, ...environment } });
};

test('gdf proxy writes the endpoints that ElastiCache reports and listens only on loopback; a dry run writes nothing', async () => {
  const folder = path.join(root, 'new/proxy');
  expect((await gdfProxy(`--to ${folder} --dry-run`)).out).toContain('Would write haproxy.cfg');
  expect(existsSync(folder)).toBe(false);
  const first = await gdfProxy(`--to ${folder}`);
  expect(first).toEqual({ status: 0, out: expect.not.stringContaining('restart'), err: '' });
  const text = readFileSync(path.join(folder, 'haproxy.cfg'), 'utf8');
  expect(text).toContain('server us-west-2 ipv4@sessions-usw2.example.com:6380');
  expect(text.match(/(?<=setenv PROXY_(LISTEN|STATUS) ).+/g)).toEqual(['127.0.0.1:6379', '127.0.0.1:8404']);
});

test('gdf proxy asks for a restart when it replaces files, and its URL reflects PROXY_LISTEN', async () => {
  const folder = path.join(root, 'older');
  writeProxyFiles(folder, generateProxyFiles({ datastore: 'sessions', members: [], tls: false }));
  const { out } = await gdfProxy(`--to ${folder}`, group, { PROXY_LISTEN: ':7000' });
  expect(out).toMatch(/restart it.*redis:\/\/127\.0\.0\.1:7000\n/s);
});

test.each<[string, (id: string) => Answer, RegExp]>([
  ['cluster mode', (id) => group(id, '<ClusterEnabled>true</ClusterEnabled>'), /^gdf: .*clients\.md#cluster-mode\)\n$/],
  [
    'a Region that fails',
    (id) => (id.endsWith('use1') ? [503, ''] : group(id)),
    /^gdf: .*sessions-use1 in us-east-1.*\n$/,
  ],
])('gdf proxy rejects %s with one line and writes nothing', async (_, answer, line) => {
  const folder = path.join(root, 'refused');
  expect(await gdfProxy(`--to ${folder}`, answer)).toEqual({ status: 2, out: '', err: expect.stringMatching(line) });
  expect(existsSync(folder)).toBe(false);
});

test.each([
  ['sessions', { announcePrimary: false }, 'remove announcePrimary: false'],
  ['sessions', { access: { tls: true, auth: { iam: { user: 'failover' } } } }, 'sign a token for each member'],
  ['sessions', { clusterMode: true }, 'is in cluster mode'],
  ['catalog', {}, 'restart your service'],
])('the proxy does not support %s with %j: %s', (name, change, remedy) => {
  const [, sessions] = resolveProxiedDatastore(config, undefined);
  expect(() =>
    resolveProxiedDatastore({ ...config, datastores: { sessions: { ...sessions, ...change } } }, name),
  ).toThrow(remedy);
});

test("gdf only replaces the same datastore's files, and only if they differ", () => {
  const folder = path.join(root, 'again');
  const plan = { datastore: 'sessions', members: [], tls: false };
  writeProxyFiles(folder, generateProxyFiles(plan));
  expect(readdirSync(folder)).toEqual([...generateProxyFiles(plan).keys()].toSorted());
  expect([...findChangedProxyFiles(folder, generateProxyFiles({ ...plan, tls: true })).keys()]).toEqual([
    'haproxy.cfg',
  ]);
  expect(() => findChangedProxyFiles(folder, generateProxyFiles({ ...plan, datastore: 'carts' }))).toThrow(
    'the proxy for sessions',
  );
  writeFileSync(path.join(folder, 'haproxy.cfg'), 'global\n');
  expect(() => findChangedProxyFiles(folder, generateProxyFiles(plan))).toThrow('was not written by gdf');
  expect(() => writeProxyFiles(path.join(folder, 'haproxy.cfg'), generateProxyFiles(plan))).toThrow(
    '--to: cannot write',
  );
});

const member = { region: 'us-east-1', host: 'a.example', port: 6379 };

test.each([
  [{ members: [{ ...member, host: 'a.example verify none' }] }, 'not a DNS name'],
  [{ members: [{ ...member, host: 'a.example\n' }] }, '"a.example\\n", which is not a DNS name'],
  [{ members: [{ ...member, port: 65_536 }] }, 'port "65536", which is not valid'],
  [{ members: [{ ...member, port: Number.NaN }] }, 'port "NaN", which is not valid'],
  [{ members: [{ ...member, region: 'us-east-1 backup' }] }, 'not a Region'],
  [{ datastore: 'a\nb' }, 'not a valid datastore name'],
  [{ nameserver: '127.0.0.1:53 #' }, 'not an IPv4 address with a port'],
  [{ addresses: { 'a.example': 'none backup' } }, 'not an IPv4 address'],
])('%j never reaches haproxy.cfg', (change, problem) => {
  expect(() => generateProxyFiles({ datastore: 'sessions', members: [member], tls: true, ...change })).toThrow(problem);
});

/** Returns what HAProxy receives when bash runs the printed command, and the printed URL. */
const pasted = (change: object, environment = {}, exported: object = environment) => {
  const lines = formatStartInstructions({ folder: 'proxy', usesAuth: false, environment, ...change });
  const [command, url] = lines.filter((line) => line.startsWith('  ')).map((line) => line.trim());
  const haproxy = 'haproxy() { printf "%s\\n" "$2" "$CACHE_USER" "$CACHE_PASSWORD" "$PROXY_LISTEN" "$PROXY_CA_FILE"; }';
  const env = { PATH: process.env.PATH, ...exported };
  const got = execFileSync('bash', ['--norc', '-c', `${haproxy}; ${command}`], { env, encoding: 'utf8' });
  const [file, user, password, listen, ca] = got.split('\n');
  return { file, user, password, listen, ca, url, notes: lines.slice(6).join('\n') };
};

test.each([
  ['', 'redis://127.0.0.1:6379'],
  [':6380', 'redis://127.0.0.1:6380'],
  ['*:6380', 'redis://127.0.0.1:6380'],
  ['0.0.0.0:6380', 'redis://127.0.0.1:6380'],
  ['ipv4@localhost:6380,:6381', 'redis://localhost:6380'],
  [':::6380', 'redis://[::1]:6380'],
  ['ipv6@:6380', 'redis://[::1]:6380'],
  ['[fd00::1]:6380', 'redis://[fd00::1]:6380'],
  ['/run/my cache.sock', 'unix:///run/my%20cache.sock'],
  ['unix@/run/cache.sock', 'unix:///run/cache.sock'],
])('the command preserves PROXY_LISTEN=%s even if it was only set for gdf, and the URL is %s', (listen, url) => {
  expect(pasted({}, { PROXY_LISTEN: listen }, {})).toMatchObject({ listen, url });
  expect(getListenAddressWarning({ PROXY_LISTEN: listen })).toEqual([]);
});

test.each(['6380', ':0', 'cache.sock', 'abns@cache:1'])('%s has no URL, so the command uses the default', (listen) => {
  expect(pasted({}, { PROXY_LISTEN: listen })).toMatchObject({
    listen: '127.0.0.1:6379',
    url: 'redis://127.0.0.1:6379',
  });
  expect(getListenAddressWarning({ PROXY_LISTEN: listen })).toEqual([expect.stringContaining(listen)]);
});

test("the sandbox's password and the folder reach HAProxy unchanged, but the credentials for AWS do not", () => {
  const password = "a!&#$HOME^<>'b";
  const forAws = { CACHE_USER: 'app', CACHE_PASSWORD: 'secret', PROXY_CA_FILE: '/etc/ca' };
  expect(pasted({ folder: '-my proxy', usesAuth: true, sandbox: { password } }, forAws)).toMatchObject({
    file: './-my proxy/haproxy.cfg',
    user: '',
    password,
    ca: '',
    url: 'redis://:a%21%26%23%24HOME%5E%3C%3E%27b@127.0.0.1:6379',
  });
  expect(pasted({}, forAws)).toMatchObject({ user: '', password: '', url: 'redis://127.0.0.1:6379' });
});

test('real credentials get a quoted placeholder, their user name, and advice only for unset variables', () => {
  expect(formatStartInstructions({ folder: 'proxy', usesAuth: true, environment: {} })[1]).toContain(
    "CACHE_PASSWORD='PASSWORD'",
  );
  expect(pasted({ usesAuth: true }).notes).toMatch(/Percent-encode.*CACHE_USER.*PROXY_LISTEN=.*PROXY_STATUS=/s);
  const all = { CACHE_USER: 'app', CACHE_PASSWORD: 'secret', PROXY_LISTEN: ':1', PROXY_STATUS: ':2' };
  expect(pasted({ usesAuth: true }, all)).toMatchObject({
    user: 'app',
    url: 'redis://app:PASSWORD@127.0.0.1:1',
    notes: expect.not.stringMatching(/CACHE_USER|PROXY_/),
  });
});

test('the command preserves the epoch file and stale reads even if they were only set for gdf', () => {
  const environment = { PROXY_EPOCH_FILE: '/var/my epoch', PROXY_STALE_READS: 'true' };
  expect(formatStartInstructions({ folder: 'proxy', usesAuth: false, environment })[1]).toContain(
    "PROXY_EPOCH_FILE='/var/my epoch' PROXY_STALE_READS=true haproxy",
  );
});
