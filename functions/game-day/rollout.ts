import type { Rollout } from '../contract/game-day.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { usesCurrentEndpoint } from '../paging/lead/groups.ts';
import { isBlocking } from '../problems/problem.ts';
import { stallMs } from '../restart/rollout.ts';
import { formatServiceState, listServiceStates, type RegionServices } from '../restart/service-state.ts';
import { minuteMs } from '../shared/time.ts';

/** Tracks a datastore's ECS services during a game day. Each move restarts them. */

/**
 * Allows a few minutes for a Region to copy the new host, plus the time after which `Restart` reports a rollout as
 * stalled.
 */
export const maxRolloutMs = stallMs + 5 * minuteMs;
/** Within this time, an ECS call is retried and a parameter is copied. */
const graceMs = 2 * minuteMs;

interface Facts {
  readonly regions: readonly RegionServices[];
  /** The parameter with the highest epoch. */
  readonly published: PublishedEndpoint | undefined;
  readonly now: Date;
}

/** Returns the reason that the services would not pick up a new endpoint now. */
export const findServiceBlocker = (facts: Facts): string | undefined => {
  const services = listServiceStates(facts);
  const pendingService = services.find((service) => !usesCurrentEndpoint(service));
  if (pendingService) return `the ECS service ${formatServiceState(pendingService)}`;
  return services.flatMap(({ region, findings = [] }) =>
    findings.filter(isBlocking).map(({ reason, detail }) => `${reason} in ${region}: ${detail}`),
  )[0];
};

/**
 * Tracks the wait for the services after the primary has moved to the Region `to`. A stuck service ends the wait, so
 * that the failback can proceed.
 */
export const trackRollout = (
  previousRollout: Rollout | undefined,
  { to, ...facts }: Facts & { readonly to: Region },
): Rollout => {
  const { published, now } = facts;
  const since = previousRollout?.since ?? now.toISOString();
  const waitedMs = now.getTime() - Date.parse(since);
  const isElsewhere = published !== undefined && published.primaryRegion !== to;
  if (isElsewhere)
    return {
      isOver: waitedMs >= graceMs,
      since,
      detail: `the parameter points to ${published.primaryRegion}, not ${to}`,
    };

  const pendingServices = listServiceStates(facts).filter((service) => !usesCurrentEndpoint(service));
  const stuckService = pendingServices.find(({ state }) => state === 'stuck');
  const [firstEntry] = pendingServices;
  if (!firstEntry) return { isOver: true, since, followedMs: waitedMs };
  return {
    isOver: waitedMs >= (stuckService ? graceMs : maxRolloutMs),
    since,
    detail: formatServiceState(stuckService ?? firstEntry),
  };
};
