import type { WatchPorts } from '../../backup-ports.ts';
import { type Cluster, spareIn } from '../../contract/backup-clusters.ts';
import type { Config } from '../../contract/config.ts';
import { groupIdIn } from '../../contract/config-regions.ts';
import type { Outage } from '../../contract/journal.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Region } from '../../contract/region.ts';
import { openIncidents } from '../../paging/incidents.ts';
import { pageOnce } from '../../paging/io/notify.ts';
import { notePaged } from '../../paging/outage-log.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import { minuteMs } from '../../shared/time.ts';
import { firstIn } from '../../state/named-cluster.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { conditionOf } from '../advice/condition.ts';
import { unlessSuperseded } from '../advice/next-step.ts';
import { abroadOf, chooseRefuge, isFree, refugesOf } from '../advice/refuges.ts';
import { type CacheHere, isUsable } from '../catalog.ts';
import { lastingObstacles, refugeOf } from '../checks/refuge.ts';
import { doubtingLeftClusters, newestBackup } from '../choose-backup.ts';
import { isSame } from '../clusters.ts';
import type { Batch, Send } from '../grouping/batch.ts';
import { cacheFollowsPage, type Left } from '../watch/cache-pages.ts';
import { cacheDownPage, cacheUpPage } from '../watch/outage-pages.ts';
import type { CacheOutageSeen, WaysOut } from '../watch/outage-seen.ts';
import { mayBePaged, type OutagePlan, planOutage } from '../watch/plan-outage.ts';
import { countBoth, countKeys } from './count-keys.ts';
import { readLastCheck } from './notes.ts';
import { readBackups } from './read-backups.ts';
import { readRunOrStopped } from './runs.ts';

export interface Watched extends CacheHere {
  readonly config: Config;
  /** When the pass began, as Unix time in milliseconds. */
  readonly beganAt: number;
  /** Without a batch, each page is sent immediately. */
  readonly batch?: Batch | undefined;
}

type Checked = Pick<CacheOutageSeen, 'availability' | 'inUse' | 'hasDoubt'>;

/** Clients have moved from this Region's cluster, `own`, to a cluster in the other Region. */
interface Leaving {
  readonly own: Cluster;
  readonly inUse: Cluster;
  /** When the other Region published that cluster. */
  readonly movedAt?: string | undefined;
}

/** A healthy Region follows a cutover in its next pass. */
const followsWithinMs = 1.5 * minuteMs;

/**
 * Pages once when clients have moved to another Region's cluster. Pages every hour while they cannot write, and once
 * when they can write again.
 */
export const pageAvailability = async (
  ports: WatchPorts,
  watched: Watched,
  { own, movedAt, ...checked }: Checked & Pick<Leaving, 'own' | 'movedAt'>,
): Promise<void> => {
  const { here, name, cache, beganAt } = watched;
  const { availability, inUse } = checked;
  const published = inUse.region;
  const { outage: from } = await ports.journal.readIncident(name);
  if (from?.replaced === here && published !== here)
    return await pageMoveOnce(ports, watched, { own, inUse, movedAt, from });
  const regions = availability.isRegionSilent ? [here] : Object.keys(cache.replicationGroups);
  const { run, stopped } = from?.downSince ? await readRunOrStopped(ports.restores, { name, regions }) : {};
  const runs = { run, stopped: unlessSuperseded(stopped, movedAt) };
  const now = ports.clock.now();
  const { to, page } = planOutage(from, { here, published, availability, ...runs, beganAt, now: now.getTime() });
  const isNoted = to === from || (await ports.journal.changeOutage(name, { from, to }));
  if (isNoted) await pageOutage(ports, { ...watched, ...checked, ...runs, now }, { to, page, movedAt });
  if (isNoted && !to?.downSince && from && mayBePaged(from, now.getTime())) await resolveUnrecorded(ports, watched);
  // This Region cannot check its own cache. The error triggers the `caches-unwatched` alarm, which pages the on-call
  // engineer.
  if (availability.state === 'unknown' && published === here) throw new Error(`${name}: ${availability.detail}`);
};

