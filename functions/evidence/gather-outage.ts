import { datastoreOf } from '../domain/datastore.ts';
import type { Observation } from '../domain/readings.ts';
import type { Settings } from '../middleware/settings.ts';
import { type EvidencePorts, observeDatastore } from './gather-readings.ts';

/** Reads everything that a decision to promote this Region weighs. */
export const observeOutage = (ports: EvidencePorts, { config, region }: Settings, name: string): Promise<Observation> =>
  observeDatastore(ports, {
    here: region,
    name,
    datastore: datastoreOf(config, name),
    hasWitness: config.witness !== undefined,
    purpose: 'outage',
  });
