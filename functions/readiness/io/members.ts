import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Region } from '../../contract/region.ts';
import type { MemberView } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { getReportedPrimary } from '../../state/roles.ts';
import { differencesBetween, type Member, tooFewReplicas } from '../members.ts';
import type { ReadinessCheck, ReadinessInput, ReadinessPorts } from './check.ts';
import { finding, isStandby } from './check.ts';

/**
 * Checks whether clients could write to this Region's cluster after a successful promotion. It uses only the
 * ElastiCache API, not the orchestrator's resources in other Regions. While a cluster cannot be read, the last finding
 * is kept.
 */
export const checkMembers: ReadinessCheck = async (ports, input) => {
  const { here, groups, member } = input.observation;
  const [local, primary] = [valueIfAnswered(member), getReportedPrimary(groups.get(here))];
  const previous = (input.memory?.obstacles ?? []).flatMap(({ reason, detail }) =>
    reason === 'StandbyDiffers' ? finding(reason, detail) : [],
  );
  if (!local || primary === undefined) return isStandby(input) ? previous : [];
  if (primary === here) {
    const shortage = await findReplicaShortage(ports, input, local);
    return shortage === undefined ? [] : finding('NotRedundant', shortage);
  }
  const [shortage, differences] = await Promise.all([
    findReplicaShortage(ports, input, local),
    compare(ports, input, { own: local, primary }),
  ]);
  if (differences === undefined && previous.length > 0) return previous;
  const all = [...(differences ?? []), ...(shortage === undefined ? [] : [shortage])];
  return all.length === 0 ? [] : finding('StandbyDiffers', all.join('; '));
};

/**
 * `INFO` shows only whether the parameter is set, and ElastiCache does not allow `CONFIG`, so the value comes from the
 * API.
 */
const findReplicaShortage = async (
  { clusterSettings }: ReadinessPorts,
  { observation: { here, datastore } }: ReadinessInput,
  { shards, nodes: [node] }: MemberView,
): Promise<string | undefined> => {
  if (node === undefined) return undefined;
  const members = Object.keys(datastore.replicationGroups).length;
  return tooFewReplicas({ region: here, shards }, { group: await clusterSettings.parametersOf(node), members });
};

/** Undefined if the primary Region does not respond. */
const compare = async (
  { clusterSettings }: ReadinessPorts,
  { observation: { here, groups, datastore } }: ReadinessInput,
  { own: local, primary }: { readonly own: MemberView; readonly primary: Region },
): Promise<readonly string[] | undefined> => {
  if (groups.get(primary)?.outcome !== 'answered') return undefined;
  const remote = await clusterSettings.memberOf(primary, getReplicationGroupId(datastore, primary));
  if (!remote) return undefined;
  const withUsers = async (region: Region, view: MemberView): Promise<Member> => {
    const users = await Promise.all((view.userGroups ?? []).map((id) => clusterSettings.usersOf(region, id)));
    return { ...view, region, users: users.flat() };
  };
  const [primaryMember, standby] = await Promise.all([withUsers(primary, remote), withUsers(here, local)]);
  return differencesBetween({ primary: primaryMember, standby }, datastore);
};
