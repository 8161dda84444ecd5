import { markRefutedParameters } from '../../functions/state/edited-parameter.ts';
import type { Observation } from '../../functions/state/observation.ts';
import { updateReportedEndpoints } from '../../functions/state/reported-endpoints.ts';
import type { MemberView } from '../../functions/views.ts';
import { east, memberView, west } from './sessions.ts';
import { type Facts, observation } from './standing.ts';

export const foreign = 'cache.stranger.example';

const usual = { [east]: memberView(east, 'PRIMARY'), [west]: memberView(west, 'SECONDARY') };

/** ElastiCache's response when everything is healthy. */
export const reported = updateReportedEndpoints([], new Map(Object.entries(usual)));

/**
 * An observation after `Reconcile` has evaluated it. `described` overrides members, and undefined means that a member
 * did not respond.
 */
export const judged = (facts: Facts, described: Readonly<Record<string, MemberView | undefined>> = {}): Observation => {
  const members = Object.entries({ ...usual, ...described }).flatMap(([region, member]) =>
    member ? [[region, member] as const] : [],
  );
  return markRefutedParameters({ ...observation(facts), reported }, { members: new Map(members) });
};
