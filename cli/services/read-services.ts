import { restartJournal } from '../../functions/aws/restart-journal.ts';
import { listEcsServices, regionsWithServices, type WithServices } from '../../functions/contract/ecs-services.ts';
import { variables } from '../../functions/contract/settings.ts';
import {
  listServiceStates,
  type RegionalServiceState,
  type RegionServices,
} from '../../functions/restart/service-state.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { PublishedResult } from '../../functions/state/observation.ts';
import { withHighestEpoch } from '../../functions/state/published-parameter.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { reconcileVariables } from '../aws/reconcile-variables.ts';
import type { Session } from '../session.ts';

/**
 * Reads the ECS services of a datastore or cache, with the state that `Restart` has recorded in each Region. Never
 * rejects.
 */
export const readServices = (session: Session, cache: WithServices): Promise<readonly RegionServices[]> =>
  Promise.all(
    regionsWithServices(cache).map(async (region) => {
      const note = await callWithTimeout(session, region, async () => {
        const journalTable = (await reconcileVariables(session, region))[variables.journalTable];
        return (await restartJournal(session.world(region, { journalTable })).read())?.note;
      });
      return { region, services: listEcsServices(cache, region), note };
    }),
  );

/** Evaluates each service against the highest epoch that any Region has published. */
export const evaluateServiceStates = (
  regions: readonly RegionServices[],
  readings: readonly { readonly published: PublishedResult }[],
): readonly RegionalServiceState[] =>
  listServiceStates({
    regions,
    published: withHighestEpoch(readings.map((each) => valueIfAnswered(each.published))),
    now: new Date(),
  });
