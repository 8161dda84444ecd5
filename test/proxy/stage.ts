import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import type { ProxyPlan } from '../../cli/setup/proxy/plan.ts';
import { generateProxyFiles } from '../../cli/setup/proxy/proxy-files.ts';
import { startDns } from '../../sandbox/dns.ts';
import { type RunningProxy, startHaproxy } from '../../sandbox/proxy.ts';
import { issueCertificate } from '../../sandbox/redis/certificates.ts';
import { createFleet } from '../../sandbox/redis/fleet.ts';
import { findRedisServer } from '../../sandbox/redis/server.ts';
import { openTlsTerminators } from '../../sandbox/redis/tls-terminators.ts';
import { freePort } from '../../sandbox/world/datastores.ts';
import { Cleanup } from '../../sandbox/world/options.ts';
import { eventually } from '../support/eventually.ts';
import { domain, key, login, type Member, openMember } from './member.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'failover-certificate-'));
const certificate = issueCertificate([`*.${domain}`], folder);
rmSync(folder, { recursive: true });

interface Start extends Partial<ProxyPlan> {
  readonly env?: Record<string, string>;
  readonly flags?: string[];
  /** Transforms the text of each file. */
  readonly edit?: (text: string) => string;
}

/**
 * Three real servers with TLS, authentication and DNS names. `east` is the primary at epoch 1. A proxy is configured
 * with `east` and `west` unless `members` is given. There is no replication or orchestrator: each test sets the keys
 * itself.
 */
const openStage = async (cleanup: Cleanup) => {
  const ids = ['us-east-1', 'us-west-2', 'eu-west-1'];
  const fleet = createFleet(findRedisServer() ?? 'redis-server', { ids, login: { password: 'shop' } });
  cleanup.add(fleet.stop);
  const fronts = await openTlsTerminators(fleet, certificate);
  cleanup.add(fronts.close);
  const open = (id: string, host: string, port: number) =>
    openMember(fleet.node(id), { listen: { host, port }, path: fronts.getSocketPath(id), cleanup });
  const east = await open('us-east-1', '127.0.1.1', await freePort());
  const [west, third] = await Promise.all([
    open('us-west-2', '127.0.2.1', 0),
    open('eu-west-1', '127.0.1.2', east.port),
  ]);
  const all = [east, west, third];
  const announce = (value: string) => Promise.all(all.map(({ control }) => control.set(key, value)));
  await Promise.all([announce('1 us-east-1'), west.demote(), third.demote()]);

  const names = new Map(all.map(({ host, address }) => [host, address]));
  const dns = await startDns({ zones: () => [], names: () => names });
  cleanup.add(dns.close);
  const plan = { datastore: 'sessions', members: [east, west], tls: true, ca: certificate.ca };
  const start = async ({ env, flags, edit = String, ...changes }: Start = {}) => {
    const files = generateProxyFiles({ ...plan, nameserver: `${dns.host}:${dns.port}`, ...changes });
    const proxy = await startHaproxy(new Map([...files].map(([name, text]) => [name, edit(text)])), {
      env: { ...login, ...env },
      flags,
    });
    cleanup.add(proxy.stop);
    cleanup.add(() => expect(proxy.log()).not.toMatch(/Lua|\.lua|f%\[g\]/));
    return asUser(proxy);
  };
  return { east, west, third, all, names, announce, start, ca: certificate.ca, file: path.join(fleet.folder, 'epoch') };
};

/** A raw connection that never retries. It increments a counter on its server and reads that server's Region. */
const connectTo = ({ port }: RunningProxy, more = '') => {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  let received = '';
  socket.on('data', (bytes) => (received += bytes));
  socket.write(`AUTH shop\r\nINCR connections\r\nSELECT 1\r\nMGET region\r\nSELECT 0\r\n${more}`);
  const region = () => /\w+-\w+-\d/.exec(received)?.[0];
  return {
    socket,
    received: () => received,
    reaches: async (member: Member) => {
      await eventually(() => region() !== undefined || socket.closed);
      expect(region()).toBe(member.region);
    },
    works: async () => {
      received = '';
      socket.write('PING\r\n');
      await eventually(() => received !== '' || socket.closed);
      expect(received).toMatch(/pong/i);
    },
    ends: () => eventually(() => socket.closed),
  };
};

const asUser = (proxy: RunningProxy) => ({
  ...proxy,
  connect: (more?: string) => connectTo(proxy, more),
  connectedTo: async (member: Member, more?: string) => {
    const connection = connectTo(proxy, more);
    await connection.reaches(member);
    return connection;
  },
  says: async (text: string) => {
    await eventually(() => proxy.log().includes(text)).catch(() => expect(proxy.log()).toContain(text));
  },
  get: async (page: string) => {
    const answer = await fetch(`http://127.0.0.1:${proxy.statusPort}${page}`);
    return { status: answer.status, text: await answer.text() };
  },
});

type ProxyTestCase = (stage: Awaited<ReturnType<typeof openStage>>) => Promise<void>;

/** Runs a test on a new stage and cleans up afterwards. */
export const withProxyStage = (story: ProxyTestCase) => async (): Promise<void> => {
  const cleanup = new Cleanup();
  try {
    await story(await openStage(cleanup));
  } finally {
    await cleanup.run();
  }
};

/** Registers a test for each case. Six run at a time, because each mostly waits for health checks. */
export const testConcurrently = (stories: Record<string, ProxyTestCase>): void => {
  const results = new Map<string, Promise<void>>();
  const waiting = Object.entries(stories).values();
  const lane = async () => {
    for (const [title, story] of waiting)
      await Promise.allSettled([results.set(title, withProxyStage(story)()).get(title)]);
  };
  beforeAll(() => Promise.all(Array.from({ length: 6 }, lane)));
  test.each(Object.keys(stories))('%s', (title) => results.get(title));
};
