import type { Runtime } from '../middleware/runtime.ts';

interface Batch<T> {
  readonly openedAt: number;
  readonly keys: Set<string>;
  readonly values: Promise<ReadonlyMap<string, T>>;
}

/** How long a batch waits for more keys. Datastores are read concurrently, but not at exactly the same instant. */
const batchWindowMs = 10;

/**
 * An older batch is left over from an earlier invocation, and its timer may never fire. A younger one can be overdue
 * too, because no timer fires while a cold function creates its SDK clients.
 */
const maxBatchAgeMs = 1000;

/**
 * Batches reads within one scope (a Region or a hosted zone). Keys that are requested at almost the same time share a
 * call, up to `maxKeys` keys per call. If a call fails, every key in it fails. `undefined` means that the key does not
 * exist.
 */
export const createBatchedReader = <T>(
  { clock }: Pick<Runtime, 'clock'>,
  maxKeys: number,
  readBatch: (scope: string, keys: readonly string[]) => Promise<ReadonlyMap<string, T>>,
): ((scope: string, key: string) => Promise<T | undefined>) => {
  const openBatches = new Map<string, Batch<T>>();

  const startBatch = (scope: string): Batch<T> => {
    const keys = new Set<string>();
    const send = () => {
      if (openBatches.get(scope)?.keys === keys) openBatches.delete(scope);
      return readBatch(scope, [...keys]);
    };
    return { openedAt: clock.now().getTime(), keys, values: clock.sleep(batchWindowMs).then(send) };
  };

  return async (scope, key) => {
    const currentBatch = openBatches.get(scope);
    const isOpen =
      currentBatch &&
      clock.now().getTime() - currentBatch.openedAt < maxBatchAgeMs &&
      (currentBatch.keys.size < maxKeys || currentBatch.keys.has(key));
    const batch = isOpen ? currentBatch : startBatch(scope);
    openBatches.set(scope, batch);
    batch.keys.add(key);
    return (await batch.values).get(key);
  };
};
