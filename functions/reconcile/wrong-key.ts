import { withStatement } from '../contract/advice.ts';
import type { Epoch } from '../contract/epoch.ts';
import type { Region } from '../contract/region.ts';
import type { Announcement } from '../contract/touch.ts';
import type { Problem } from '../problems/problem.ts';
import { findAnnouncementProblem } from '../publication/announcement.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import { mayAct } from '../state/automation-switch.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter, listUnreadableParameterRegions } from '../state/published-parameter.ts';
import { isLocalStandalone } from '../state/roles.ts';
import type { PlanInput } from './action.ts';
import { isUndisputed } from './plan-primary.ts';

/**
 * Whether this Region (the published, writable primary) may overwrite a `failover:primary` key that points to another
 * Region.
 */
export const mayOverwriteKey = (input: PlanInput): boolean =>
  mayAct(input.observation.automation) &&
  areAllMembersReachable(input.observation) &&
  (isUndisputed(input) || isLastMember(input));

/**
 * A Region that has left the Global Datastore may no longer be able to describe it. Use that Region's parameter to tell
 * whether it is the published primary.
 */
const areAllMembersReachable = (observation: Observation): boolean =>
  [...observation.groups].every(([region, { outcome }]) =>
    hasLeft(observation, region)
      ? !listUnreadableParameterRegions(observation).includes(region)
      : outcome === 'answered',
  );

/** `primary-only` is a steady state, so no promotion can be in progress. */
const isLastMember = ({ observation, assessment }: PlanInput): boolean => {
  const { change, roles, separated } = assessment.evidence;
  return change?.status === 'primary-only' && roles.primary === observation.localRegion && separated === undefined;
};

/**
 * Detects a key that points clients to an unpublished cluster that has left the Global Datastore. Unlike a secondary,
 * that cluster accepts their writes, so clients do not notice. This may be intentional, so it is never corrected
 * automatically.
 */
export const findKeyToSeparatedCluster = (
  observation: Observation,
  announcement: Announcement,
): Problem | undefined => {
  const { epoch } = announcement;
  const published = getHighestEpochParameter(observation)?.epoch;
  if (!epoch || !published || !outranks(epoch, published) || !hasLeft(observation, epoch.region)) return undefined;
  const [separatedRegion, primary] = [epoch.region, published.region];
  return {
    reason: 'PrimaryNotAnnounced',
    detail: `${findAnnouncementProblem(announcement, published)}, and ${separatedRegion} has left the Global Datastore`,
    action: withStatement(
      'StrayWrites',
      `Clients that follow the key may be writing to ${separatedRegion}. To keep them there, publish ${separatedRegion} as separated. Otherwise, set the key in ${observation.localRegion} to ${primary}, as described in the runbook.`,
    ),
    facts: [
      `Writes to ${separatedRegion} never reach ${primary}. Copy any data that you need before you delete the cluster in ${separatedRegion}.`,
    ],
    // A delay would also mute the problem while the primary is down, which is when clients are most likely to use this
    // Region.
    afterMs: 0,
  };
};

const outranks = (epoch: Epoch, published: Epoch): boolean =>
  epoch.region !== published.region && compareEpochs(epoch, published) > 0;

const hasLeft = (observation: Observation, region: Region): boolean => {
  const { localRegion, groups, datastore } = observation;
  if (region === localRegion) return isLocalStandalone(observation);
  const members = valueOrUndefined(groups.get(localRegion))?.members;
  return region in datastore.replicationGroups && members?.every((member) => member.region !== region) === true;
};
