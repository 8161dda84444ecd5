import { getReplicationGroupId } from '../contract/config-regions.ts';
import type { Region } from '../contract/region.ts';
import { getLatestIntent } from '../decision/promoted.ts';
import { getReplacedRegion } from '../health/demotion.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import { getAlertName, type Problem } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { getReportedPrimary, isLocalStandalone } from '../state/roles.ts';
import { getSelfReportedRole } from '../state/successor.ts';
import type { ObservedPass } from './pass.ts';

/*
 * A replaced primary that is cut off from its successor keeps accepting writes. To the successor it looks like a lost
 * Region, and only the witness can tell the two apart. Once paged, the problem no longer depends on the witness.
 */

type PassView = Pick<ObservedPass, 'observation' | 'assessment' | 'state'>;

/**
 * Lists the other Regions that have been observed as the primary, and not as a secondary since. Only a Region's own API
 * counts for that, because the local one reports a promotion that the old primary may never have heard of.
 */
export const listUndemotedRegions = ({ observation, state }: PassView): Region[] => {
  const { localRegion, groups, datastore, demotions, incident } = observation;
  const view = valueOrUndefined(groups.get(localRegion));
  const intent = getLatestIntent(incident);
  const isDemoted = (region: Region): boolean =>
    getSelfReportedRole(observation, region) === 'SECONDARY' ||
    (view !== undefined && !view.members.some((member) => member.region === region)) ||
    // A switchover watches the demotion itself, and pages if it does not see it.
    (intent?.kind === 'switchover' && intent.publishedAt !== undefined && intent.from === region);
  const known = state?.undemoted ?? [getReplacedRegion(observation) ?? []].flat();
  const primary = getReportedPrimary(groups.get(localRegion));
  return Object.keys(datastore.replicationGroups).filter(
    (region) =>
      region !== localRegion &&
      (region === primary ||
        Boolean(valueOrUndefined(demotions?.get(region))?.writable.length) ||
        (known.includes(region) && !isDemoted(region))),
  );
};

/** Lists the replaced Regions that the witness should check. Empty while every Region responds. */
export const listRegionsToWitness = (pass: PassView): Region[] =>
  pass.assessment.evidence.roles.here === 'PRIMARY'
    ? listReplacedRegions(pass).filter(
        (region) => pass.observation.groups.get(region)?.outcome === 'dark' && !isPaged(pass, region),
      )
    : [];

/** Detects the replaced Regions that may still act as a primary. `witnessed` are those that the witness has reached. */
export const detectTwoPrimaries = (pass: PassView, witnessed: readonly Region[] = []): Problem[] =>
  listReplacedRegions(pass)
    .filter((region) => witnessed.includes(region) || isPaged(pass, region))
    .map((region) => {
      const { localRegion, datastore } = pass.observation;
      return {
        reason: 'TwoPrimaries',
        of: region,
        detail: `${localRegion} has replaced ${region} as the primary, but has not seen it become a secondary. The witness reached ${region} while ${localRegion} could not`,
        action: `Check whether applications still write to ${region}: in the ElastiCache console of that Region, look at the SetTypeCmds metric of ${getReplicationGroupId(datastore, region)}. If they do, move their traffic to ${localRegion} before you stop them.`,
        facts: [
          `Writes to ${region} since the promotion will be lost when the Regions reconnect. Only ${localRegion} will keep its data.`,
          'The health checks count in SetTypeCmds too, with up to a few dozen commands a minute for each shard.',
          `${region} may not know that it was replaced. Its console and its pages can report a healthy primary, while ${localRegion} already lists it as a secondary.`,
        ],
      };
    });

/** Empty if this Region is known not to be the primary. A role that cannot be read proves nothing. */
const listReplacedRegions = (pass: PassView): Region[] => {
  const { roles, successor } = pass.assessment.evidence;
  const isReplaced = roles.here === 'SECONDARY' || (successor !== undefined && !successor.hearsay);
  return isReplaced || isLocalStandalone(pass.observation) ? [] : listUndemotedRegions(pass);
};

const isPaged = ({ state }: PassView, region: Region): boolean =>
  getLastPagedAt(state, getAlertName({ reason: 'TwoPrimaries', of: region })) !== undefined;
