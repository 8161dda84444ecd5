import type { Epoch } from '../contract/epoch.ts';
import type { Region } from '../contract/region.ts';
import {
  describeJournalBehind,
  describeLostEpoch,
  findEpochMissingFromJournal,
  findLostEpoch,
} from '../state/journal-behind.ts';
import { acceptsWrites } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import {
  getHighestEpochParameter,
  isInvalidParameter,
  listUnreadableParameterRegions,
} from '../state/published-parameter.ts';
import { areAllResponding, findLocalMember, getSinglePrimary, isLocalStandalone } from '../state/roles.ts';
import { hold, holdForWriteFailure, type PlanInput, type ReconcileAction } from './action.ts';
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
  const runHold = holdForRun(input);
  if (runHold) return runHold;
  const plannedAction = planByEpochs(input) ?? planFinish(input) ?? planSeparated(input) ?? planByRole(input);
  return planEdits(input, plannedAction) ?? plannedAction;
};

/** `Reconcile` does not change anything while a run might. */
const holdForRun = (input: PlanInput): ReconcileAction | undefined => {
  const { claim: lock } = input.observation.incident;
  if (!lock) return undefined;
  // The last function of a finished run may still be active. It is safe to publish what that function would publish.
  if (input.owner === 'ended') return needsOnlyPublication(input) ? undefined : hold('RunAtWork', lock.owner);
  // A run that is only waiting loses its lock to `Reconcile`, and stops at its next step if another epoch has been
  // published.
  return input.owner !== 'dead' && !lock.yielding ? hold('RunAtWork', lock.owner) : undefined;
};

const needsOnlyPublication = (input: PlanInput): boolean =>
  !planByEpochs(input) && planFinish(input)?.kind === 'finish';

/**
 * Plans the action if this Region's parameter is unreadable, or if its parameter or journal is missing a published
 * epoch.
 */
const planByEpochs = (input: PlanInput): ReconcileAction | undefined => {
  const { localRegion, published } = input.observation;
  const local = published.get(localRegion);
  if (local?.outcome !== 'answered' && !isInvalidParameter(local))
    return hold('Unreadable', `the parameter in ${localRegion}: ${local?.detail ?? 'not read'}`);
  const copyAction = planCopy(input);
  // Another Region's new epoch is higher than anything in a lost journal, so copying it brings the journal up to date.
  if (copyAction?.kind === 'copy' && copyAction.parameter.primaryRegion !== localRegion) return copyAction;
  const missingEpoch = findEpochMissingFromJournal(input.observation);
  return missingEpoch ? planLostJournal(input, missingEpoch) : copyAction;
};

const planLostJournal = (input: PlanInput, missingEpoch: Epoch): ReconcileAction => {
  const { observation, assessment } = input;
  const detail = describeJournalBehind(missingEpoch);
  // If all Regions agree on the primary, the journal's lost contents do not matter.
  if (isUndisputed(input) && areAllResponding(observation)) return { kind: 'adopt', recovered: detail };
  if (assessment.evidence.roles.here !== 'PRIMARY') return hold('JournalBehind', detail);
  // No override can publish the endpoint of a primary that does not accept writes. An operator must repair its cluster
  // first.
  if (assessment.health.name === 'unserved' && !acceptsWrites(observation)) return holdForWriteFailure(observation);
  return hold('JournalBehind', detail, { region: observation.localRegion, override: ['JournalBehind'] });
};

/** Plans the action based on this Region's role in the Global Datastore. */
const planByRole = (input: PlanInput): ReconcileAction => {
  const { observation } = input;
  const { localRegion } = observation;
  const group = observation.groups.get(localRegion);
  // A Region that has left its Global Datastore may no longer be able to describe it, but its own cluster shows that it
  // left.
  if (isLocalStandalone(observation)) return holdForNonMember(observation);
  if (group?.outcome !== 'answered')
    return hold('Unreadable', `the roles in ${localRegion}: ${group?.detail ?? 'not read'}`);
  if (!findLocalMember(group.value, observation)) return holdForNonMember(observation);

  const primary = getSinglePrimary(group.value);
  if (primary === undefined) return hold('RolesUnclear', `${localRegion} does not report exactly one PRIMARY`);
  if (primary === localRegion) return planPrimary(input);
  const parameter = getHighestEpochParameter(observation);
  if (!parameter || parameter.primaryRegion === primary) {
    const lostEpoch = findLostEpoch(observation, parameter);
    return lostEpoch && listUnreadableParameterRegions(observation).length === 0
      ? holdForLostEpoch(lostEpoch, primary)
      : { kind: 'settled', parameter };
  }
  const detail = `${localRegion} reports ${primary} as PRIMARY, but ${parameter.primaryRegion} is published`;
  return hold('PrimaryUnpublished', detail, { region: primary, override: [] });
};

/** The primary has never seen that epoch. Only the override makes it take a new one from the clock. */
const holdForLostEpoch = (epoch: Epoch, primary: Region): ReconcileAction => ({
  ...hold('RolesUnclear', describeLostEpoch(epoch), { region: primary, override: ['RolesUnclear'] }),
  action: `Publish ${primary} again, so that the clients that remember ${epoch.region} return to it.`,
});

const holdForNonMember = ({ localRegion, datastore }: Observation): ReconcileAction =>
  hold(
    'NotAMember',
    `${localRegion} does not list ${datastore.replicationGroups[localRegion] ?? 'its replication group'} in ` +
      `${datastore.globalReplicationGroupId}. It may have been separated, and is excluded from failover`,
  );
