import { DeleteReplicationGroupCommand, ElastiCacheClient } from '@aws-sdk/client-elasticache';
import demo from '../failover.config.ts';
import { defineConfig } from '../functions/contract/define-config.ts';
import { minuteMs } from '../functions/shared/time.ts';
import { withPublishedClient } from '../sandbox/drill/restore/published.ts';
import { makeFirstBackups } from '../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../sandbox/world.ts';
import { runGdf } from '../test/cli/run-gdf.ts';
import { type FastClock, startFastClock } from '../test/world/fast-clock.ts';
import { printTable } from './table.ts';

const rounds = 200;
const cache = 'catalog';
const ids: Readonly<Record<string, string>> = { 'us-east-1': 'catalog-use1', 'us-west-2': 'catalog-usw2' };
const regions = Object.keys(ids);

/** The stray writes take turns at these states, which span a move from its first dry run to its cutover. */
const moments = [
  'OpenRestore',
  'OpenBackup',
  'TakeSnapshot',
  'ExportSnapshot',
  'WriteManifest',
  'CreateCluster',
  'CheckCluster',
  'PublishCache',
  'the cutover',
  'after the cutover',
] as const;

interface Result {
  readonly moment: (typeof moments)[number] | undefined;
  readonly status: number | null;
  readonly hasMoved: boolean;
  readonly isLost: boolean;
}

/** Moves a cache back and forth with `gdf move --writers-stopped`. Every other move has one stray write. */
export const moves = async (): Promise<void> => {
  const restore = { subnetGroup: 'caches', securityGroups: ['sg-0a0a0a0a'] };
  const entry = {
    ...demo.backups?.[cache],
    dns: 'none',
    restore: Object.fromEntries(regions.map((id) => [id, restore])),
  };
  const config = defineConfig(Object({ ...demo, witness: undefined, datastores: {}, backups: { [cache]: entry } }));
  const assembly = await getCloudAssembly(config);
  const world = await startWorld({
    config,
    assembly,
    delays: noWorldDelays,
    schedules: 'running',
    makesFirstBackups: true,
  });
  await runFirstCacheWatch(world);
  await makeFirstBackups(world);
  const clock = startFastClock(world, { skipsSleeps: true });
  const results: Result[] = [];
  try {
    let [from = '', to = ''] = regions;
    while (results.length < rounds) {
      const moment = results.length % 2 === 1 ? moments[((results.length - 1) / 2) % moments.length] : undefined;
      const result = await moveOnce({ world, clock }, { from, to, moment, key: `stray:${results.length}` });
      results.push(result);
      if (result.hasMoved) [from, to] = [to, from];
      await deleteCluster({ world, clock }, to);
      console.error(`${results.length} of ${rounds}: ${moment ?? 'no writer'}, exit status ${result.status}`);
    }
  } finally {
    clock.stop();
    await world.stop();
  }
  const rows = [...Map.groupBy(results, ({ moment }) => moment)].map(([moment, group]) => ({
    'stray write': moment ?? 'none',
    moves: String(group.length),
    'exit 0': String(group.filter(({ status }) => status === 0).length),
    held: String(group.filter(({ hasMoved }) => !hasMoved).length),
    'moved, loss reported': String(group.filter(({ status, isLost }) => status !== 0 && isLost).length),
    'exit 0 with a loss': String(group.filter(({ status, isLost }) => status === 0 && isLost).length),
  }));
  printTable('gdf move --writers-stopped on real servers', rows, [
    'gdf, the functions and the servers are real. AWS is simulated, and its waits are skipped.',
  ]);
};

interface Bench {
  readonly world: World;
  readonly clock: FastClock;
}

const moveOnce = async (
  { world, clock }: Bench,
  { from, to, moment, key }: Pick<Result, 'moment'> & Readonly<Record<'from' | 'to' | 'key', string>>,
): Promise<Result> => {
  const sandbox = { GDF_SANDBOX: '1', GDF_PORT: new URL(world.endpoint).port, GDF_TIMEOUT: '60' };
  // The writer connects before the move, so it stays on the old cluster.
  const { status, isWritten, hasMoved } = await withPublishedClient(world, { cache, region: from }, async (client) => {
    await client.ping();
    let [write, publications, isPublished]: [Promise<unknown> | undefined, number, boolean] = [undefined, 0, false];
    const unfollow = world.history.follow(({ kind, name, region }) => {
      if (kind === 'state' && name === 'PublishCache') publications += 1;
      isPublished ||= kind === 'effect' && name === 'ssm:PutParameter' && region === to;
      // gdf would wait in real time for the other Region's next pass.
      if (isPublished && kind === 'state' && name === 'CloseRestore') void world.invoke(from, 'WatchCaches');
      const isDue =
        (kind === 'state' && name === moment) ||
        (moment === 'the cutover' && publications === 2) ||
        (moment === 'after the cutover' && isPublished);
      if (isDue) write ??= client.set(key, '1');
    });
    const command = ['move', '--region', to, '--writers-stopped', '--yes'];
    const { status, out, err } = await runGdf(command, { ...sandbox, ...clock.environment }).finally(unfollow);
    if (status !== 0 && !moment) console.error(`${err}${out}`);
    return { status, isWritten: (await write) === 'OK', hasMoved: isPublished };
  });
  if (moment && !isWritten) throw new Error(`the move ended before its stray write at ${moment}`);
  const region = hasMoved ? to : from;
  const isLost =
    isWritten && (await withPublishedClient(world, { cache, region }, (client) => client.get(key))) === null;
  return { moment, status, hasMoved, isLost };
};

/** Frees the ID for the next move, whose backup also needs a later minute than the backups that follow a cutover. */
const deleteCluster = async ({ world, clock }: Bench, region: string): Promise<void> => {
  const id = String(ids[region]);
  do {
    await clock.skip(minuteMs);
    if (world.elasticache.status({ region, id }) === 'available')
      await world.client(ElastiCacheClient, region).send(new DeleteReplicationGroupCommand({ ReplicationGroupId: id }));
  } while (world.elasticache.status({ region, id }));
};
