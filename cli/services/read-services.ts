import { restartJournal } from '../../functions/aws/restart-journal.ts';
import { listEcsServices, listRegionsWithServices, type WithServices } from '../../functions/contract/ecs-services.ts';
import { variables } from '../../functions/contract/settings.ts';
import {
  listServiceStates,
  type RegionalServiceState,
  type RegionServices,
} from '../../functions/restart/service-state.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import type { PublishedResult } from '../../functions/state/observation.ts';
import { findHighestEpochValue } from '../../functions/state/published-parameter.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { getReconcileVariables } from '../aws/reconcile-variables.ts';
import type { Session } from '../session.ts';

/**
 * Reads the ECS services of a datastore or cache, with the state that `Restart` has recorded in each Region. Never
 * rejects.
 */
export const readServices = (session: Session, cache: WithServices): Promise<readonly RegionServices[]> =>
  Promise.all(
    listRegionsWithServices(cache).map(async (region) => {
      const record = await callWithTimeout(session, region, async () => {
        const journalTable = (await getReconcileVariables(session, region))[variables.journalTable];
        return (await restartJournal(session.world(region, { journalTable })).read())?.note;
      });
      return { region, services: listEcsServices(cache, region), note: record };
    }),
  );

/** Evaluates each service against the highest epoch that any Region has published. */
export const evaluateServiceStates = (
  regions: readonly RegionServices[],
  regionStates: readonly { readonly published: PublishedResult }[],
): readonly RegionalServiceState[] =>
  listServiceStates({
    regions,
    published: findHighestEpochValue(regionStates.map((regionState) => valueOrUndefined(regionState.published))),
    now: new Date(),
  });
