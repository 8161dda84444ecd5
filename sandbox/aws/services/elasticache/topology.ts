import type {
  CreateGlobalReplicationGroupCommandInput,
  CreateGlobalReplicationGroupResult,
  DeleteGlobalReplicationGroupCommandInput,
} from '@aws-sdk/client-elasticache';
import { onNetworkCondition } from '../../on-network-condition.ts';
import { type Call, describeEffectCause } from '../../service.ts';
import { type AccountState, findGroup, findMembership, getVisibleGroup } from './account-state.ts';
import { toGlobalReplicationGroup } from './describe-global.ts';
import { elasticacheErrors, requireParameter } from './errors.ts';
import { GlobalDatastore } from './global-datastore.ts';
import type { Member } from './model.ts';
import { getGlobalIdPrefix } from './names.ts';
import { resyncWithWriter } from './old-primary.ts';
import { scheduleAfter } from './scheduling.ts';

/**
 * The group goes from `creating` to `primary-only`, because the sandbox's CreateReplicationGroup cannot add a
 * secondary.
 */
export const createGlobalReplicationGroup =
  (state: AccountState) =>
  (input: CreateGlobalReplicationGroupCommandInput, call: Call): CreateGlobalReplicationGroupResult => {
    const { core: context, datastores } = state;
    const suffix = requireParameter(input.GlobalReplicationGroupIdSuffix, 'GlobalReplicationGroupIdSuffix');
    const primaryCluster = findGroup(
      state,
      call.region,
      requireParameter(input.PrimaryReplicationGroupId, 'PrimaryReplicationGroupId'),
    );
    if (!primaryCluster) throw elasticacheErrors.clusterNotFound(input.PrimaryReplicationGroupId ?? '');
    const membership = findMembership(state, primaryCluster);
    if (membership)
      throw elasticacheErrors.clusterState(
        `Cluster [${primaryCluster.id}] is part of a global cluster [${membership.view.id}]. Request rejected.`,
      );
    const id = `${getGlobalIdPrefix(call.region)}-${suffix}`;
    const existingDatastore = datastores.get(id);
    if (existingDatastore && existingDatastore.group.status !== 'deleted') throw elasticacheErrors.groupExists(id);
    existingDatastore?.views.close();
    const member: Member = {
      region: call.region,
      id: primaryCluster.id,
      role: 'PRIMARY',
      status: 'associating',
      automaticFailover: primaryCluster.automaticFailover ?? 'enabled',
    };
    const description = input.GlobalReplicationGroupDescription ?? ' ';
    const group = {
      version: 1,
      id,
      description,
      status: 'creating' as const,
      members: [member],
      pattern: primaryCluster,
    };
    const datastore = new GlobalDatastore(context, group, member);
    datastores.set(id, datastore);
    datastore.note(call.region, 'group-creating', { group: id });
    scheduleAfter(context, context.delays.create, () => {
      const members = [{ ...member, status: 'associated' as const }];
      datastore.change({ region: call.region, effect: 'group-created', set: { status: 'primary-only', members } });
    });
    return { GlobalReplicationGroup: toGlobalReplicationGroup(context, group, true) };
  };

/**
 * Only possible after every secondary has been disassociated. The primary replication group is retained (service
 * model).
 */
export const deleteGlobalReplicationGroup =
  (state: AccountState) =>
  (input: DeleteGlobalReplicationGroupCommandInput, call: Call): CreateGlobalReplicationGroupResult => {
    const { core: context } = state;
    const { datastore, view } = getVisibleGroup(
      state,
      call.region,
      requireParameter(input.GlobalReplicationGroupId, 'GlobalReplicationGroupId'),
    );
    requireParameter(input.RetainPrimaryReplicationGroup === undefined ? '' : 'given', 'RetainPrimaryReplicationGroup');
    if (view.status !== 'primary-only')
      throw elasticacheErrors.groupState(`Cannot delete a global replication group in ${view.status} state`);
    datastore.change({ region: call.region, effect: 'group-deleting', set: { status: 'deleting' } });
    scheduleAfter(context, context.delays.delete, () =>
      datastore.change({ region: call.region, effect: 'group-deleted', set: { status: 'deleted' } }),
    );
    return { GlobalReplicationGroup: toGlobalReplicationGroup(context, datastore.group, true) };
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
  const { core: context } = datastore;
  const { region } = call;
  datastore.change({
    region,
    effect: 'separation-accepted',
    set: { status: 'modifying' },
    detail: { cluster: member.id, to: member.region, ...describeEffectCause(call) },
  });
  // A Region with a stale view accepts separations that are no longer possible.
  if (datastore.member(member.region)?.role !== 'SECONDARY') {
    scheduleAfter(context, context.delays.disassociate, () => datastore.rest(region, 'separation-forgotten'));
    return;
  }
  if (datastore.leaving.has(member.region)) return;
  datastore.leaving.add(member.region);
  if (datastore.promotion?.target.region === member.region) {
    datastore.promotion.live = false;
    datastore.promotion = undefined;
  }
  scheduleAfter(context, 0, () => {
    const members = datastore.group.members.map((candidate) =>
      candidate.region === member.region ? { ...candidate, status: 'disassociating' as const } : candidate,
    );
    datastore.change({ region, effect: 'separating', set: { members }, detail: { cluster: member.id } });
  });
  const writerRegion = datastore.writer.region;
  const canProceed = (): boolean =>
    !context.network.isUnreachable(member.region) &&
    (context.behaviour.disassociateWhilePrimaryDark !== 'sticks' ||
      context.network.reaches(writerRegion, member.region));
  scheduleAfter(context, context.delays.disassociate, () =>
    onNetworkCondition(context, canProceed, () => separate(datastore, member)),
  );
};

const separate = (datastore: GlobalDatastore, member: Member): void =>
  datastore.drive(
    member,
    () => datastore.core.dataPlane.separate(member),
    () => {
      const members = datastore.group.members.filter(({ region }) => region !== member.region);
      settle(datastore, member);
      const status = datastore.computeStatus(members);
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
  const { core: context, leaving } = datastore;
  if (context.delays.disassociateSettled === 0) leaving.delete(region);
  else
    scheduleAfter(context, context.delays.disassociateSettled, () => {
      leaving.delete(region);
      datastore.rest(region, 'separation-settled');
    });
};

/**
 * The removed member may already have taken over writes, in a promotion that never completed. In that case, the primary
 * becomes writable again.
 */
const restorePrimaryAsWriter = (datastore: GlobalDatastore, removedMember: Member): void => {
  const { core: context, primary } = datastore;
  if (datastore.writer.region !== removedMember.region || !primary) return;
  datastore.writer = primary;
  const promote = async (): Promise<void> => {
    if (datastore.writer === primary) await context.dataPlane.promote(primary);
  };
  const recordWritable = (): void =>
    datastore.note(primary.region, 'writable', { group: datastore.group.id, cluster: primary.id });
  onNetworkCondition(
    context,
    () => !context.network.isUnreachable(primary.region),
    () => datastore.drive(primary, promote, recordWritable),
  );
  for (const member of datastore.group.members)
    if (member.region !== primary.region) resyncWithWriter(datastore, member);
};
