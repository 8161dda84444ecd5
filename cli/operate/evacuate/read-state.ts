import { executions } from '../../../functions/aws/executions.ts';
import { topology } from '../../../functions/aws/topology.ts';
import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import type { Incident } from '../../../functions/contract/journal.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { hasOpenApprovalRequest } from '../../../functions/decision/approval-response.ts';
import { withCorrectedViews } from '../../../functions/health/probe-signals.ts';
import type { CallResult } from '../../../functions/ports.ts';
import { isShownAsObsolete } from '../../../functions/reconcile/approval-request.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getOwnerExecutionArn, isReconcileOwner } from '../../../functions/state/lock.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import { readRegionIncident } from '../../aws/region-journal.ts';
import type { Session } from '../../aws/session.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { createRestoreLister, findActiveRegionName, readCache } from '../../inspect/cache/read-cache.ts';
import { getTimeoutWarning, startAvailabilityRead } from '../../inspect/datastore/current-availability.ts';
import { warnAboutFailedReads } from '../../output/failure.ts';
import type { Line } from '../../output/text.ts';
import { planCacheMigration, type RemainingCache } from './cache-migration.ts';
import type { ActiveRun, DatastoreState } from './datastore-state.ts';

/** Reads a datastore's state in the given Regions, by default all member Regions. Read-only, and never rejects. */
export const readDatastoreState = async (
  session: Session,
  [name, datastore]: NamedDatastore,
  regions: readonly Region[] = Object.keys(datastore.replicationGroups),
): Promise<DatastoreState> => {
  const regionStates = await Promise.all(
    regions.map(async (region) => {
      const [group, incident] = await Promise.all([
        session.withTimeout(
          region,
          topology(session.world(region)).readGroup(region, datastore.globalReplicationGroupId),
        ),
        readRegionIncident(session, { name, region }),
      ]);
      return { region, group, incident, run: await findActiveRun(session, { region, incident }) };
    }),
  );
  const groups = new Map(withCorrectedViews(regionStates, Date.now()).map(({ region, group }) => [region, group]));
  return { name, datastore, groups, runs: regionStates.flatMap(({ run }) => run ?? []) };
};

/**
 * Starts reading whether each primary's own health checks time out, and whether it still receives writes. The returned
 * function gives the warnings, and never rejects. Nothing is read if the Region is down, so an outage is not prolonged.
 */
export const startTimeoutReads = (
  session: Session,
  from: Region,
  states: readonly DatastoreState[],
): (() => Promise<readonly Line[]>) => {
  const reads = states
    .filter(({ groups }) => groups.get(from)?.outcome === 'answered')
    .map(({ name, datastore }) => ({ name, finish: startAvailabilityRead(session, [name, datastore]) }));
  return async () => {
    const warnings = reads.map(async ({ name, finish }) => getTimeoutWarning(name, (await finish()).clients));
    return (await Promise.all(warnings)).flat();
  };
};

/**
 * Finds a datastore's active run in a Region. Also returns undefined if the read fails, which is safe because the lock
 * still prevents a second run.
 */
export const readActiveRun = async (
  session: Session,
  location: { readonly name: string; readonly region: Region },
): Promise<ActiveRun | undefined> =>
  findActiveRun(session, { ...location, incident: await readRegionIncident(session, location) });

const findActiveRun = async (
  session: Session,
  { region, incident: readResult }: { readonly region: Region; readonly incident: CallResult<Incident> },
): Promise<ActiveRun | undefined> => {
  const incident = valueOrUndefined(readResult);
  // A new run waits for `Reconcile`, and takes over the lock from an approval request whose outage is resolved.
  if (!incident?.claim || isReconcileOwner(incident.claim.owner) || isShownAsObsolete(incident)) return undefined;
  const { claim: lock, intent } = incident;
  const execution = getOwnerExecutionArn(lock.owner);
  const status = await callWithTimeout(session, region, () => executions(session.world(region)).status(execution));
  // A stopped run keeps its lock until the next run takes it over.
  if (valueOrUndefined(status)?.state !== 'running') return undefined;
  const state = hasOpenApprovalRequest(incident, Date.now()) ? 'asks' : lock.yielding ? 'waits' : 'works';
  return { region, execution, state, movesFrom: intent?.owner === lock.owner ? intent.from : undefined };
};

/**
 * Lists the backed-up caches whose clients are pointed to `from`. If the parameters cannot be read, a cache is assumed
 * to be in its home Region. A datastore's copy is excluded because it has no clients.
 */
export const listCachesUsingRegion = async (session: Session, from: Region): Promise<readonly RemainingCache[]> => {
  const { config } = session;
  const caches = Object.entries(config.backups ?? {}).filter(([, cache]) => !findBackedUpDatastore(config, cache));
  const runs = createRestoreLister(session);
  const cacheStates = await Promise.all(caches.map((entry) => readCache(session, entry, runs)));
  const unlocatedCaches = cacheStates.filter(({ regions }) => findActiveRegionName(regions) === undefined);
  warnAboutFailedReads(
    session,
    `check which Region the clients of ${unlocatedCaches.map(({ name }) => name).join(', ')} use`,
    unlocatedCaches.flatMap(({ regions }) => regions.map(({ region, published }) => [region, published] as const)),
  );
  return cacheStates
    .filter(({ regions, cache }) => (findActiveRegionName(regions) ?? cache.home) === from)
    .map((cacheState) => ({
      name: cacheState.name,
      migration: planCacheMigration(cacheState, from),
      isUnproven: cacheState.isUnproven,
    }));
};
