import type { BackupPorts } from '../../backup-ports.ts';
import { getRecoveryRegion, listCacheClusters } from '../../contract/backup-clusters.ts';
import type { RemainingTasks } from '../../contract/recovery.ts';
import type { Settings } from '../../contract/settings.ts';
import { isOngoing } from '../../paging/outage-log.ts';
import type { Ports } from '../../ports.ts';
import { listFailoverBlockers } from '../../problems/active-alerts.ts';
import { trackRecoveries } from '../../recovery/io/track.ts';
import { listRemaining } from '../../recovery/remaining.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { getBackedUpCache, getBackedUpEntry, listRegionCaches } from '../cache-entry.ts';
import { findLatestGoodBackup, findSuspectReason, markAbandonedClusterBackups } from '../choose-backup.ts';
import { readBackups } from './read-backups.ts';
import { readLastPublished } from './records.ts';

type RemainingPorts = Pick<BackupPorts, 'clock' | 'clusters' | 'functions' | 'journal' | 'objects'>;
type RegionSettings = Pick<Settings, 'config' | 'region'>;

/** Reads what remains after a cache's recovery. Rejects if the journal does. */
export const readRemaining = async (
  ports: RemainingPorts,
  settings: RegionSettings,
  name: string,
): Promise<RemainingTasks> => listWithEvidence(ports, settings, await readFacts(ports, settings, name));

/**
 * Tracks the caches whose recovery Region this is. That role does not change with a cutover, so only one Region sends
 * the pages. Never rejects.
 */
export const trackCacheRecoveries = (
  ports: RemainingPorts & Pick<Ports, 'log' | 'pager'>,
  settings: Settings,
): Promise<void> =>
  trackRecoveries(ports, settings, async (tracked) => {
    const names = listRegionCaches(settings.config, settings.region)
      .filter(([name, { home }]) => home !== settings.region || tracked.includes(name))
      .flatMap(([name]) => (getBackedUpEntry(settings, name).kind === 'cache' ? name : []));
    const allFacts = await Promise.all(names.map((name) => readFacts(ports, settings, name)));
    // `gdf move` leaves its clusters inactive until all of them are ready.
    const isMoving = allFacts.some(({ clusters }) =>
      clusters.some(({ view }) => valueOrUndefined(view)?.status === 'creating'),
    );
    const checks = allFacts.map(async (facts) => {
      // S3 bills each request, and a backup alone does not begin a list.
      const isNeeded = !isMoving && (tracked.includes(facts.name) || listRemaining(facts) !== undefined);
      return [facts.name, { tasks: isNeeded ? await listWithEvidence(ports, settings, facts) : undefined }] as const;
    });
    return new Map(await Promise.all(checks));
  });

type Facts = Awaited<ReturnType<typeof readFacts>>;

const readFacts = async ({ clock, clusters, journal }: RemainingPorts, { config }: RegionSettings, name: string) => {
  const cache = getBackedUpCache(config, name);
  const [parameter, { outage }, ...views] = await Promise.all([
    readLastPublished(journal, name),
    journal.readIncident(name),
    ...listCacheClusters(cache).map(async ({ region, id }) => ({
      region,
      id,
      view: await attempt(() => clusters.read(id, region)),
    })),
  ]);
  const isSettled = parameter !== undefined && !(outage && isOngoing(outage));
  const now = clock.now().getTime();
  return { name, cache, parameter, isSettled, now, clusters: views, lastGoodBackup: undefined, isDataAtRisk: false };
};

const listWithEvidence = async (
  ports: RemainingPorts,
  settings: RegionSettings,
  facts: Facts,
): Promise<RemainingTasks> => {
  const [backups = [], isWritten] = await Promise.all([
    attempt(() => readBackups(ports, settings, facts.name)).then(valueOrUndefined),
    listRemaining(facts)?.length ? hasOldClusterInUse(ports, settings, facts) : false,
  ]);
  return listRemaining({
    ...facts,
    lastGoodBackup: findLatestGoodBackup(markAbandonedClusterBackups(backups, facts.parameter))?.manifest,
    isDataAtRisk: isWritten || findSuspectReason(backups, facts.parameter) !== undefined,
  });
};

/** If the other Region does not respond, the task's dry run finds the writes. */
const hasOldClusterInUse = async (
  { functions, journal }: RemainingPorts,
  { region }: RegionSettings,
  { name, cache }: Facts,
): Promise<boolean> => {
  const [state, remoteProblems] = await Promise.all([
    journal.readReconcile(name),
    functions.listFailoverBlockers(getRecoveryRegion(cache, region), name).catch(() => []),
  ]);
  return [...listFailoverBlockers(state), ...remoteProblems].some(({ reason }) => reason === 'OldClusterInUse');
};