/** An incident left open would suppress the next outage's page. Never rejects. */
const resolveUnrecorded = ({ pager }: WatchPorts, { here, name }: CacheHere): Promise<unknown> =>
  attempt(() =>
    pager.resolve({
      kind: 'over',
      datastore: name,
      region: here,
      about: ['Restore a cache'],
      clients: { state: 'unchecked' },
      summary: `Resolved: the outage of ${name}.`,
      facts: [],
      ends: ['ALARM'],
    }),
  );

/** Sends the due page, or defers it to the batch if the cache's Region is not responding. */
const pageOutage = async (
  ports: WatchPorts,
  facts: Watched & Omit<CacheOutageSeen, 'outage'>,
  { to, page, movedAt }: OutagePlan & Pick<Leaving, 'movedAt'>,
): Promise<void> => {
  const { here, name, inUse, availability, batch } = facts;
  const readWays = async (): Promise<WaysOut> => {
    const backup = page?.topic === 'over' ? undefined : readLastGood(ports, { ...facts, movedAt });
    return { ...(await readClusters(ports, facts)), backup: await backup };
  };
  const ways = page && (await readWays());
  const pageOf = page?.topic === 'over' ? cacheUpPage : cacheDownPage;
  const send: Send | undefined =
    page &&
    (({ isQuiet }) =>
      pageOnce(ports, {
        datastore: name,
        ...page,
        page: (outage) => ({ ...pageOf({ ...facts, ...ways, outage }), ...(isQuiet && { wakes: false }) }),
      }));
  if (batch && to?.downSince && inUse.region !== here && availability.isRegionSilent) {
    // A stopped restore concerns only this cache, so its page is not deferred.
    const isDeferred = !page?.wakesAgain && openIncidents(to).length === 0;
    const read = async () => ({ ...facts, ...(ways ?? (await readWays())), outage: to.since });
    batch.outages.push({ name, downSince: to.downSince, read, send: isDeferred ? send : undefined });
    if (isDeferred) return;
  }
  await send?.({ isQuiet: false });
};

/**
 * Handles a Region that has no parameter and none to restore, and so cannot attempt a write. If nothing in the other
 * Region responds either, no client can find the cache, and only this Region can report that.
 */
export const pageWithoutParameter = async (
  ports: WatchPorts,
  { published, ...watched }: Watched & { readonly published: ReadonlyMap<Region, PublishedResult> },
): Promise<void> => {
  const { here, cache } = watched;
  const there = refugeOf(cache, here);
  if (published.get(there)?.outcome !== 'dark') return;
  const isRegionSilent = (await ports.topology.readMember(there, groupIdIn(cache, there))).outcome === 'dark';
  const detail = `${here} has no parameter and cannot reach ${there}`;
  const availability = { state: 'unknown', detail, isRegionSilent, isLoginRefused: false } as const;
  await pageAvailability(ports, watched, { availability, inUse: firstIn(cache, there), own: firstIn(cache, here) });
};

/** A page without the backup's age is better than a late page. */
const maxReadMs = 5000;

/** Reads the backup that a restore in this Region would use. Never rejects. */
const readLastGood = (
  ports: WatchPorts,
  { config, here, name, inUse, movedAt }: Watched & Pick<Leaving, 'inUse' | 'movedAt'>,
): Promise<WaysOut['backup']> => {
  const newest = attempt(async () => {
    const found = await readBackups(ports, { config, region: here }, name);
    return newestBackup(doubtingLeftClusters(found, { primaryRegion: inUse.region, promotedAt: movedAt }))?.manifest;
  });
  const late = ports.clock
    .sleep(maxReadMs)
    .then(() => ({ outcome: 'unknown', detail: 'the request timed out' }) as const);
  return Promise.race([newest, late]);
};

/**
 * Reads the cache's clusters. If the restore target cannot be read, the page still suggests a restore, because the run
 * will read it again.
 */
