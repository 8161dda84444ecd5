import { topology } from '../../../functions/aws/topology.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { withCorrectedViews } from '../../../functions/health/probe-signals.ts';
import type { DatastoreContext } from '../../../functions/state/observation.ts';
import { getReportedPrimary } from '../../../functions/state/roles.ts';
import type { CallResult, GroupView } from '../../../functions/views.ts';
import { readRegionIncident } from '../../aws/region-journal.ts';
import type { Session } from '../../aws/session.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { type ActiveRun, findActiveRun } from '../../runs/active-run.ts';

/** The location of a datastore's primary and the runs in progress for it. */
export interface DatastoreState extends Omit<DatastoreContext, 'localRegion'> {
  /** The Global Datastore as reported by each Region that was queried. */
  readonly groups: ReadonlyMap<Region, CallResult<GroupView>>;
  readonly runs: readonly ActiveRun[];
}

/**
 * Lists the Regions that any response reports as the primary. There is exactly one, unless no Region responds or the
 * responses disagree. Pure.
 */
export const listReportedPrimaries = (groups: Iterable<CallResult<GroupView>>): readonly Region[] => [
  ...new Set([...groups].flatMap((group) => getReportedPrimary(group) ?? [])),
];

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
