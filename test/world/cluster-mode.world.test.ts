import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { Cluster } from 'ioredis';
import demo from '../../failover.config.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Datastore } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { buildRunRecord } from '../../sandbox/checkers/run-record.ts';
import { checkAll, describeViolation } from '../../sandbox/checkers.ts';
import { actions } from '../../sandbox/commands/actions.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch, runFirstChecks } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { east, look, run, west } from '../support/world.ts';
import { skipWaits } from './fast-clock.ts';

/** The deployed functions on real clusters, with TLS and IAM authentication. */
const inClusterMode = { clusterMode: true, access: { tls: true, auth: { iam: { user: 'failover' } } } };
const place = { subnetGroup: 'caches', securityGroups: ['sg-0a0a0a0a'], userGroups: ['app'] };
const restore = { [east]: { ...place, spare: 'catalog-use1-b' }, [west]: place };
const config = defineConfig({
  ...demo,
  datastores: { sessions: { ...(demo.datastores.sessions as Datastore), ...inClusterMode, dns: 'none' } },
  backups: { catalog: { ...(demo.backups?.catalog as BackedUpCache), ...inClusterMode, restore } },
});

let world: World;
const clients: Cluster[] = [];
beforeAll(async () => {
  world = await startWorld({
    config,
    assembly: await getCloudAssembly(config),
    delays: noWorldDelays,
    schedules: 'never',
  });
  await runFirstChecks(world);
  await runFirstCacheWatch(world);
});
afterEach(() => {
  for (const client of clients.splice(0)) client.disconnect();
});
afterAll(async () => {
  const violations = checkAll(buildRunRecord(world, { alarmsOnDemand: true })).map(describeViolation);
  await world.stop();
  expect(violations).toEqual([]);
});

/** A standard client that has just read a Region's parameter. */
const clientOf = (name: string, region: string) => {
  const { configuration, port } = JSON.parse(world.ssm.value(region, names.endpointParameter(name)) ?? '');
  const address = { host: String(world.dns.resolver.resolve(configuration, 'A').answers[0]?.data), port };
  const client = new Cluster([address], { redisOptions: world.clientOptionsAt(address), maxRedirections: 2 });
  clients.push(client.on('error', () => {}));
  return client;
};

/** Writes new keys until a write is rejected, and returns the accepted keys. */
const writeUntilRejected = async (client: Cluster) => {
  const accepted: string[] = [];
  for (;;) {
    const key = `order:${accepted.length}`;
    if (!(await client.set(key, 'stored').catch(() => false))) return accepted;
    accepted.push(key);
    await wait(10);
  }
};

test('a switchover is lossless, and only a new client follows', async () => {
  const old = clientOf('sessions', east);
  await old.ping();
  const writing = writeUntilRejected(old);
  await look(world, [east, west]);

  const { output, cause } = await run(world, west, { datastore: 'sessions', mode: 'switchover' });

  expect(JSON.parse(output ?? JSON.stringify({ cause }))).toMatchObject({ outcome: 'lossless' });
  const accepted = await writing;
  const restarted = clientOf('sessions', west);
  expect(new Set(await Promise.all(accepted.map((key) => restarted.get(key))))).toEqual(new Set(['stored']));
  expect(await restarted.set('after', 'stored')).toBe('OK');
  await world.invoke(east, 'Reconcile');
});

const restored = async (region: string, request: object) => {
  const started = await world.startExecution(region, { cache: 'catalog', ...request }, names.restore);
  const { output, cause } = await skipWaits(world, world.execution(started));
  return JSON.parse(output ?? JSON.stringify({ cause }));
};

test("a restore alongside the active cluster has every shard's values and TTLs", async () => {
  const keys = Array.from({ length: 40 }, (_, index) => `item:${index}`);
  const endsAt = Date.now() + 3_600_000;
  const live = clientOf('catalog', east);
  await Promise.all(keys.map((key) => live.set(key, `value of ${key}`, 'PXAT', endsAt)));
  await makeFirstBackups(world);
  await Promise.all(keys.map((key) => live.set(key, 'damaged')));

  const { backup } = await restored(east, { dryRun: true });
  expect(await restored(east, { backup })).toMatchObject({ outcome: 'held', replicationGroupId: 'catalog-use1-b' });
  expect(await restored(east, { existing: true, clusterId: 'catalog-use1-b' })).toMatchObject({ outcome: 'published' });

  const copy = clientOf('catalog', east);
  expect(await Promise.all(keys.map(async (key) => [await copy.get(key), await copy.pexpiretime(key)]))).toEqual(
    keys.map((key) => [`value of ${key}`, endsAt]),
  );
  expect(copy.nodes('master')).toHaveLength(2);
});

test("the sandbox's commands write to the active cluster, kill it and revive it", async () => {
  const write = () => actions.write(world, ['catalog']);
  const acceptedWrite = ['parameter', 'record'].map((way) =>
    expect.stringContaining(`catalog-use1-b in us-east-1 accepted the write: writes:${way} is 1`),
  );
  expect(await write()).toEqual(acceptedWrite);
  expect(actions.addresses(world).join('\n')).toMatch(
    /catalog in cluster mode, .*127\.0\.1\.51 clustercfg\.catalog-use1-b\./s,
  );
  await actions.kill(world, ['catalog']);
  expect((await write())[0]).toContain('FAILED: no response');
  await actions.revive(world, ['catalog']);
  expect(await write()).toEqual(acceptedWrite);
});