const readClusters = async (
  ports: WatchPorts,
  { here, name, cache, inUse, availability }: CacheHere & Checked,
): Promise<WaysOut> => {
  const read = async (cluster: Cluster) => ({
    ...cluster,
    found: await attempt(() => ports.clusters.read(cluster.id, cluster.region)),
  });
  const [refuges, abroad, used] = await Promise.all([
    Promise.all(refugesOf(cache, { ...inUse, condition: conditionOf(availability) }).map(read)),
    Promise.all((spareIn(cache, inUse.region) && inUse.region === here ? abroadOf(cache, inUse) : []).map(read)),
    inUse.region === here ? read(inUse) : undefined,
  ]);
  const { found, ...refuge } = chooseRefuge(refuges);
  const unused = valueIfAnswered(found);
  // A cluster with that ID may belong to someone else, in which case it must not get a test write.
  const isOurs = unused?.backup !== undefined || isSame(refuge, firstIn(cache, cache.home));
  const canary = isOurs && unused?.globalReplicationGroupId === undefined;
  const held = isUsable(unused?.status) ? await countKeys(ports, { here, name, cache, canary }, refuge) : undefined;
  // Only the target's own Region knows what would block a restore.
  const check = refuge.region === here ? await attempt(() => readLastCheck(ports.journal, name)) : undefined;
  return {
    used: used?.found,
    refuge,
    unused,
    held,
    obstacles: lastingObstacles(valueIfAnswered(check)),
    isRefugeSilent: found.outcome === 'dark',
    isFreeAbroad: abroad.some(isFree),
  };
};

/**
 * Records that clients are leaving this Region's cluster. This must happen before the parameter changes, because
 * afterwards the cluster is indistinguishable from one that clients never used. The record stays until the cutover has
 * been paged. Returns whether it was written.
 */
export const noteMove = async ({ clock, journal, log }: WatchPorts, { here, name }: CacheHere): Promise<boolean> => {
  try {
    const { outage: from } = await journal.readIncident(name);
    const since = clock.now().toISOString();
    const to = { since, told: [], incidents: openIncidents(from), replaced: here, revision: (from?.revision ?? 0) + 1 };
    return await journal.changeOutage(name, { from, to });
  } catch (error) {
    log.warn('could not record the cutover', { name, reason: String(error) });
    return false;
  }
};

export const pageMove = async (ports: WatchPorts, watched: CacheHere, leaving: Leaving): Promise<void> => {
  await ports.pager.page(cacheFollowsPage(await readMove(ports, watched, leaving)));
};

const readMove = async (
  ports: WatchPorts,
  watched: CacheHere,
  { own, inUse, movedAt, from }: Leaving & { readonly from?: Outage },
): Promise<Left> => {
  const [{ to: left, from: used }, view] = await Promise.all([
    countBoth(ports, watched, { from: inUse, to: own }),
    attempt(() => ports.clusters.read(inUse.id, inUse.region)).then(valueIfAnswered),
  ]);
  const isEmptied = view?.backup === emptyOrigin;
  const isLate = movedAt !== undefined && ports.clock.now().getTime() - Date.parse(movedAt) > followsWithinMs;
  return { ...watched, left, used, isEmptied, missedAt: isLate ? movedAt : undefined, open: openIncidents(from) };
};

/**
 * Pages the recorded cutover and records that it was paged. A page that would open an incident is deferred to the
 * batch.
 */
const pageMoveOnce = async (
  ports: WatchPorts,
  { batch, ...watched }: Watched,
  { from, ...leaving }: Leaving & { readonly from: Outage },
): Promise<void> => {
  const move = await readMove(ports, watched, { ...leaving, from });
  const page = cacheFollowsPage(move);
  const send: Send = async ({ isQuiet }) => {
    await ports.pager.page(isQuiet ? { ...page, wakes: false } : page);
    const { replaced: _, ...outage } = from;
    const to = notePaged(outage, { topic: 'follows', incidents: [], now: ports.clock.now().getTime() });
    await ports.journal.changeOutage(watched.name, { from, to });
  };
  if (batch && page.wakes) batch.moves.push({ ...move, send });
  else await send({ isQuiet: false });
};
