import { describeStep } from '../advice/step-text.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { type Problem, preventsParameterSync } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../shared/epoch.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';
import type { Causes } from './pass.ts';

/** Returns the Regions that respond to this primary but point their clients elsewhere, with their parameters. */
export const listOutOfSyncRegions = (observation: Observation): ReadonlyMap<Region, PublishedEndpoint> => {
  const { localRegion, published, groups, ahead } = observation;
  const parameter = getHighestEpochParameter(observation);
  // A Region must not copy a parameter until the API confirms it, and pages `Unconfirmed` itself in the meantime.
  if (parameter?.primaryRegion !== localRegion || ahead) return new Map();
  return new Map(
    [...published].flatMap(([region, result]) => {
      const remote = valueOrUndefined(result);
      const isBehind =
        remote && remote.primaryRegion !== localRegion && compareEpochs(remote.epoch, parameter.epoch) < 0;
      return isBehind && groups.get(region)?.outcome === 'answered' ? [[region, remote] as const] : [];
    }),
  );
};

/**
 * Detects that another Region's `Reconcile` is not running or is not allowed to act. If that Region has reported the
 * cause, the page uses the advice for that cause.
 */
export const detectOutOfSyncRegions = (
  observation: Observation,
  blockers: Causes['blockers'] = new Map(),
): Problem | undefined => {
  const outOfSync = listOutOfSyncRegions(observation);
  const descriptions = [...outOfSync].map(
    ([region, { primaryRegion, epoch }]) =>
      `the parameter in ${region} still points to ${primaryRegion} (epoch ${formatEpoch(epoch)})`,
  );
  if (descriptions.length === 0) return undefined;
  const [cause] = [...blockers]
    .filter(([region]) => outOfSync.has(region))
    .flatMap(([region, regionBlockers]) =>
      regionBlockers.filter(preventsParameterSync).map(({ reason }) => ({ reason, region })),
    );
  return {
    reason: 'NotFollowing',
    detail: `${descriptions.join('; ')}; the primary is ${observation.localRegion}`,
    ...(cause && { action: describeStep({ code: 'Correct', ...cause }) }),
  };
};
