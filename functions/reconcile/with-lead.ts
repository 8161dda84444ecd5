import { highestRecord } from '../domain/own-role.ts';
import { type Observation, valueIfAnswered } from '../domain/readings.ts';
import { asReported } from '../domain/targets.ts';
import { attemptOrUnknown } from '../evidence/observed.ts';
import { touchCaches } from '../evidence/touch-caches.ts';
import { confirmEndpoints } from './confirm-endpoints.ts';
import type { ReconcilePorts } from './turn.ts';

/**
 * If this Region leads its own clients elsewhere, this adds a write through the primary that is published. Nothing else
 * shows here whether the other clients are served. If all Regions lead their clients to one place, nothing is added.
 */
export const withLead = async (ports: ReconcilePorts, observation: Observation): Promise<Observation> => {
  const { here, name, datastore, published } = observation;
  const record = highestRecord(observation);
  const own = published.get(here);
  // If nothing is published here yet, this turn copies the record.
  const isNew = own?.outcome === 'answered' && own.value === undefined;
  const isLedThere = record?.primaryRegion === here || record?.primaryRegion === valueIfAnswered(own)?.primaryRegion;
  if (record === undefined || isNew || isLedThere || !datastore.network[here]?.reachesOthers) return observation;
  // The published endpoint will get our password, so the endpoint is confirmed first.
  const confirmed = await attemptOrUnknown(() => confirmEndpoints(ports, { datastore, record }));
  if (confirmed.outcome !== 'answered') return observation;
  const touched = valueIfAnswered(await touchCaches(ports, { here, name, datastore, record: asReported(record) }));
  return touched?.remote ? { ...observation, lead: touched.remote } : observation;
};
