import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Redis } from 'ioredis';
import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { drillDelays } from '../../sandbox/drill/settings.ts';
import { cachePassword } from '../../sandbox/world/credentials.ts';
import { type Cleanup, SandboxError } from '../../sandbox/world/options.ts';
import { getCloudAssembly, startWorld, type World } from '../../sandbox/world.ts';
import { key } from '../../test/clients/multi-db/stage.ts';
import { type Cache, Writer } from '../../test/clients/multi-db/writer.ts';
import type { Client } from './libraries.ts';
import { root } from './toolchain.ts';

export const datastore = 'sessions';
export const east = 'us-east-1';
export const west = 'us-west-2';

/** Builds a configuration with only the demo's datastore, using TLS, a password and `announcePrimary`. */
const buildConfig = ({ datastores, account, regions, ...rest }: Config): Config => {
  const sessions = datastores[datastore];
  if (!sessions) throw new SandboxError(`failover.config.ts has no datastore named ${datastore}`);
  const arnIn = (region: string): string => `arn:aws:secretsmanager:${region}:${account}:secret:cache-Ab12Cd`;
  const access = { tls: true, auth: { secret: { [east]: arnIn(east), [west]: arnIn(west) } } };
  const secured = { ...sessions, access, announcePrimary: true, gameDays: undefined };
  return { ...rest, account, regions, backups: undefined, datastores: { [datastore]: secured } };
};

/** A Global Datastore in the sandbox. The deployed functions write its key. */
export interface Datastore {
  readonly world: World;
  /** Connections to the primary endpoints. Commands wait while their Region is down. */
  readonly eastRedis: Redis;
  readonly westRedis: Redis;
  /** The wall-clock time at which each value of the key first appeared on a member. */
  readonly firstShown: ReadonlyMap<string, number>;
  readonly start: (client: Client) => Writer;
}

export const startDatastore = async (cleanup: Cleanup): Promise<Datastore> => {
  const config = buildConfig(demo);
  const assembly = await getCloudAssembly(config);
  const options = { delays: drillDelays, schedules: 'running', alarms: 'asked', maxWorkers: 40 } as const;
  const world = await startWorld({ config, assembly, ...options });
  cleanup.add(world.stop);
  const cache = describeCache(world);
  const firstShown = new Map<string, number>();
  const watch = (region: string): Redis => {
    const redis = connectTo(world, String(cache.members[region]));
    cleanup.add(() => redis.disconnect());
    void watchKey(redis, firstShown);
    return redis;
  };
  const hostsFile = writeHosts('datastore', world.redis.get(datastore)?.names());
  const start = ({ command }: Client): Writer => {
    const writer = new Writer(command(hostsFile), cache);
    cleanup.add(() => writer.stop());
    return writer;
  };
  return { world, eastRedis: watch(east), westRedis: watch(west), firstShown, start };
};

/** Writes a hosts file with localhost and the given names, and returns its path. */
export const writeHosts = (name: string, addresses: ReadonlyMap<string, string> = new Map()): string => {
  const file = path.join(root, '.sandbox/clients', `${name}.hosts`);
  const lines = [['localhost', '127.0.0.1'], ...addresses].map(([host, address]) => `${address} ${host}\n`);
  writeFileSync(file, lines.join(''));
  return file;
};

const describeCache = (world: World): Cache => {
  const { port, caFile = '', names } = world.redis.get(datastore) ?? {};
  const addresses = [...(names?.() ?? [])];
  // The primary endpoint of the n-th Region has the address 127.0.n.1.
  const primaryIn = (region: string) =>
    addresses.find(([, address]) => address === `127.0.${world.regions.indexOf(region) + 1}.1`)?.[0];
  return {
    members: Object.fromEntries([east, west].map((region) => [region, `${primaryIn(region)}:${port}`])),
    login: { username: 'default', password: cachePassword },
    caFile,
    env: { SANDBOX_HOSTS: JSON.stringify(Object.fromEntries(addresses)), SANDBOX_DNS: `127.0.0.1:${world.dnsPort}` },
  };
};

const connectTo = (world: World, endpoint: string): Redis => {
  const { hostname, port } = new URL(`rediss://${endpoint}`);
  const servers = world.redis.get(datastore);
  const address = servers?.addressFor('outside', hostname, Number(port));
  return new Redis({ ...address, ...servers?.clientOptions, maxRetriesPerRequest: null }).on('error', () => {});
};

/** Reads the key every 10 ms until the connection is closed. */
const watchKey = async (redis: Redis, firstShown: Map<string, number>): Promise<void> => {
  while (redis.status !== 'end') {
    const value = await redis.get(key).catch(() => null);
    if (value !== null && !firstShown.has(value)) firstShown.set(value, Date.now());
    await wait(10);
  }
};
