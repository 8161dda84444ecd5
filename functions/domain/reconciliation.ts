import type { Epoch } from '../contract/epoch.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { OwnerState } from './claims.ts';
import { journalBehindBy, unjournaledEpoch } from './journal-behind.ts';
import { highestRecord, noWrites, sameEpoch, takesWrites } from './own-role.ts';
import { isGarbled } from './published-record.ts';
import type { Readings } from './readings.ts';
import { copyStep } from './reconcile-copy.ts';
import { primaryStep } from './reconcile-primary.ts';
import { separatedStep } from './reconcile-separated.ts';
import { type HoldReason, hold, type Reconciliation, type Standing } from './reconciliation-step.ts';
import { standsAlone } from './standalone.ts';
import { highestReadEpoch } from './weigh.ts';
import { memberIn, onlyPrimary } from './weigh-roles.ts';

/**
 * The next step that brings the published endpoints in line with reality. Pure. The same readings always give the same
 * step, so repeating a step after a crash is harmless.
 *
 * Epochs only order publications. They never keep clients away from the cluster that takes writes.
 */
export const reconciliation = (standing: Standing): Reconciliation => {
  const { owner, intentOwner, readings } = standing;
  const next = stepOf({ ...standing, owner: ifOver(owner), intentOwner: ifOver(intentOwner) });
  // The last function of the ended run may still be active. Meanwhile only `finish` is allowed, because it publishes
  // what that function would publish.
  return owner === 'ended' && next.kind !== 'finish'
    ? hold('RunAtWork', readings.incident.claim?.owner ?? 'a run that ended')
    : next;
};

const ifOver = (state: OwnerState): OwnerState => (state === 'ended' ? 'dead' : state);

const stepOf = (standing: Standing): Reconciliation => {
  const next = byEpochs(standing);
  if (next.kind !== 'hold' || !overruled.includes(next.reason) || !isUndisputed(standing)) return next;
  // If all Regions agree on the primary, it does not matter what the lost journal contained. A new epoch brings the
  // journal up to date.
  const doAllAnswer = [...standing.readings.groups.values()].every(({ outcome }) => outcome === 'answered');
  if (next.reason === 'JournalBehind') return doAllAnswer ? { kind: 'adopt', recovered: next.detail } : next;
  return isOutdated(standing.readings) ? { kind: 'adopt' } : next;
};

/** Holds that are based only on epochs and memories. The current view of all Regions that answer overrules them. */
const overruled: readonly HoldReason[] = ['Unconfirmed', 'PrimaryUnpublished', 'JournalBehind'];

/**
 * Whether every member Region that answers sees this Region as the primary, no change is in progress, and every shard
 * takes writes. The Region with the highest epoch must be visible too (see `unseenSuccessor`). After a separation, the
 * views prove nothing: they show only the rest of the Global Datastore, and clients belong to the cluster that left it.
 */
const isUndisputed = ({ readings, watched: { evidence, situation } }: Standing): boolean =>
  evidence.roles.primary === readings.here &&
  !['separated', 'moving', 'contested'].includes(situation.name) &&
  takesWrites(readings);

/** Whether something was published, but not this Region under the highest epoch. */
const isOutdated = (readings: Readings): boolean => {
  const highest = highestReadEpoch(readings);
  return (
    highest !== undefined && (highest.region !== readings.here || !sameEpoch(highestRecord(readings)?.epoch, highest))
  );
};

const byEpochs = (standing: Standing): Reconciliation => {
  const { readings, owner } = standing;
  const { here, groups, incident } = readings;
  // A run that only waits is no obstacle. `Reconcile` takes over its claim if the claim is unchanged. If it then
  // publishes another epoch, the run stops at its next step.
  if (incident.claim && owner !== 'dead' && !incident.claim.yielding) return hold('RunAtWork', incident.claim.owner);

  const look = groups.get(here);
  const record = highestRecord(readings);
  const mine = readings.published.get(here);
  if (mine?.outcome !== 'answered' && !isGarbled(mine))
    return hold('Unreadable', `the parameter of ${here}: ${mine?.detail ?? 'not read'}`);
  const copy = record && copyStep(readings, record);
  // A new record of another Region has a higher epoch than anything the lost journal contained. It is copied all the
  // same, and then the journal is up to date again.
  const unjournaled =
    copy?.kind === 'copy' && copy.record.primaryRegion !== here ? undefined : unjournaledEpoch(readings);
  if (unjournaled) return journalBehind(standing, unjournaled);
  if (copy) return copy;
  const separated = separatedStep(standing, record);
  if (separated) return separated;
  // A Region that left its Global Datastore may not see that group any more. Its own cluster shows that it left.
  if (standsAlone(readings)) return hold('NotAMember', notAMember(readings));
  if (look?.outcome !== 'answered') return hold('Unreadable', `the roles in ${here}: ${look?.detail ?? 'not read'}`);
  const own = look.value;
  if (!memberIn(own, readings)) return hold('NotAMember', notAMember(readings));

  const primary = onlyPrimary(own);
  if (primary === undefined) return hold('RolesUnclear', `${here} does not see exactly one PRIMARY`);
  if (primary !== here) return asSecondary(readings, { primary, record });
  return primaryStep(standing, record);
};

/** A primary that takes no writes cannot be published by any override. Its cluster must be repaired first. */
const journalBehind = ({ readings, watched: { evidence, situation } }: Standing, epoch: Epoch): Reconciliation => {
  if (evidence.roles.here !== 'PRIMARY') return hold('JournalBehind', journalBehindBy(epoch));
  if (situation.name === 'unserved' && !takesWrites(readings)) return hold('TakesNoWrites', noWrites(readings));
  return hold('JournalBehind', journalBehindBy(epoch), { region: readings.here, override: ['JournalBehind'] });
};

const notAMember = ({ here, datastore }: Readings): string =>
  `${here} does not see ${datastore.replicationGroups[here] ?? 'its replication group'} in ` +
  `${datastore.globalReplicationGroupId}: it may have been separated, and takes no part in failover`;

const asSecondary = (
  { here }: Readings,
  { primary, record }: { primary: Region; record: PublishedEndpoint | undefined },
): Reconciliation => {
  if (!record || record.primaryRegion === primary) return { kind: 'settled', record };
  return hold('PrimaryUnpublished', `${here} sees ${primary} as PRIMARY, but ${record.primaryRegion} is published`, {
    region: primary,
    override: [],
  });
};
