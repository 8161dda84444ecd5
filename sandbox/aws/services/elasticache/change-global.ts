import type {
  DisassociateGlobalReplicationGroupCommandInput,
  FailoverGlobalReplicationGroupCommandInput,
  FailoverGlobalReplicationGroupResult,
} from '@aws-sdk/client-elasticache';
import type { Call } from '../../service.ts';
import { type AccountState, visibleGroup } from './account-state.ts';
import { toGlobalReplicationGroup } from './describe-global.ts';
import { elasticacheErrors, required } from './errors.ts';
import type { Group, Member, ModelContext } from './model.ts';
import { startPromotion } from './promotion.ts';
import { startSeparation } from './topology.ts';

/** PrimaryRegion and PrimaryReplicationGroupId specify the member to promote. */
export const failoverGlobalReplicationGroup =
  (state: AccountState) =>
  (input: FailoverGlobalReplicationGroupCommandInput, call: Call): FailoverGlobalReplicationGroupResult => {
    const { core } = state;
    const { datastore, view } = visibleGroup(
      state,
      call.region,
      required(input.GlobalReplicationGroupId, 'GlobalReplicationGroupId'),
    );
    const region = required(input.PrimaryRegion, 'PrimaryRegion');
    const target = getMember(view, region, required(input.PrimaryReplicationGroupId, 'PrimaryReplicationGroupId'));
    // The user guide allows a promotion while another change is in progress. A change that has swapped the roles must
    // settle first.
    const isSettling = datastore.settlingFrom !== undefined && view.version >= datastore.settlingFrom;
    if (isSettling || (view.status !== 'available' && view.status !== 'modifying')) throw notAvailable(view);
    if (target.status !== 'associated')
      throw elasticacheErrors.groupState(
        `Replication group ${target.id} is ${target.status} in Global Replication Group ${view.id}.`,
      );
    if (target.role === 'PRIMARY') {
      if (core.behaviour.failoverToPrimary === 'noop')
        return { GlobalReplicationGroup: toGlobalReplicationGroup(core, view, true) };
      throw elasticacheErrors.value(
        `Replication group ${target.id} is already the primary of Global Replication Group ${view.id}.`,
      );
    }
    rejectIfPrimaryUnreachable(core, view, { call, setting: core.behaviour.failoverWhilePrimaryDark });
    startPromotion(datastore, target, call);
    return { GlobalReplicationGroup: toGlobalReplicationGroup(core, datastore.group, true) };
  };

/**
 * Only a secondary can be disassociated, and only when no other change is in progress (console guide; service model).
 */
export const disassociateGlobalReplicationGroup =
  (state: AccountState) =>
  (input: DisassociateGlobalReplicationGroupCommandInput, call: Call): FailoverGlobalReplicationGroupResult => {
    const { core } = state;
    const { datastore, view } = visibleGroup(
      state,
      call.region,
      required(input.GlobalReplicationGroupId, 'GlobalReplicationGroupId'),
    );
    const id = required(input.ReplicationGroupId, 'ReplicationGroupId');
    const member = getMember(view, required(input.ReplicationGroupRegion, 'ReplicationGroupRegion'), id);
    if (member.role === 'PRIMARY')
      throw elasticacheErrors.value(
        `Replication group ${id} is the primary of Global Replication Group ${view.id} and cannot be disassociated.`,
      );
    const allowed = view.status === 'modifying' && core.behaviour.disassociateWhileModifying === 'allowed';
    if (view.status !== 'available' && !allowed) throw notAvailable(view);
    if (member.status !== 'associated')
      throw elasticacheErrors.groupState(
        `Replication group ${id} is ${member.status} in Global Replication Group ${view.id}.`,
      );
    rejectIfPrimaryUnreachable(core, view, { call, setting: core.behaviour.disassociateWhilePrimaryDark });
    startSeparation(datastore, member, call);
    return { GlobalReplicationGroup: toGlobalReplicationGroup(core, datastore.group, true) };
  };

const getMember = (view: Group, region: string, id: string): Member => {
  const member = view.members.find((each) => each.region === region && each.id === id);
  if (member) return member;
  throw elasticacheErrors.value(
    `Replication group ${id} in ${region} is not associated with Global Replication Group ${view.id}.`,
  );
};

const notAvailable = ({ id, status }: Group): Error =>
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
