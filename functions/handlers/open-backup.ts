import type * as z from 'zod';
import { functions } from '../aws/functions.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { backupName, cacheOf, datastoreBehind } from '../backups/catalog.ts';
import { judgeRecords } from '../backups/io/confirm-published.ts';
import type { Judged } from '../backups/trust.ts';
import { believedOf, doubtOf, misleadingOf } from '../backups/trust.ts';
import { type Backup, BackupRequest, type Contents, OpenBackupInput } from '../contract/backup-run.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { BackupFailed, InvalidRequest } from '../contract/errors.ts';
import { problems } from '../contract/problems.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import type { ShardReading } from '../contract/touch.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import { readPublished } from '../state/io/read-published.ts';
import { touchCaches } from '../state/io/touch-caches.ts';

type Used = Pick<Ports, 'clock' | 'functions' | 'parameters' | 'secrets' | 'topology'>;

/** The clocks of the scheduler and of Step Functions differ by less than this. */
const skewMs = minuteMs;

/**
 * Task state `OpenBackup`: checks the request, and whether clients use this Region's cluster. Counts the keys of the
 * cluster. Changes nothing; may be retried.
 */
export const openBackup =
  (ports: Used, { config, region: here }: Settings) =>
  async ({ request, execution }: z.infer<typeof OpenBackupInput>): Promise<Backup> => {
    const parsed = BackupRequest.safeParse(request);
    if (!parsed.success)
      throw new InvalidRequest(`${problems(parsed.error, 'the input')}; {"cache": "<name>"} is enough`);
    const { cache: name, scheduledAt, accept = false } = parsed.data;
    const cache = cacheOf(config, name);
    const replicationGroupId = cache.replicationGroups[here];
    if (replicationGroupId === undefined) throw new InvalidRequest(`cache: ${name} has no cluster in ${here}`);

    const at = new Date(scheduledAt ?? execution.startedAt);
    // The backup would take the name of a later one, which would then count as made already.
    if (at.getTime() > Date.parse(execution.startedAt) + skewMs)
      throw new InvalidRequest(`scheduledAt: ${scheduledAt} is in the future; {"cache": "${name}"} is enough`);
    const backup = {
      cache: name,
      name: backupName(name, at),
      accept,
      execution,
      openedAt: ports.clock.now().toISOString(),
    };
    // A cluster that clients have left holds old data, but its backup would be the newest. A Region that was away may
    // not know yet that clients left. So the parameters of all Regions are read.
    const published = await readPublished(ports, { here, name, datastore: cache });
    const own = published.get(here);
    if (own?.outcome !== 'answered') throw new BackupFailed(`where clients are led is not known: ${own?.detail}`);
    const isDatastore = datastoreBehind(config, cache) !== undefined;
    const judged = isDatastore ? [] : await judgeRecords(ports, { name, cache, published });
    if (regionOfClients(judged, cache) !== here) return backup;

    const result = await ports.topology.readMember(here, replicationGroupId);
    if (result.outcome !== 'answered')
      throw new BackupFailed(`${replicationGroupId} could not be read: ${result.detail}`);
    const member = result.value;
    const touched = valueIfAnswered(await touchCaches(ports, { here, name, datastore: cache, member, count: true }));
    return {
      ...backup,
      source: {
        replicationGroupId,
        cluster: member.cluster,
        port: member.port,
        replicas: Math.max(0, ...member.shards.map(({ nodes = 1 }) => nodes - 1)),
        contents: contentsOf(touched?.local?.shards),
      },
    };
  };

/** An edited parameter neither stops the backups of the cluster that clients use, nor starts those of another one. */
const regionOfClients = (judged: readonly Judged[], { home }: BackedUpCache): Region => {
  const [believed, misleading] = [believedOf(judged), misleadingOf(judged)];
  if (!believed && misleading) throw new BackupFailed(`where clients are led is not known: ${doubtOf(misleading)}`);
  return believed?.record.primaryRegion ?? home;
};

/** What all shards hold together. Empty if any shard could not be counted. */
const contentsOf = (shards: readonly ShardReading[] = []): Contents => {
  const counts = shards.flatMap(({ keys, expiring, averageTtlMs = 0 }) =>
    keys === undefined || expiring === undefined ? [] : [{ keys, expiring, ttl: expiring * averageTtlMs }],
  );
  if (counts.length === 0 || counts.length < shards.length) return {};
  const sum = (of: (count: (typeof counts)[number]) => number) => counts.reduce((total, count) => total + of(count), 0);
  const expiring = sum((count) => count.expiring);
  return {
    keys: sum((count) => count.keys),
    expiring,
    averageTtlMs: expiring === 0 ? 0 : Math.round(sum((count) => count.ttl) / expiring),
  };
};

export const openBackupStep = step(OpenBackupInput, { clock, functions, parameters, secrets, topology }, openBackup);
export const handler = deployed(openBackupStep);
