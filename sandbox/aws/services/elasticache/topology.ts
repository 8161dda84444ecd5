import type {
  CreateGlobalReplicationGroupCommandInput,
  CreateGlobalReplicationGroupResult,
  DeleteGlobalReplicationGroupCommandInput,
} from '@aws-sdk/client-elasticache';
import { onNetworkCondition } from '../../on-network-condition.ts';
import { type Call, describeEffectCause } from '../../service.ts';
import { type AccountState, findGroup, findMembership, visibleGroup } from './account-state.ts';
import { toGlobalReplicationGroup } from './describe-global.ts';
import { elasticacheErrors, required } from './errors.ts';
import { GlobalDatastore } from './global-datastore.ts';
import type { Member } from './model.ts';
import { idPrefix } from './names.ts';
import { resyncWithWriter } from './old-primary.ts';
import { scheduleAfter } from './scheduling.ts';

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
    if (!pattern) throw elasticacheErrors.clusterNotFound(input.PrimaryReplicationGroupId ?? '');
    const owner = findMembership(state, pattern);
    if (owner)
      throw elasticacheErrors.clusterState(
        `Cluster [${pattern.id}] is part of a global cluster [${owner.view.id}]. Request rejected.`,
      );
    const id = `${idPrefix(call.region)}-${suffix}`;
    const former = datastores.get(id);
    if (former && former.group.status !== 'deleted') throw elasticacheErrors.groupExists(id);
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
    scheduleAfter(core, core.delays.create, () => {
      const members = [{ ...member, status: 'associated' as const }];
      datastore.change({ region: call.region, effect: 'group-created', set: { status: 'primary-only', members } });
    });
    return { GlobalReplicationGroup: toGlobalReplicationGroup(core, group, true) };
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
      throw elasticacheErrors.groupState(`Cannot delete a global replication group in ${view.status} state`);
    datastore.change({ region: call.region, effect: 'group-deleting', set: { status: 'deleting' } });
    scheduleAfter(core, core.delays.delete, () =>
      datastore.change({ region: call.region, effect: 'group-deleted', set: { status: 'deleted' } }),
    );
    return { GlobalReplicationGroup: toGlobalReplicationGroup(core, datastore.group, true) };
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
    detail: { cluster: member.id, to: member.region, ...describeEffectCause(call) },
  });
  // A Region with a stale view accepts separations that are no longer possible.
  if (datastore.member(member.region)?.role !== 'SECONDARY') {
    scheduleAfter(core, core.delays.disassociate, () => datastore.rest(region, 'separation-forgotten'));
    return;
  }
  if (datastore.leaving.has(member.region)) return;
  datastore.leaving.add(member.region);
  if (datastore.promotion?.target.region === member.region) {
    datastore.promotion.live = false;
    datastore.promotion = undefined;
  }
  scheduleAfter(core, 0, () => {
    const members = datastore.group.members.map((each) =>
      each.region === member.region ? { ...each, status: 'disassociating' as const } : each,
    );
    datastore.change({ region, effect: 'separating', set: { members }, detail: { cluster: member.id } });
  });
  const from = datastore.writer.region;
  const canProceed = (): boolean =>
    !core.network.isUnreachable(member.region) &&
    (core.behaviour.disassociateWhilePrimaryDark !== 'sticks' || core.network.reaches(from, member.region));
  scheduleAfter(core, core.delays.disassociate, () =>
    onNetworkCondition(core, canProceed, () => separate(datastore, member)),
  );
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
      restorePrimaryAsWriter(datastore, member);
    },
  );

/** The group stays `modifying` for as long as the member is in `leaving`. */
const settle = (datastore: GlobalDatastore, { region }: Member): void => {
  const { core, leaving } = datastore;
  if (core.delays.disassociateSettled === 0) leaving.delete(region);
  else
    scheduleAfter(core, core.delays.disassociateSettled, () => {
      leaving.delete(region);
      datastore.rest(region, 'separation-settled');
    });
};

/**
 * The removed member may already have taken over writes, in a promotion that never completed. In that case, the primary
 * becomes writable again.
 */
const restorePrimaryAsWriter = (datastore: GlobalDatastore, removed: Member): void => {
  const { core, primary } = datastore;
  if (datastore.writer.region !== removed.region || !primary) return;
  datastore.writer = primary;
  const promote = async (): Promise<void> => {
    if (datastore.writer === primary) await core.backing.promote(primary);
  };
  const recordWritable = (): void =>
    datastore.note(primary.region, 'writable', { group: datastore.group.id, cluster: primary.id });
  onNetworkCondition(
    core,
    () => !core.network.isUnreachable(primary.region),
    () => datastore.drive(primary, promote, recordWritable),
  );
  for (const member of datastore.group.members)
    if (member.region !== primary.region) resyncWithWriter(datastore, member);
};
