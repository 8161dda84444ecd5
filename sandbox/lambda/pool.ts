import type { FunctionSpec } from './ports.ts';

/** The worker members that the pool needs. */
interface PoolWorker {
  readonly spec: FunctionSpec;
  readonly ended: boolean;
  readonly kill: () => Promise<void>;
}

export interface Pool<W extends PoolWorker> {
  /**
   * Returns an idle worker for this function, or a new one. If all workers are busy, calls wait in FIFO order. A
   * `nested` call does not wait, because its caller occupies a worker until the call ends.
   */
  readonly acquire: (spec: FunctionSpec, options: { readonly nested: boolean }) => Promise<W>;
  /** Returns a worker to the pool. A worker that has exited or is not `reusable` is removed. */
  readonly release: (worker: W, options: { readonly reusable: boolean }) => void;
  /** Kills the matching workers, including busy ones, and returns their count. */
  readonly kill: (matches: (worker: W) => boolean) => number;
  /** Stops the idle workers of a replaced function. Busy workers finish their invocation. */
  readonly retire: (spec: FunctionSpec) => void;
  readonly stop: () => Promise<void>;
}

interface Waiter<W> {
  readonly spec: FunctionSpec;
  readonly resolve: (worker: W) => void;
  readonly reject: (reason: Error) => void;
}

/**
 * Keeps at most `max` busy and idle workers, not counting nested ones. Evicts the least recently used idle worker to
 * make room.
 */
export const createPool = <W extends PoolWorker>(start: (spec: FunctionSpec) => W, max: number): Pool<W> => {
  const workers = new Set<W>();
  /** Least recently used first. */
  const idle = new Set<W>();
  const waiters: Waiter<W>[] = [];
  const ending = new Set<Promise<void>>();
  let stopped = false;

  const end = (worker: W): void => {
    workers.delete(worker);
    idle.delete(worker);
    const gone = worker.kill().finally(() => ending.delete(gone));
    ending.add(gone);
  };
  const place = (spec: FunctionSpec, force: boolean): W | undefined => {
    for (const worker of idle) if (worker.ended) end(worker);
    const warm = [...idle].findLast((worker) => worker.spec === spec);
    if (warm) idle.delete(warm);
    if (warm) return warm;
    const [oldest] = idle;
    if (workers.size >= max && oldest) end(oldest);
    if (workers.size >= max && !force) return undefined;
    const worker = start(spec);
    workers.add(worker);
    return worker;
  };
  const serve = (): void => {
    for (let [next] = waiters; next; [next] = waiters) {
      const worker = place(next.spec, false);
      if (!worker) return;
      waiters.shift();
      next.resolve(worker);
    }
  };

  return {
    acquire: (spec, { nested }) =>
      new Promise((resolve, reject) => {
        if (stopped) throw new Error('the sandbox has stopped');
        const worker = nested || waiters.length === 0 ? place(spec, nested) : undefined;
        if (worker) resolve(worker);
        else waiters.push({ spec, resolve, reject });
      }),
    release: (worker, { reusable }) => {
      if (reusable && !worker.ended && workers.has(worker)) idle.add(worker);
      else end(worker);
      serve();
      for (const oldest of idle) if (workers.size > max) end(oldest);
    },
    kill: (matches) => {
      const doomed = [...workers].filter(matches);
      for (const worker of doomed) end(worker);
      serve();
      return doomed.length;
    },
    retire: (spec) => {
      for (const worker of idle) if (worker.spec === spec) end(worker);
      serve();
    },
    stop: async () => {
      stopped = true;
      for (const { reject } of waiters.splice(0)) reject(new Error('the sandbox has stopped'));
      for (const worker of workers) end(worker);
      await Promise.all(ending);
    },
  };
};
