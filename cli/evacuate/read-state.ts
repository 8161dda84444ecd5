import { executions } from '../../functions/aws/executions.ts';
import { topology } from '../../functions/aws/topology.ts';
import { datastoreBehind } from '../../functions/contract/backup-clusters.ts';
import type { Incident } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { isOpenQuestion } from '../../functions/decision/answer.ts';
import { withTrueViews } from '../../functions/health/signs-of-probes.ts';
import type { CallResult } from '../../functions/ports.ts';
import { isShownAsMoot } from '../../functions/reconcile/question.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { executionArnOf, isReconcile } from '../../functions/state/claim.ts';
import { readIncidentIn } from '../aws/journal-in.ts';
import { askInTime } from '../aws/reach-aws.ts';
import { readCache, regionInUse, restoresOf } from '../caches/read-cache.ts';
import type { Named } from '../datastores.ts';
import type { Session } from '../session.ts';
import type { DatastoreState, OpenRun } from './datastore-state.ts';
import { type LeftCache, wayOut } from './way-out.ts';

/** Reads a datastore's state in the given Regions, by default all member Regions. Read-only, and never rejects. */
export const readDatastoreState = async (
  session: Session,
  [name, datastore]: Named,
  regions: readonly Region[] = Object.keys(datastore.replicationGroups),
): Promise<DatastoreState> => {
  const read = await Promise.all(
    regions.map(async (region) => {
      const [group, incident] = await Promise.all([
        session.inTime(region, topology(session.world(region)).readGroup(region, datastore.globalReplicationGroupId)),
        readIncidentIn(session, { name, region }),
      ]);
      return { region, group, incident, run: await openRunIn(session, { region, incident }) };
    }),
  );
  const groups = new Map(withTrueViews(read, Date.now()).map(({ region, group }) => [region, group]));
  return { name, datastore, groups, runs: read.flatMap(({ run }) => run ?? []) };
};

/**
 * Finds a datastore's open run in a Region. Also returns undefined if the read fails, which is safe because the lock
 * still prevents a second run.
 */
export const readOpenRun = async (
  session: Session,
  place: { readonly name: string; readonly region: Region },
): Promise<OpenRun | undefined> => openRunIn(session, { ...place, incident: await readIncidentIn(session, place) });

const openRunIn = async (
  session: Session,
  { region, incident: read }: { readonly region: Region; readonly incident: CallResult<Incident> },
): Promise<OpenRun | undefined> => {
  const incident = valueIfAnswered(read);
  // A new run waits for `Reconcile`, and takes over the lock from an approval request whose outage is resolved.
  if (!incident?.claim || isReconcile(incident.claim.owner) || isShownAsMoot(incident)) return undefined;
  const { claim, intent } = incident;
  const execution = executionArnOf(claim.owner);
  const status = await askInTime(session, region, () => executions(session.world(region)).status(execution));
  // A stopped run keeps its lock until the next run takes it over.
  if (valueIfAnswered(status)?.state !== 'running') return undefined;
  const state = isOpenQuestion(incident, Date.now()) ? 'asks' : claim.yielding ? 'waits' : 'works';
  return { region, execution, state, movesFrom: intent?.owner === claim.owner ? intent.from : undefined };
};

/**
 * Lists the backed-up caches whose clients are pointed to `from`. If the parameters cannot be read, a cache is assumed
 * to be in its home Region. A datastore's copy is excluded because it has no clients.
 */
export const readCachesIn = async (session: Session, from: Region): Promise<readonly LeftCache[]> => {
  const { config } = session;
  const caches = Object.entries(config.backups ?? {}).filter(([, cache]) => !datastoreBehind(config, cache));
  const runs = restoresOf(session);
  const readings = await Promise.all(caches.map((named) => readCache(session, named, runs)));
  return readings
    .filter(({ regions, cache }) => (regionInUse(regions) ?? cache.home) === from)
    .map((reading) => ({ name: reading.name, way: wayOut(reading, from) }));
};
