import type { Epoch } from '../contract/epoch.ts';
import type { RoleMemory } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { OwnerState } from '../state/claim.ts';
import { sameEpoch } from '../state/epoch.ts';
import { highestReadEpoch, journalBehindBy, unjournaledEpoch } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { noWrites, takesWrites } from '../state/own-region.ts';
import { highestRecord, isGarbled } from '../state/published-record.ts';
import { memberIn, onlyPrimary, standsAlone } from '../state/roles.ts';
import type { HoldReason, PlanInput, ReconcileAction } from './action.ts';
import { hold } from './action.ts';
import { planCopy } from './plan-copy.ts';
import { planPrimary } from './plan-primary.ts';
import { planSeparated } from './plan-separated.ts';

/**
 * The next step that brings the published endpoints in line with reality. Pure. The same readings always give the same
 * step, so repeating a step after a crash is harmless.
 *
 * Epochs only order publications. They never keep clients away from the cluster that takes writes.
 */
export const planReconcile = (standing: PlanInput): ReconcileAction => {
  const { owner, intentOwner, observation } = standing;
  const next = stepOf({ ...standing, owner: ifOver(owner), intentOwner: ifOver(intentOwner) });
  // The last function of the ended run may still be active. Meanwhile only `finish` is allowed, because it publishes
  // what that function would publish.
  return owner === 'ended' && next.kind !== 'finish'
    ? hold('RunAtWork', observation.incident.claim?.owner ?? 'a run that ended')
    : next;
};

const ifOver = (state: OwnerState): OwnerState => (state === 'ended' ? 'dead' : state);

const stepOf = (standing: PlanInput): ReconcileAction => {
  const next = byEpochs(standing);
  if (next.kind !== 'hold' || !overruled.includes(next.reason) || !isUndisputed(standing)) return next;
  // If all Regions agree on the primary, it does not matter what the lost journal contained. A new epoch brings the
  // journal up to date.
  const doAllAnswer = [...standing.observation.groups.values()].every(({ outcome }) => outcome === 'answered');
  if (next.reason === 'JournalBehind') return doAllAnswer ? { kind: 'adopt', recovered: next.detail } : next;
  return isOutdated(standing.observation) ? { kind: 'adopt' } : next;
};

/** Holds that are based only on epochs and memories. The current view of all Regions that answer overrules them. */
const overruled: readonly HoldReason[] = ['Unconfirmed', 'PrimaryUnpublished', 'JournalBehind'];

/**
 * Whether every member Region that answers sees this Region as the primary, no change is in progress, and every shard
 * takes writes. The Region with the highest epoch must be visible too (see `unseenSuccessor`). After a separation, the
 * views prove nothing: they show only the rest of the Global Datastore, and clients belong to the cluster that left it.
 */
const isUndisputed = ({ observation, assessed: { evidence, situation } }: PlanInput): boolean =>
  evidence.roles.primary === observation.here &&
  !['separated', 'moving', 'contested'].includes(situation.name) &&
  takesWrites(observation);

/** Whether something was published, but not this Region under the highest epoch. */
const isOutdated = (observation: Observation): boolean => {
  const highest = highestReadEpoch(observation);
  return (
    highest !== undefined &&
    (highest.region !== observation.here || !sameEpoch(highestRecord(observation)?.epoch, highest))
  );
};

const byEpochs = (standing: PlanInput): ReconcileAction => {
  const { observation, owner } = standing;
  const { here, groups, incident } = observation;
  // A run that only waits is no obstacle. `Reconcile` takes over its claim if the claim is unchanged. If it then
  // publishes another epoch, the run stops at its next step.
  if (incident.claim && owner !== 'dead' && !incident.claim.yielding) return hold('RunAtWork', incident.claim.owner);

  const look = groups.get(here);
  const record = highestRecord(observation);
  const mine = observation.published.get(here);
  if (mine?.outcome !== 'answered' && !isGarbled(mine))
    return hold('Unreadable', `the parameter of ${here}: ${mine?.detail ?? 'not read'}`);
  const copy = record && planCopy(observation, record);
  // A new record of another Region has a higher epoch than anything the lost journal contained. It is copied all the
  // same, and then the journal is up to date again.
  const unjournaled =
    copy?.kind === 'copy' && copy.record.primaryRegion !== here ? undefined : unjournaledEpoch(observation);
  if (unjournaled) return journalBehind(standing, unjournaled);
  if (copy) return copy;
  const separated = planSeparated(standing, record);
  if (separated) return separated;
  // A Region that left its Global Datastore may not see that group any more. Its own cluster shows that it left.
  if (standsAlone(observation)) return hold('NotAMember', notAMember(observation));
  if (look?.outcome !== 'answered') return hold('Unreadable', `the roles in ${here}: ${look?.detail ?? 'not read'}`);
  const own = look.value;
  if (!memberIn(own, observation)) return hold('NotAMember', notAMember(observation));

  const primary = onlyPrimary(own);
  if (primary === undefined) return hold('RolesUnclear', `${here} does not see exactly one PRIMARY`);
  if (primary !== here) return asSecondary(observation, { primary, record });
  return planPrimary(standing, record);
};

/** A primary that takes no writes cannot be published by any override. Its cluster must be repaired first. */
const journalBehind = (
  { observation, assessed: { evidence, situation } }: PlanInput,
  epoch: Epoch,
): ReconcileAction => {
  if (evidence.roles.here !== 'PRIMARY') return hold('JournalBehind', journalBehindBy(epoch));
  if (situation.name === 'unserved' && !takesWrites(observation)) return hold('TakesNoWrites', noWrites(observation));
  return hold('JournalBehind', journalBehindBy(epoch), { region: observation.here, override: ['JournalBehind'] });
};

const notAMember = ({ here, datastore }: Observation): string =>
  `${here} does not see ${datastore.replicationGroups[here] ?? 'its replication group'} in ` +
  `${datastore.globalReplicationGroupId}: it may have been separated, and takes no part in failover`;

const asSecondary = (
  { here }: Observation,
  { primary, record }: { primary: Region; record: PublishedEndpoint | undefined },
): ReconcileAction => {
  if (!record || record.primaryRegion === primary) return { kind: 'settled', record };
  return hold('PrimaryUnpublished', `${here} sees ${primary} as PRIMARY, but ${record.primaryRegion} is published`, {
    region: primary,
    override: [],
  });
};

/**
 * What to remember of this Region's role: whether it has seen itself as SECONDARY, and the highest epoch that could be
 * read then.
 */
export const rememberRole = (before: RoleMemory | undefined, observation: Observation): RoleMemory => {
  const view = valueIfAnswered(observation.groups.get(observation.here));
  const isSecondary =
    view?.members.some(({ region, role }) => region === observation.here && role === 'SECONDARY') ?? false;
  if (isSecondary) {
    const highest = highestReadEpoch(observation);
    return { sawItselfSecondary: true, ...(highest && { secondaryAtEpoch: highest }) };
  }
  return {
    sawItselfSecondary: before?.sawItselfSecondary ?? false,
    ...(before?.secondaryAtEpoch && { secondaryAtEpoch: before.secondaryAtEpoch }),
  };
};
