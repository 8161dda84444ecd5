import { isPromotion } from '../contract/journal.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { isSameEpoch } from '../shared/epoch.ts';
import { getAnnouncement } from '../state/local-region.ts';
import { isHostOf } from '../state/published-parameter.ts';
import type { PlannedPass } from './pass.ts';

/**
 * Whether this Region has promoted itself, and the pass saw both the DNS record and the key point to the current
 * primary. Those are the steps that a degraded failover leaves undone.
 */
export const isPromotionComplete = ({ action, assessment, observation }: PlannedPass): boolean => {
  const { datastore, incident, touchResult } = observation;
  const { dns, announcePrimary } = datastore;
  if (!incident.intent || !isPromotion(incident.intent)) return false;
  if (action.kind !== 'settled' || !action.parameter) return false;
  const { parameter } = action;
  const lookups = valueOrUndefined(touchResult)?.names ?? [];
  return (
    assessment.health.availability.state === 'served' &&
    (dns === 'none' || lookups.some(({ name, cname }) => name === dns.record && isHostOf(parameter, cname))) &&
    (!announcePrimary || isSameEpoch(getAnnouncement(touchResult)?.epoch, parameter.epoch))
  );
};
