import { executions } from '../../functions/aws/executions.ts';
import { topology } from '../../functions/aws/topology.ts';
import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import type { Incident } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { hasOpenApprovalRequest } from '../../functions/decision/answer.ts';
import { withCorrectedViews } from '../../functions/health/probe-signals.ts';
import type { CallResult } from '../../functions/ports.ts';
import { isShownAsObsolete } from '../../functions/reconcile/approval-request.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { isReconcile, ownerExecutionArn } from '../../functions/state/claim.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { readRegionIncident } from '../aws/region-journal.ts';
import { createRestoreLister, readCache, regionInUse } from '../caches/read-cache.ts';
import type { NamedDatastore } from '../datastores.ts';
import type { Session } from '../session.ts';
import { planCacheExit, type RemainingCache } from './cache-exit.ts';
import type { DatastoreState, OpenRun } from './datastore-state.ts';

/** Reads a datastore's state in the given Regions, by default all member Regions. Read-only, and never rejects. */
export const readDatastoreState = async (
  session: Session,
  [name, datastore]: NamedDatastore,
  regions: readonly Region[] = Object.keys(datastore.replicationGroups),
): Promise<DatastoreState> => {
  const read = await Promise.all(
    regions.map(async (region) => {
      const [group, incident] = await Promise.all([
        session.withTimeout(
          region,
          topology(session.world(region)).readGroup(region, datastore.globalReplicationGroupId),
        ),
        readRegionIncident(session, { name, region }),
      ]);
      return { region, group, incident, run: await findOpenRun(session, { region, incident }) };
    }),
  );
  const groups = new Map(withCorrectedViews(read, Date.now()).map(({ region, group }) => [region, group]));
  return { name, datastore, groups, runs: read.flatMap(({ run }) => run ?? []) };
};

/**
 * Finds a datastore's active run in a Region. Also returns undefined if the read fails, which is safe because the lock
 * still prevents a second run.
 */
export const readOpenRun = async (
  session: Session,
  place: { readonly name: string; readonly region: Region },
): Promise<OpenRun | undefined> =>
  findOpenRun(session, { ...place, incident: await readRegionIncident(session, place) });

const findOpenRun = async (
  session: Session,
  { region, incident: read }: { readonly region: Region; readonly incident: CallResult<Incident> },
): Promise<OpenRun | undefined> => {
  const incident = valueIfAnswered(read);
  // A new run waits for `Reconcile`, and takes over the lock from an approval request whose outage is resolved.
  if (!incident?.claim || isReconcile(incident.claim.owner) || isShownAsObsolete(incident)) return undefined;
  const { claim, intent } = incident;
  const execution = ownerExecutionArn(claim.owner);
  const status = await callWithTimeout(session, region, () => executions(session.world(region)).status(execution));
  // A stopped run keeps its lock until the next run takes it over.
  if (valueIfAnswered(status)?.state !== 'running') return undefined;
  const state = hasOpenApprovalRequest(incident, Date.now()) ? 'asks' : claim.yielding ? 'waits' : 'works';
  return { region, execution, state, movesFrom: intent?.owner === claim.owner ? intent.from : undefined };
};

/**
 * Lists the backed-up caches whose clients are pointed to `from`. If the parameters cannot be read, a cache is assumed
 * to be in its home Region. A datastore's copy is excluded because it has no clients.
 */
export const listCachesUsingRegion = async (session: Session, from: Region): Promise<readonly RemainingCache[]> => {
  const { config } = session;
  const caches = Object.entries(config.backups ?? {}).filter(([, cache]) => !findBackedUpDatastore(config, cache));
  const runs = createRestoreLister(session);
  const readings = await Promise.all(caches.map((entry) => readCache(session, entry, runs)));
  return readings
    .filter(({ regions, cache }) => (regionInUse(regions) ?? cache.home) === from)
    .map((reading) => ({ name: reading.name, way: planCacheExit(reading, from) }));
};
