import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Region } from '../../contract/region.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { getReportedPrimary } from '../../state/roles.ts';
import type { MemberView } from '../../views.ts';
import { describeReplicaShortage, listMemberDifferences, type Member } from '../members.ts';
import type { ReadinessCheck, ReadinessInput, ReadinessPorts } from './check.ts';
import { isStandby, toFindings } from './check.ts';

/**
 * Checks whether clients could write to this Region's cluster after a successful promotion. It uses only the
 * ElastiCache API, not the orchestrator's resources in other Regions. While a cluster cannot be read, the last finding
 * is kept.
 */
export const checkMembers: ReadinessCheck = async (ports, input) => {
  const { localRegion, groups, member } = input.observation;
  const [localMember, primary] = [valueOrUndefined(member), getReportedPrimary(groups.get(localRegion))];
  const previousFindings = (input.state?.obstacles ?? []).flatMap(({ reason, detail }) =>
    reason === 'StandbyDiffers' ? toFindings(reason, detail) : [],
  );
  if (!localMember || primary === undefined) return isStandby(input) ? previousFindings : [];
  if (primary === localRegion) {
    const shortage = await findReplicaShortage(ports, input, localMember);
    return shortage === undefined ? [] : toFindings('NotRedundant', shortage);
  }
  const [shortage, differences] = await Promise.all([
    findReplicaShortage(ports, input, localMember),
    compareWithPrimary(ports, input, { localMember, primary }),
  ]);
  if (differences === undefined && previousFindings.length > 0) return previousFindings;
  const problems = [...(differences ?? []), ...(shortage === undefined ? [] : [shortage])];
  return problems.length === 0 ? [] : toFindings('StandbyDiffers', problems.join('; '));
};

/**
 * `INFO` shows only whether the parameter is set, and ElastiCache does not allow `CONFIG`, so the value comes from the
 * API.
 */
const findReplicaShortage = async (
  { clusterSettings }: ReadinessPorts,
  { observation: { localRegion, datastore } }: ReadinessInput,
  { shards, nodes: [node] }: MemberView,
): Promise<string | undefined> => {
  if (node === undefined) return undefined;
  const members = Object.keys(datastore.replicationGroups).length;
  return describeReplicaShortage(
    { region: localRegion, shards },
    { group: await clusterSettings.getParameters(node), members },
  );
};

/** Undefined if the primary Region does not respond. */
const compareWithPrimary = async (
  { clusterSettings }: ReadinessPorts,
  { observation: { localRegion, groups, datastore } }: ReadinessInput,
  { localMember, primary }: { readonly localMember: MemberView; readonly primary: Region },
): Promise<readonly string[] | undefined> => {
  if (groups.get(primary)?.outcome !== 'answered') return undefined;
  const remoteMember = await clusterSettings.getMember(primary, getReplicationGroupId(datastore, primary));
  if (!remoteMember) return undefined;
  const withUsers = async (region: Region, view: MemberView): Promise<Member> => {
    const users = await Promise.all((view.userGroups ?? []).map((id) => clusterSettings.listUsers(region, id)));
    return { ...view, region, users: users.flat() };
  };
  const [primaryMember, standby] = await Promise.all([
    withUsers(primary, remoteMember),
    withUsers(localRegion, localMember),
  ]);
  return listMemberDifferences({ primary: primaryMember, standby }, datastore);
};
