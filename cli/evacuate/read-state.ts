import { executions } from '../../functions/aws/executions.ts';
import { topology } from '../../functions/aws/topology.ts';
import { refugeOf } from '../../functions/backups/refuge.ts';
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
import { readParameters, regionInUse } from '../caches/read-cache.ts';
import type { Named } from '../datastores.ts';
import type { Session } from '../session.ts';
import type { DatastoreState, OpenRun } from './datastore-state.ts';

/** Reads a datastore in these Regions, by default in all its members. Changes nothing, and never rejects. */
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

/** The open run of a datastore in a Region. Undefined also if that cannot be read: the claim still excludes a second one. */
export const readOpenRun = async (
  session: Session,
  place: { readonly name: string; readonly region: Region },
): Promise<OpenRun | undefined> => openRunIn(session, { ...place, incident: await readIncidentIn(session, place) });

const openRunIn = async (
  session: Session,
  { region, incident: read }: { readonly region: Region; readonly incident: CallResult<Incident> },
): Promise<OpenRun | undefined> => {
  const incident = valueIfAnswered(read);
  // A new run waits for `Reconcile`, and takes the claim of a question whose outage is over.
  if (!incident?.claim || isReconcile(incident.claim.owner) || isShownAsMoot(incident)) return undefined;
  const { claim, intent } = incident;
  const execution = executionArnOf(claim.owner);
  const status = await askInTime(session, region, () => executions(session.world(region)).status(execution));
  // The claim of a run that was stopped stays until the next run takes it.
  if (valueIfAnswered(status)?.state !== 'running') return undefined;
  const state = isOpenQuestion(incident, Date.now()) ? 'asks' : claim.yielding ? 'waits' : 'works';
  return { region, execution, state, movesFrom: intent?.owner === claim.owner ? intent.from : undefined };
};

/** A cache under `backups` that an evacuation leaves behind, and where it can go. */
export interface LeftCache {
  readonly name: string;
  readonly to: Region;
  /** It was restored in the Region to leave, so its way out is the old cluster at home. */
  readonly isAway: boolean;
}

/** The caches under `backups` whose clients are led to `from`. If that cannot be read, a cache is taken to be at home. */
export const readCachesIn = async (session: Session, from: Region): Promise<readonly LeftCache[]> => {
  const found = Object.entries(session.config.backups ?? {}).map(async ([name, cache]) => {
    const where = regionInUse(await readParameters(session, [name, cache])) ?? cache.home;
    return where === from ? [{ name, to: refugeOf(cache, from), isAway: from !== cache.home }] : [];
  });
  return (await Promise.all(found)).flat();
};
