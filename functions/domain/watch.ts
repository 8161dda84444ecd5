import type { Evidence } from '../contract/evidence.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import { highestRecord } from './own-role.ts';
import type { Observation } from './readings.ts';
import { availabilityFromObservation } from './service.ts';
import { type Situation, situationOf } from './situation.ts';
import { assess } from './weigh.ts';

/** What one turn of `Reconcile` found, assessed as for an automatic failover run. */
export interface Assessed {
  readonly evidence: Evidence;
  readonly situation: Situation;
}

/** Assesses readings outside a failover run. `memory` is what `Reconcile` remembers. Pure and total. */
export const assessObservation = (observation: Observation, memory: ReconcileMemory | undefined): Assessed => {
  const evidence = assess(
    { ...observation, memory },
    { trigger: 'automatic', override: [], changeSince: memory?.changingSince },
  );
  const seen = { evidence, published: highestRecord(observation)?.primaryRegion };
  return { evidence, situation: situationOf({ ...seen, service: availabilityFromObservation(observation, seen) }) };
};
