import type { Runtime } from '../middleware/runtime.ts';

interface Batch<T> {
  /** When the batch is sent. An overdue batch was left by an earlier invocation, and its timer may never fire. */
  readonly dueAt: number;
  readonly keys: Set<string>;
  readonly values: Promise<ReadonlyMap<string, T>>;
}

/** How long a batch waits for more keys. Datastores are read at the same time, but not exactly in step. */
const gatherMs = 10;

/**
 * Reads many keys of one scope (a Region or a zone) with few calls. Keys that are requested at almost the same time
 * share a call, at most `maxKeys` keys per call. If a call fails, it fails for each of its keys. `undefined`: the key
 * does not exist.
 */
export const inBatches = <T>(
  { clock }: Pick<Runtime, 'clock'>,
  maxKeys: number,
  readSome: (scope: string, keys: readonly string[]) => Promise<ReadonlyMap<string, T>>,
): ((scope: string, key: string) => Promise<T | undefined>) => {
  const open = new Map<string, Batch<T>>();

  const begin = (scope: string): Batch<T> => {
    const keys = new Set<string>();
    const send = () => {
      if (open.get(scope)?.keys === keys) open.delete(scope);
      return readSome(scope, [...keys]);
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
