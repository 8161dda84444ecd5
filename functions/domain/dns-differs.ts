import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { isConfirmed } from './own-role.ts';
import { hostsOf } from './published-record.ts';
import { type Observation, valueIfAnswered } from './readings.ts';

/**
 * Whether the DNS record, as it resolves in this network, differs from the published record. Only the Region with the
 * highest epoch maintains the DNS record, and only while that Region is confirmed as the primary. If the resolver does
 * not answer, no difference is assumed.
 */
export const dnsDiffers = (observation: Observation, record: PublishedEndpoint | undefined): boolean => {
  const { dns } = observation.datastore;
  if (dns === 'none' || record?.primaryRegion !== observation.here || !isConfirmed(observation, record)) return false;
  const found = valueIfAnswered(observation.touch)?.names?.find(({ name }) => name === dns.record);
  if (!found || found.outcome === 'unknown' || observation.recordEpoch.outcome !== 'answered') return false;
  const epoch = observation.recordEpoch.value;
  const sameEpoch = epoch?.counter === record.epoch.counter && epoch.region === record.epoch.region;
  return !sameEpoch || !hostsOf(record).includes((found.cname ?? '').replace(/\.$/, ''));
};
