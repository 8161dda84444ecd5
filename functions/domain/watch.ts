import type { Evidence } from '../contract/evidence.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import { highestRecord } from './own-role.ts';
import type { Readings } from './readings.ts';
import { serviceOf } from './service.ts';
import { type Situation, situationOf } from './situation.ts';
import { weigh } from './weigh.ts';

/** What one turn of `Reconcile` found, assessed as for an automatic failover run. */
export interface Watched {
  readonly evidence: Evidence;
  readonly situation: Situation;
}

/** Assesses readings outside a failover run. `memory` is what `Reconcile` remembers. Pure and total. */
export const watch = (readings: Readings, memory: ReconcileMemory | undefined): Watched => {
  const evidence = weigh(
    { ...readings, memory },
    { trigger: 'automatic', override: [], changeSince: memory?.changingSince },
  );
  const seen = { evidence, published: highestRecord(readings)?.primaryRegion };
  return { evidence, situation: situationOf({ ...seen, service: serviceOf(readings, seen) }) };
};
