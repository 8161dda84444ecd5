import type { Runtime } from '../middleware/runtime.ts';

interface Batch<T> {
  /**
   * The time at which the batch is sent. An overdue batch is left over from an earlier invocation, and its timer may
   * never fire.
   */
  readonly dueAt: number;
  readonly keys: Set<string>;
  readonly values: Promise<ReadonlyMap<string, T>>;
}

/** How long a batch waits for more keys. Datastores are read concurrently, but not at exactly the same instant. */
const gatherMs = 10;

/**
 * Batches reads within one scope (a Region or a hosted zone). Keys that are requested at almost the same time share a
 * call, up to `maxKeys` keys per call. If a call fails, every key in it fails. `undefined` means that the key does not
 * exist.
 */
export const inBatches = <T>(
  { clock }: Pick<Runtime, 'clock'>,
  maxKeys: number,
  readBatch: (scope: string, keys: readonly string[]) => Promise<ReadonlyMap<string, T>>,
): ((scope: string, key: string) => Promise<T | undefined>) => {
  const open = new Map<string, Batch<T>>();

  const begin = (scope: string): Batch<T> => {
    const keys = new Set<string>();
    const send = () => {
      if (open.get(scope)?.keys === keys) open.delete(scope);
      return readBatch(scope, [...keys]);
    };
    return { dueAt: clock.now().getTime() + gatherMs, keys, values: clock.sleep(gatherMs).then(send) };
  };

  return async (scope, key) => {
    const found = open.get(scope);
    const isOpen = found && clock.now().getTime() < found.dueAt && (found.keys.size < maxKeys || found.keys.has(key));
    const batch = isOpen ? found : begin(scope);
    open.set(scope, batch);
    batch.keys.add(key);
    return (await batch.values).get(key);
  };
};
