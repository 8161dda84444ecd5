import { restartJournal } from '../../functions/aws/restart-journal.ts';
import { regionsWithServices, servicesOf, type WithServices } from '../../functions/contract/ecs-services.ts';
import { variables } from '../../functions/contract/settings.ts';
import { type PlacedState, type RegionServices, statesIn } from '../../functions/restart/service-state.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { PublishedResult } from '../../functions/state/observation.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import { askInTime } from '../aws/reach-aws.ts';
import { reconcileVariables } from '../aws/reconcile-variables.ts';
import type { Session } from '../session.ts';

/**
 * Reads the ECS services of a datastore or cache, with the state that `Restart` has recorded in each Region. Never
 * rejects.
 */
export const readServices = (session: Session, cache: WithServices): Promise<readonly RegionServices[]> =>
  Promise.all(
    regionsWithServices(cache).map(async (region) => {
      const note = await askInTime(session, region, async () => {
        const journalTable = (await reconcileVariables(session, region))[variables.journalTable];
        return (await restartJournal(session.world(region, { journalTable })).read())?.note;
      });
      return { region, services: servicesOf(cache, region), note };
    }),
  );

/** Evaluates each service against the highest epoch that any Region has published. */
export const statesOf = (
  regions: readonly RegionServices[],
  readings: readonly { readonly published: PublishedResult }[],
): readonly PlacedState[] =>
  statesIn({ regions, published: highestOf(readings.map((each) => valueIfAnswered(each.published))), now: new Date() });
