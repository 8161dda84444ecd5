import type { Epoch } from '../contract/epoch.ts';
import { describeJournalBehind, unjournaledEpoch } from '../state/journal-behind.ts';
import { acceptsWrites } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished, isGarbled } from '../state/published-parameter.ts';
import { areAllResponding, findLocalMember, isLocalStandalone, onlyPrimary } from '../state/roles.ts';
import { hold, holdForWrites, type PlanInput, type ReconcileAction } from './action.ts';
import { planCopy } from './plan-copy.ts';
import { planEdits } from './plan-edits.ts';
import { planFinish } from './plan-finish.ts';
import { isUndisputed, planPrimary } from './plan-primary.ts';
import { planSeparated } from './plan-separated.ts';

/**
 * Returns the next action that brings the published state in line with reality. The first matching rule wins. The same
 * input always produces the same action, so repeating an action after a crash is harmless.
 */
export const planReconcile = (input: PlanInput): ReconcileAction => {
  const held = holdForRun(input);
  if (held) return held;
  const planned = planByEpochs(input) ?? planFinish(input) ?? planSeparated(input) ?? planByRole(input);
  return planEdits(input, planned) ?? planned;
};

/** `Reconcile` does not change anything while a run might. */
const holdForRun = (input: PlanInput): ReconcileAction | undefined => {
  const { claim } = input.observation.incident;
  if (!claim) return undefined;
  // The last function of a finished run may still be active. It is safe to publish what that function would publish.
  if (input.owner === 'ended') return isOnlyFinishLeft(input) ? undefined : hold('RunAtWork', claim.owner);
  // A run that is only waiting loses its lock to `Reconcile`, and stops at its next step if another epoch has been
  // published.
  return input.owner !== 'dead' && !claim.yielding ? hold('RunAtWork', claim.owner) : undefined;
};

const isOnlyFinishLeft = (input: PlanInput): boolean => !planByEpochs(input) && planFinish(input)?.kind === 'finish';

/**
 * Plans the action if this Region's parameter is unreadable, or if its parameter or journal is missing a published
 * epoch.
 */
const planByEpochs = (input: PlanInput): ReconcileAction | undefined => {
  const { here, published } = input.observation;
  const local = published.get(here);
  if (local?.outcome !== 'answered' && !isGarbled(local))
    return hold('Unreadable', `the parameter in ${here}: ${local?.detail ?? 'not read'}`);
  const copy = planCopy(input);
  // Another Region's new epoch is higher than anything in a lost journal, so copying it brings the journal up to date.
  if (copy?.kind === 'copy' && copy.parameter.primaryRegion !== here) return copy;
  const unjournaled = unjournaledEpoch(input.observation);
  return unjournaled ? planLostJournal(input, unjournaled) : copy;
};

const planLostJournal = (input: PlanInput, unjournaled: Epoch): ReconcileAction => {
  const { observation, assessed } = input;
  const detail = describeJournalBehind(unjournaled);
  // If all Regions agree on the primary, the journal's lost contents do not matter.
  if (isUndisputed(input) && areAllResponding(observation)) return { kind: 'adopt', recovered: detail };
  if (assessed.evidence.roles.here !== 'PRIMARY') return hold('JournalBehind', detail);
  // No override can publish the endpoint of a primary that does not accept writes. An operator must repair its cluster
  // first.
  if (assessed.situation.name === 'unserved' && !acceptsWrites(observation)) return holdForWrites(observation);
  return hold('JournalBehind', detail, { region: observation.here, override: ['JournalBehind'] });
};

/** Plans the action based on this Region's role in the Global Datastore. */
const planByRole = (input: PlanInput): ReconcileAction => {
  const { observation } = input;
  const { here } = observation;
  const group = observation.groups.get(here);
  // A Region that has left its Global Datastore may no longer be able to describe it, but its own cluster shows that it
  // left.
  if (isLocalStandalone(observation)) return notAMember(observation);
  if (group?.outcome !== 'answered') return hold('Unreadable', `the roles in ${here}: ${group?.detail ?? 'not read'}`);
  if (!findLocalMember(group.value, observation)) return notAMember(observation);

  const primary = onlyPrimary(group.value);
  if (primary === undefined) return hold('RolesUnclear', `${here} does not report exactly one PRIMARY`);
  if (primary === here) return planPrimary(input);
  const parameter = highestPublished(observation);
  if (!parameter || parameter.primaryRegion === primary) return { kind: 'settled', parameter };
  const detail = `${here} reports ${primary} as PRIMARY, but ${parameter.primaryRegion} is published`;
  return hold('PrimaryUnpublished', detail, { region: primary, override: [] });
};

const notAMember = ({ here, datastore }: Observation): ReconcileAction =>
  hold(
    'NotAMember',
    `${here} does not list ${datastore.replicationGroups[here] ?? 'its replication group'} in ` +
      `${datastore.globalReplicationGroupId}. It may have been separated, and is excluded from failover`,
  );
