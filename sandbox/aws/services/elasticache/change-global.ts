import type {
  DisassociateGlobalReplicationGroupCommandInput,
  FailoverGlobalReplicationGroupCommandInput,
  FailoverGlobalReplicationGroupResult,
} from '@aws-sdk/client-elasticache';
import type { Call } from '../../service.ts';
import { type AccountState, getVisibleGroup } from './account-state.ts';
import { toGlobalReplicationGroup } from './describe-global.ts';
import { elasticacheErrors, requireParameter } from './errors.ts';
import type { Group, Member, ModelContext } from './model.ts';
import { startPromotion } from './promotion.ts';
import { startSeparation } from './topology.ts';

/** PrimaryRegion and PrimaryReplicationGroupId specify the member to promote. */
export const failoverGlobalReplicationGroup =
  (state: AccountState) =>
  (input: FailoverGlobalReplicationGroupCommandInput, call: Call): FailoverGlobalReplicationGroupResult => {
    const { core: context } = state;
    const { datastore, view } = getVisibleGroup(
      state,
      call.region,
      requireParameter(input.GlobalReplicationGroupId, 'GlobalReplicationGroupId'),
    );
    const region = requireParameter(input.PrimaryRegion, 'PrimaryRegion');
    const target = getMember(
      view,
      region,
      requireParameter(input.PrimaryReplicationGroupId, 'PrimaryReplicationGroupId'),
    );
    // The user guide allows a promotion while another change is in progress. A change that has swapped the roles must
    // settle first.
    const isSettling = datastore.settlingFrom !== undefined && view.version >= datastore.settlingFrom;
    if (isSettling || (view.status !== 'available' && view.status !== 'modifying')) throw notAvailableError(view);
    if (target.status !== 'associated')
      throw elasticacheErrors.groupState(
        `Replication group ${target.id} is ${target.status} in Global Replication Group ${view.id}.`,
      );
    if (target.role === 'PRIMARY') {
      if (context.behaviour.failoverToPrimary === 'noop')
        return { GlobalReplicationGroup: toGlobalReplicationGroup(context, view, true) };
      throw elasticacheErrors.value(
        `Replication group ${target.id} is already the primary of Global Replication Group ${view.id}.`,
      );
    }
    rejectIfPrimaryUnreachable(context, view, { call, setting: context.behaviour.failoverWhilePrimaryDark });
    startPromotion(datastore, target, call);
    return { GlobalReplicationGroup: toGlobalReplicationGroup(context, datastore.group, true) };
  };

/**
 * Only a secondary can be disassociated, and only when no other change is in progress (console guide; service model).
 */
export const disassociateGlobalReplicationGroup =
  (state: AccountState) =>
  (input: DisassociateGlobalReplicationGroupCommandInput, call: Call): FailoverGlobalReplicationGroupResult => {
    const { core: context } = state;
    const { datastore, view } = getVisibleGroup(
      state,
      call.region,
      requireParameter(input.GlobalReplicationGroupId, 'GlobalReplicationGroupId'),
    );
    const id = requireParameter(input.ReplicationGroupId, 'ReplicationGroupId');
    const member = getMember(view, requireParameter(input.ReplicationGroupRegion, 'ReplicationGroupRegion'), id);
    if (member.role === 'PRIMARY')
      throw elasticacheErrors.value(
        `Replication group ${id} is the primary of Global Replication Group ${view.id} and cannot be disassociated.`,
      );
    const isAllowedWhileModifying =
      view.status === 'modifying' && context.behaviour.disassociateWhileModifying === 'allowed';
    if (view.status !== 'available' && !isAllowedWhileModifying) throw notAvailableError(view);
    if (member.status !== 'associated')
      throw elasticacheErrors.groupState(
        `Replication group ${id} is ${member.status} in Global Replication Group ${view.id}.`,
      );
    rejectIfPrimaryUnreachable(context, view, { call, setting: context.behaviour.disassociateWhilePrimaryDark });
    startSeparation(datastore, member, call);
    return { GlobalReplicationGroup: toGlobalReplicationGroup(context, datastore.group, true) };
  };

const getMember = (view: Group, region: string, id: string): Member => {
  const member = view.members.find((candidate) => candidate.region === region && candidate.id === id);
  if (member) return member;
  throw elasticacheErrors.value(
    `Replication group ${id} in ${region} is not associated with Global Replication Group ${view.id}.`,
  );
};

const notAvailableError = ({ id, status }: Group): Error =>
  elasticacheErrors.groupState(`Global Replication Group ${id} is in ${status} state. Request rejected.`);

const rejectIfPrimaryUnreachable = (
  { network }: ModelContext,
  view: Group,
  { call, setting }: { call: Call; setting: 'succeeds' | 'sticks' | 'refused' },
): void => {
  const primary = view.members.find(({ role }) => role === 'PRIMARY');
  if (setting !== 'refused' || !primary || network.reaches(call.region, primary.region)) return;
  throw elasticacheErrors.groupState(
    `The primary cluster of Global Replication Group ${view.id} is not available. Request rejected.`,
  );
};
