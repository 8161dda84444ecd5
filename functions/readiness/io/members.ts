import { groupIdIn } from '../../contract/config-regions.ts';
import type { Region } from '../../contract/region.ts';
import type { MemberView } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { primaryIn } from '../../state/roles.ts';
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
  const [own, primary] = [valueIfAnswered(member), primaryIn(groups.get(here))];
  const known = (input.memory?.obstacles ?? []).flatMap(({ reason, detail }) =>
    reason === 'StandbyDiffers' ? finding(reason, detail) : [],
  );
  if (!own || primary === undefined) return isStandby(input) ? known : [];
  if (primary === here) {
    const lack = await replicasLacking(ports, input, own);
    return lack === undefined ? [] : finding('NotRedundant', lack);
  }
  const [lack, differences] = await Promise.all([
    replicasLacking(ports, input, own),
    compare(ports, input, { own, primary }),
  ]);
  if (differences === undefined && known.length > 0) return known;
  const all = [...(differences ?? []), ...(lack === undefined ? [] : [lack])];
  return all.length === 0 ? [] : finding('StandbyDiffers', all.join('; '));
};

/**
 * `INFO` shows only whether the parameter is set, and ElastiCache does not allow `CONFIG`, so the value comes from the
 * API.
 */
const replicasLacking = async (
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
  { own, primary }: { readonly own: MemberView; readonly primary: Region },
): Promise<readonly string[] | undefined> => {
  if (groups.get(primary)?.outcome !== 'answered') return undefined;
  const theirs = await clusterSettings.memberOf(primary, groupIdIn(datastore, primary));
  if (!theirs) return undefined;
  const withUsers = async (region: Region, view: MemberView): Promise<Member> => {
    const users = await Promise.all((view.userGroups ?? []).map((id) => clusterSettings.usersOf(region, id)));
    return { ...view, region, users: users.flat() };
  };
  const [there, standby] = await Promise.all([withUsers(primary, theirs), withUsers(here, own)]);
  return differencesBetween({ primary: there, standby }, datastore);
};
