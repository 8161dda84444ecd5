import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, listDatastoreEntries } from './reading/entries.ts';
import { listAcceptedIntents } from './reading/journal.ts';
import { type Lease, listLeases } from './reading/pauses.ts';
import { getAutomationModeAt } from './reading/publications.ts';
import { listGroupEffects, listPromotions, listRolesDuring } from './reading/roles.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

/** A run renews its own pause for 15 s at a time. N26 and N30 judge those. Real servers are timed from outside. */
const maxRunLeaseMs = 16_000;
const maxLeaseMs = 151_000;

/** A pass acts on what it has read since it began. */
const getWindow = ({ at }: Lease) => ({ from: at - bounds.news, to: at });

/** Whether a switchover from the paused Region had just recorded its call. */
const isAboutToSwitch = (record: RunRecord, { at, datastore, region }: Lease): boolean =>
  listAcceptedIntents(record).some(
    ({ intent, ...change }) =>
      change.datastore === datastore &&
      intent.kind === 'switchover' &&
      intent.from === region &&
      change.at <= at &&
      change.at >= at - bounds.crossRegionCall,
  );

/** Lists the Regions that had replaced the paused one within its Global Datastore, or were being promoted. */
const listSuccessors = (record: RunRecord, lease: Lease): readonly string[] => {
  const { datastore, region } = lease;
  const window = getWindow(lease);
  const primaries = listRolesDuring(record, datastore, window).flatMap(({ primary, separated }) =>
    primary === undefined || separated.has(primary) || separated.has(region) ? [] : primary,
  );
  const call = listPromotions(record).findLast(
    ({ datastoreEntry, at }) => datastoreEntry.name === datastore && at <= lease.at,
  );
  const hasEnded = (name: string): boolean =>
    listGroupEffects(record, datastore, name).some(({ at }) => at >= (call?.at ?? 0) && at < window.from);
  const isPending = call !== undefined && !['promoted', 'promotion-forgotten', 'separated'].some(hasEnded);
  return [...primaries, ...(isPending ? [call.to] : [])].filter((candidate) => candidate !== region);
};

/**
 * A successor that the paused Region can reach must be serving. Otherwise only its API can be observed, as it can while
 * the successor is still being promoted.
 */
const wasAlive = (record: RunRecord, lease: Lease, successor: string): boolean => {
  const { datastore, region } = lease;
  const window = getWindow(lease);
  const isSwitchover = listPromotions(record).some(
    ({ to, at, intent }) => to === successor && intent?.kind === 'switchover' && at >= lease.at - 15 * 60_000,
  );
  const wasPromoted = listRolesDuring(record, datastore, window).every(({ primary }) => primary === successor);
  return listTrueStatesDuring(record, window).some(
    ({ isServing, isApiUp, canReach }) =>
      isServing(successor, datastore) ||
      (isApiUp(successor) && (isSwitchover || !wasPromoted || !canReach(region, successor, 'api'))),
  );
};

const wasAutomationOn = (record: RunRecord, lease: Lease): boolean => {
  const datastoreEntry = listDatastoreEntries(record).find(({ name }) => name === lease.datastore);
  return [lease.at - bounds.news, lease.at - bounds.evidence, lease.at].some(
    (at) =>
      datastoreEntry && ['auto', 'approve'].includes(getAutomationModeAt(record, { ...lease, datastoreEntry, at })),
  );
};

const findProblem = (record: RunRecord, lease: Lease): string | undefined => {
  if (!Object.hasOwn(record.config.datastores, lease.datastore)) return 'it is not a Global Datastore';
  const leaseMs = lease.until - lease.at;
  if (leaseMs <= maxRunLeaseMs) return undefined;
  if (leaseMs > maxLeaseMs) return 'no pause may outlast its last renewal by more than 150 s';
  if (isAboutToSwitch(record, lease)) return undefined;
  const successors = listSuccessors(record, lease);
  if (successors.length === 0) return 'ElastiCache was not about to discard its writes';
  if (!successors.some((successor) => wasAlive(record, lease, successor))) return 'its successor was not alive';
  return wasAutomationOn(record, lease) ? undefined : 'its automation was off';
};

const checkLeases = (record: RunRecord): readonly Violation[] =>
  listLeases(record).flatMap((lease) => {
    const { at, until, datastore, region, entry } = lease;
    const problem = findProblem(record, lease);
    const message = `${datastore} was paused in ${region} for ${Math.round((until - at) / 1000)} s at ${formatRunTime(record, at)}, though ${problem}`;
    return problem ? [{ id: 'N33' as const, at, message, entries: [entry] }] : [];
  });

export const n33: Checker = {
  id: 'N33',
  guarantee:
    'Writes are paused for more than 15 s at a time only on a primary that another Region has replaced or is about to replace, and only while that Region is alive. The pause ends within 150 s of its last renewal. A cache under `backups` is never paused.',
  check: checkLeases,
};
