import { type Advice, advice } from '../../contract/advice.ts';
import type { Outage } from '../../contract/journal.ts';
import type { AlertKey } from '../../contract/page.ts';
import { listOpenIncidents } from '../../paging/incidents.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { getClusterCondition } from '../advice/condition.ts';
import { getSlot } from '../situation/situation.ts';
import { isDeleted } from '../situation/slots.ts';
import type { ObservedCacheOutage } from './observed-outage.ts';
import { findLocalBackup } from './observed-outage.ts';

/*
 * Some outages can only end with an empty cache. Their pages say so, and the `DATA LOST` page then continues the
 * outage's incident. That incident has a dedup key of its own, so that it cannot hide the next outage.
 */

type OutageFacts = Pick<ObservedCacheOutage, 'name' | 'localRegion' | 'inUse' | 'availability' | 'situation'>;

/** Says why the cache will come back empty, and how to recover its keys. Empty if that is not expected. */
export const describeExpectedLoss = (facts: OutageFacts): readonly Advice[] => {
  const cause = findCause(facts);
  if (!cause) return [];
  const load = advice`If the cache comes back empty, add the keys from the last good backup: ${gdfCommand('load', facts.name)}`;
  const backup = findLocalBackup(facts);
  return typeof backup === 'string' || backup.value ? [cause, load] : [cause];
};

const findCause = ({ inUse, availability, situation }: OutageFacts): string | undefined => {
  // After a timeout, the cache may only be slow or unreachable.
  if (situation.run || getClusterCondition(availability) !== 'dead' || availability.timeout) return undefined;
  const slot = getSlot(situation, inUse);
  if (isDeleted(slot)) return `The keys in ${inUse.id} are gone, because the cluster was deleted.`;
  if (slot.state === 'creating')
    return slot.origin === undefined
      ? `The keys in ${inUse.id} are gone, because the cluster was replaced.`
      : undefined;
  return availability.hasNoReplicas
    ? `${inUse.id} has no replica, so a node that restarts or is replaced loses its keys.`
    : undefined;
};

/** The `DATA LOST` page says what resolves the incident from then on. */
export const continuationNotice =
  'A DATA LOST page will be added to this incident if the cache comes back empty, so you will not be alerted again.';

/**
 * Returns the dedup key for a page that expects the loss. Undefined if the outage has an incident whose page did not,
 * because the on-call engineer has acknowledged that one without knowing of the loss.
 */
export const getExpectedLossKey = (outage: Outage | undefined): AlertKey | undefined => {
  // An escalation's key has the same form, with a later time.
  const key = outage?.downSince === undefined ? undefined : (`ALARM/${outage.downSince}` as const);
  return listOpenIncidents(outage).every((open) => open === key) ? key : undefined;
};

/** Returns the open incident that a key loss at the end of this outage continues. */
export const findIncidentExpectingLoss = (outage: Outage): AlertKey | undefined =>
  listOpenIncidents(outage).find((key) => key === getExpectedLossKey(outage));
