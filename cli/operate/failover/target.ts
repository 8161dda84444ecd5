import { singleAttemptTopology } from '../../../functions/aws/topology.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { findPreferredTarget } from '../../../functions/decision/candidate.ts';
import { readByRegion } from '../../../functions/state/io/by-region.ts';
import { getReportedPrimary } from '../../../functions/state/roles.ts';
import type { Session } from '../../aws/session.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { assertValidCredentials, explainFailure } from '../../output/failure.ts';
import { requireRegionOf } from '../../output/require-one-of.ts';
import { terminal } from '../../output/terminal.ts';
import { warning } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';

/**
 * Chooses the Region to promote: the specified Region, or the first reachable SECONDARY in `preference`. Throws
 * `UsageError`.
 */
export const chooseTargetRegion = async (
  session: Session,
  [name, datastore]: NamedDatastore,
  region: string | undefined,
): Promise<Region> => {
  const members = Object.keys(datastore.replicationGroups);
  if (region !== undefined) return requireRegionOf(name, region, members);
  // The primary's Region is the one that has probably failed, so it gets no extra time.
  const reportedPrimaries = new Set<Region | undefined>();
  const groups = await readByRegion(members, async (member) => {
    const read = singleAttemptTopology(session.world(member)).readGroup(member, datastore.globalReplicationGroupId);
    const group = await session.withTimeout(member, read, () => !reportedPrimaries.has(member));
    reportedPrimaries.add(getReportedPrimary(group));
    return group;
  });
  const target = findReachableTarget({ groups, datastore });
  const preferredRegion = findPreferredTarget({ groups, datastore });
  const primary = members.find((member) => getReportedPrimary(groups.get(member)) === member);
  if (primary && target && groups.get(target)?.outcome === 'dark')
    throw new UsageError(
      `${primary} is already the primary, and no standby is responding: to try anyway, add --region ${target}`,
    );
  if (target !== preferredRegion)
    terminal.printMessage(warning(`${preferredRegion} is preferred but is not responding. Using ${target}.`));
  if (target !== undefined) return target;
  assertValidCredentials(session, groups);
  const responses = [...groups].map(([member, read]) =>
    read.outcome === 'answered' ? `${member} responded` : explainFailure(read.detail, session.target(member)),
  );
  throw new UsageError(`no SECONDARY was found (${responses.join('; ')}): specify the Region to promote with --region`);
};

/**
 * Returns the first reachable SECONDARY, because a run cannot start in an unreachable Region. If none is reachable,
 * returns the first one that any Region reports. Pure.
 */
export const findReachableTarget = ({
  groups,
  datastore,
}: Parameters<typeof findPreferredTarget>[0]): Region | undefined => {
  const preference = datastore.preference.filter((region) => groups.get(region)?.outcome !== 'dark');
  return (
    findPreferredTarget({ groups, datastore: { ...datastore, preference } }) ??
    findPreferredTarget({ groups, datastore })
  );
};
