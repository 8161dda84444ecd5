import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import { issueCertificate } from '../../sandbox/redis/certificates.ts';
import { findRedisServer } from '../../sandbox/redis/server.ts';
import { eventually } from '../support/eventually.ts';
import { Front } from './front.ts';
import { glide, Programs } from './programs.ts';

/** The programs in docs/clients.md, against real servers that require TLS, a user and a password. */
const folder = mkdtempSync(path.join(tmpdir(), 'failover-login-'));
const certificate = issueCertificate(['localhost'], folder);
const login = { username: 'shop', password: 'secret' };
const cleanups: (() => unknown)[] = [];

const listening = async (server: Server): Promise<number> => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanups.push(() => server.close());
  return (server.address() as AddressInfo).port;
};

const startNode = (name: string) => {
  const socket = path.join(folder, `${name}.sock`);
  const server = spawn(findRedisServer() ?? 'redis-server', ['-'], {
    cwd: folder,
    stdio: ['pipe', 'ignore', 'inherit'],
  });
  const users = `user default off\nuser ${login.username} on >${login.password} ~* +@all`;
  server.stdin.end(`port 0\nunixsocket "${socket}"\nsave ""\n${users}\n`);
  const redis = new Redis({ path: socket, ...login }).on('error', () => {});
  cleanups.push(
    () => redis.disconnect(),
    () => server.kill('SIGKILL'),
  );
  return { socket, redis };
};

const startCluster = async (name: string) => {
  const node = startNode(name);
  const front = await Front.open(certificate, { path: node.socket });
  cleanups.push(() => front.close());
  return { node, front, port: front.port };
};

const [east, west] = [await startCluster('east'), await startCluster('west')];
const recordOf = (counter: number, { port }: { readonly port: number }) => ({
  epoch: { counter, region: 'us-east-1' },
  primary: 'localhost',
  port,
  tls: true,
});
const published = new Map<string, object>();
const parameterStore = createServer(({ headers }, response) => {
  const region = /\/(us-\w+-\d)\//.exec(String(headers.authorization))?.[1] ?? '';
  response.end(JSON.stringify({ Parameters: [{ Value: JSON.stringify(published.get(region)) }] }));
});

let programs: Programs;
beforeAll(async () => {
  // Someone has tampered with both parameters: one turns TLS off, and the latest points to a host that the programs
  // were not given.
  published.set('us-east-1', { ...recordOf(1, east), tls: false });
  published.set('us-west-2', { ...recordOf(99, west), primary: '127.0.0.1' });
  const settings = {
    AWS_ENDPOINT_URL: `http://127.0.0.1:${await listening(parameterStore)}`,
    CACHE_USER: login.username,
    CACHE_PASSWORD: login.password,
    CACHE_HOSTS: 'localhost',
    NODE_EXTRA_CA_CERTS: certificate.caFile,
    SSL_CERT_FILE: certificate.caFile,
  };
  // GLIDE only reads a CA from the environment on Linux.
  programs = new Programs(settings, process.platform === 'linux' ? glide : {});
});
afterAll(() => {
  programs.stop();
  for (const end of cleanups) end();
  rmSync(folder, { recursive: true });
});

/**
 * Waits until each program has written since the given time, and expects every acknowledged write to be in this
 * cluster.
 */
const expectWrites = async ({ node }: typeof east, since: number): Promise<void> => {
  await eventually(() => programs.accepted(since).every((keys) => keys.length > 5));
  const keys = programs.accepted(since).flat();
  expect(await node.redis.exists(...keys)).toBe(keys.length);
};
/** Waits until each program's last write has failed, so that no earlier write is still being acknowledged. */
const allFail = () => eventually(() => Object.values(programs.written).every((all) => all.at(-1)?.error !== undefined));

test('each program authenticates over TLS with one of its hosts, regardless of what the parameters contain', () =>
  expectWrites(east, 0));

test('each program leaves a primary that has stopped responding, and does not return to it', async () => {
  east.front.setDark(true);
  await allFail();
  const movedAt = Date.now();
  published.set('us-west-2', recordOf(2, west));
  await expectWrites(west, movedAt);
  east.front.setDark(false);
  await expectWrites(west, Date.now());
});

test('each program leaves a node that returns READONLY, even though the parameter does not change', async () => {
  await west.node.redis.replicaof('127.0.0.1', east.port);
  await allFail();
  west.node = startNode('promoted');
  west.front.target = { path: west.node.socket };
  await expectWrites(west, Date.now());
});
