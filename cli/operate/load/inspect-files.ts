import type { SlotRange } from '../../../functions/redis/hash-tags.ts';
import { createQueueDetector, type FindQueue } from './queues.ts';
import type { RdbKey } from './rdb/parser.ts';
import { createSlotGapFinder } from './slot-gap.ts';

/** What only all of a backup's keys together can show. */
export interface Inspection {
  /** Undefined if there is no queue. */
  readonly findQueue: FindQueue | undefined;
  readonly slotGap: SlotRange | undefined;
}

/** A plan looks only into small values: a module's, and a job's. */
export const maxInspectedBytes = 2 ** 20;

/** Call `inspect` for every key, and then `finish`. */
export const createFileInspector = (): {
  readonly inspect: (key: RdbKey) => void;
  readonly finish: () => Inspection;
} => {
  const [detector, slots] = [createQueueDetector(), createSlotGapFinder()];
  return {
    inspect: (key) => {
      detector.inspect(key);
      slots.inspect(key.name);
    },
    finish: () => ({ findQueue: detector.finish(), slotGap: slots.finish() }),
  };
};
