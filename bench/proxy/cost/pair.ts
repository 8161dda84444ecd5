import { rootCertificates } from 'node:tls';
import type { ProxyPlan } from '../../../cli/setup/proxy/plan.ts';
import { redisKeys } from '../../../functions/contract/names.ts';
import { startDns } from '../../../sandbox/dns.ts';
import { getHaproxyVersion, type RunningProxy, startProxy } from '../../../sandbox/proxy.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';
import { Cleanup } from '../../../sandbox/world/options.ts';
import { adminCredentials, type Server, Servers } from '../../production/servers.ts';

/** Two masters that terminate TLS themselves, behind a proxy. Both keys point to `east`. */
export interface Pair {
  readonly east: Server;
  readonly west: Server;
  readonly proxy: RunningProxy;
  /** Starts another proxy with these environment variables. */
  readonly startAnother: (env?: Readonly<Record<string, string>>) => Promise<RunningProxy>;
  readonly caFile: string;
  /** For example, `HAProxy 2.6.12`. */
  readonly version: string;
  readonly cleanup: Cleanup;
}

const getHost = (region: string): string => `${region}.bench.cache.amazonaws.com`;

/** Runs a measurement on a new pair and cleans up afterwards. */
export const withPair = async (measure: (pair: Pair) => Promise<void>): Promise<void> => {
  const cleanup = new Cleanup();
  try {
    await measure(await startPair(cleanup));
  } finally {
    await cleanup.run();
  }
};

const startPair = async (cleanup: Cleanup): Promise<Pair> => {
  const servers = new Servers([getHost('*')]);
  cleanup.add(() => servers.stop());
  const start = async (): Promise<Server> => servers.start({ ip: '127.0.0.1', port: await freePort(), tls: true });
  const [east, west] = [await start(), await start()];
  for (const { control } of [east, west]) await control.set(redisKeys.primary, '1 us-east-1');
  const members = Object.entries({ 'us-east-1': east, 'us-west-2': west }).map(([region, { port }]) => ({
    region,
    host: getHost(region),
    port,
  }));
  const dns = await startDns({ zones: () => [], names: () => new Map(members.map(({ host }) => [host, '127.0.0.1'])) });
  cleanup.add(dns.close);
  // In production, HAProxy keeps all the public CAs in memory.
  const ca = [servers.certificate.ca, ...rootCertificates].join('\n');
  const plan: ProxyPlan = { datastore: 'sessions', members, tls: true, ca, nameserver: `${dns.host}:${dns.port}` };
  const startAnother: Pair['startAnother'] = async (env) => {
    const started = await startProxy(plan, {
      CACHE_USER: adminCredentials.username,
      CACHE_PASSWORD: adminCredentials.password,
      ...env,
    });
    cleanup.add(started.stop);
    return started;
  };
  const proxy = await startAnother();
  const version = `HAProxy ${getHaproxyVersion()}`;
  return { east, west, proxy, startAnother, caFile: servers.certificate.caFile, version, cleanup };
};
