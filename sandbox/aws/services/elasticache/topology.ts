import type {
  CreateGlobalReplicationGroupCommandInput,
  CreateGlobalReplicationGroupResult,
  DeleteGlobalReplicationGroupCommandInput,
} from '@aws-sdk/client-elasticache';
import { onceNetworkMeets } from '../../once-network-meets.ts';
import { type Call, causeOf } from '../../service.ts';
import { type AccountState, findGroup, membershipOf, visibleGroup } from './account-state.ts';
import { shownGroup } from './describe-global.ts';
import { GlobalDatastore } from './global-datastore.ts';
import { later } from './later.ts';
import type { Member } from './model.ts';
import { idPrefix } from './names.ts';
import { follow } from './old-primary.ts';
import { refusals, required } from './refusals.ts';

/**
 * The group goes from `creating` to `primary-only`, because the sandbox's CreateReplicationGroup cannot add a
 * secondary.
 */
export const createGlobalReplicationGroup =
  (state: AccountState) =>
  (input: CreateGlobalReplicationGroupCommandInput, call: Call): CreateGlobalReplicationGroupResult => {
    const { core, datastores } = state;
    const suffix = required(input.GlobalReplicationGroupIdSuffix, 'GlobalReplicationGroupIdSuffix');
    const pattern = findGroup(
      state,
      call.region,
      required(input.PrimaryReplicationGroupId, 'PrimaryReplicationGroupId'),
    );
    if (!pattern) throw refusals.clusterNotFound(input.PrimaryReplicationGroupId ?? '');
    const owner = membershipOf(state, pattern);
    if (owner)
      throw refusals.clusterState(
        `Cluster [${pattern.id}] is part of a global cluster [${owner.view.id}]. Request rejected.`,
      );
    const id = `${idPrefix(call.region)}-${suffix}`;
    const former = datastores.get(id);
    if (former && former.group.status !== 'deleted') throw refusals.groupExists(id);
    former?.views.close();
    const member: Member = {
      region: call.region,
      id: pattern.id,
      role: 'PRIMARY',
      status: 'associating',
      automaticFailover: pattern.automaticFailover ?? 'enabled',
    };
    const description = input.GlobalReplicationGroupDescription ?? ' ';
    const group = { version: 1, id, description, status: 'creating' as const, members: [member], pattern };
    const datastore = new GlobalDatastore(core, group, member);
    datastores.set(id, datastore);
    datastore.note(call.region, 'group-creating', { group: id });
    later(core, core.delays.create, () => {
      const members = [{ ...member, status: 'associated' as const }];
      datastore.change({ region: call.region, effect: 'group-created', set: { status: 'primary-only', members } });
    });
    return { GlobalReplicationGroup: shownGroup(core, group, true) };
  };

/**
 * Only possible after every secondary has been disassociated. The primary replication group is retained (service
 * model).
 */
export const deleteGlobalReplicationGroup =
  (state: AccountState) =>
  (input: DeleteGlobalReplicationGroupCommandInput, call: Call): CreateGlobalReplicationGroupResult => {
    const { core } = state;
    const { datastore, view } = visibleGroup(
      state,
      call.region,
      required(input.GlobalReplicationGroupId, 'GlobalReplicationGroupId'),
    );
    required(input.RetainPrimaryReplicationGroup === undefined ? '' : 'given', 'RetainPrimaryReplicationGroup');
    if (view.status !== 'primary-only')
      throw refusals.groupState(`Cannot delete a global replication group in ${view.status} state`);
    datastore.change({ region: call.region, effect: 'group-deleting', set: { status: 'deleting' } });
    later(core, core.delays.delete, () =>
      datastore.change({ region: call.region, effect: 'group-deleted', set: { status: 'deleted' } }),
    );
    return { GlobalReplicationGroup: shownGroup(core, datastore.group, true) };
  };

/**
 * Accepts a disassociation. The group becomes `modifying` immediately, and the member becomes `disassociating` on the
 * next tick (the response still shows it as `associated`). The member is then removed: it becomes standalone and
 * writable, and can never rejoin.
 */
export const startSeparation = (
  datastore: GlobalDatastore,
  member: Member,
  call: Pick<Call, 'region'> & Partial<Pick<Call, 'principal' | 'requestId'>>,
): void => {
  const { core } = datastore;
  const { region } = call;
  datastore.change({
    region,
    effect: 'separation-accepted',
    set: { status: 'modifying' },
    detail: { cluster: member.id, to: member.region, ...causeOf(call) },
  });
  // A Region with a stale view accepts separations that are no longer possible.
  if (datastore.member(member.region)?.role !== 'SECONDARY') {
    later(core, core.delays.disassociate, () => datastore.rest(region, 'separation-forgotten'));
    return;
  }
  if (datastore.leaving.has(member.region)) return;
  datastore.leaving.add(member.region);
  if (datastore.promotion?.target.region === member.region) {
    datastore.promotion.live = false;
    datastore.promotion = undefined;
  }
  later(core, 0, () => {
    const members = datastore.group.members.map((each) =>
      each.region === member.region ? { ...each, status: 'disassociating' as const } : each,
    );
    datastore.change({ region, effect: 'separating', set: { members }, detail: { cluster: member.id } });
  });
  const from = datastore.writer.region;
  const mayProceed = (): boolean =>
    !core.network.isDark(member.region) &&
    (core.behaviour.disassociateWhilePrimaryDark !== 'sticks' || core.network.reaches(from, member.region));
  later(core, core.delays.disassociate, () => onceNetworkMeets(core, mayProceed, () => separate(datastore, member)));
};

const separate = (datastore: GlobalDatastore, member: Member): void =>
  datastore.drive(
    member,
    () => datastore.core.backing.separate(member),
    () => {
      const members = datastore.group.members.filter(({ region }) => region !== member.region);
      settle(datastore, member);
      const status = datastore.statusWith(members);
      datastore.change({
        region: member.region,
        effect: 'separated',
        set: { status, members },
        detail: { cluster: member.id },
      });
      handBack(datastore, member);
    },
  );

/** The group stays `modifying` for as long as the member is in `leaving`. */
const settle = (datastore: GlobalDatastore, { region }: Member): void => {
  const { core, leaving } = datastore;
  if (core.delays.disassociateSettled === 0) leaving.delete(region);
  else
    later(core, core.delays.disassociateSettled, () => {
      leaving.delete(region);
      datastore.rest(region, 'separation-settled');
    });
};

/**
 * The removed member may already have taken over writes, in a promotion that never completed. In that case, the primary
 * becomes writable again.
 */
const handBack = (datastore: GlobalDatastore, left: Member): void => {
  const { core, primary } = datastore;
  if (datastore.writer.region !== left.region || !primary) return;
  datastore.writer = primary;
  const promote = async (): Promise<void> => {
    if (datastore.writer === primary) await core.backing.promote(primary);
  };
  const noted = (): void =>
    datastore.note(primary.region, 'writable', { group: datastore.group.id, cluster: primary.id });
  onceNetworkMeets(
    core,
    () => !core.network.isDark(primary.region),
    () => datastore.drive(primary, promote, noted),
  );
  for (const member of datastore.group.members) if (member.region !== primary.region) follow(datastore, member);
};
