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
  readonly listBusy: () => readonly W[];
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
 * make room. The only worker of a function in a VPC goes last, because its callers cannot wait for a slow cold start.
 */
export const createPool = <W extends PoolWorker>(start: (spec: FunctionSpec) => W, max: number): Pool<W> => {
  const workers = new Set<W>();
  /** Least recently used first. */
  const idleWorkers = new Set<W>();
  const waiters: Waiter<W>[] = [];
  const terminations = new Set<Promise<void>>();
  let isStopped = false;

  const terminate = (worker: W): void => {
    workers.delete(worker);
    idleWorkers.delete(worker);
    const termination = worker.kill().finally(() => terminations.delete(termination));
    terminations.add(termination);
  };
  const isExpendable = (worker: W): boolean =>
    !worker.spec.inVpc || [...workers].some((other) => other !== worker && other.spec === worker.spec);
  const evict = (): void => {
    const candidates = [...idleWorkers];
    const worker = candidates.find(isExpendable) ?? candidates[0];
    if (worker) terminate(worker);
  };
  const tryAcquire = (spec: FunctionSpec, force: boolean): W | undefined => {
    for (const worker of idleWorkers) if (worker.ended) terminate(worker);
    const warmWorker = [...idleWorkers].findLast((worker) => worker.spec === spec);
    if (warmWorker) idleWorkers.delete(warmWorker);
    if (warmWorker) return warmWorker;
    if (workers.size >= max) evict();
    if (workers.size >= max && !force) return undefined;
    const worker = start(spec);
    workers.add(worker);
    return worker;
  };
  const assignWaiters = (): void => {
    for (let [next] = waiters; next; [next] = waiters) {
      const worker = tryAcquire(next.spec, false);
      if (!worker) return;
      waiters.shift();
      next.resolve(worker);
    }
  };

  return {
    acquire: (spec, { nested }) =>
      new Promise((resolve, reject) => {
        if (isStopped) throw new Error('the sandbox has stopped');
        const worker = nested || waiters.length === 0 ? tryAcquire(spec, nested) : undefined;
        if (worker) resolve(worker);
        else waiters.push({ spec, resolve, reject });
      }),
    release: (worker, { reusable }) => {
      if (reusable && !worker.ended && workers.has(worker)) idleWorkers.add(worker);
      else terminate(worker);
      assignWaiters();
      while (workers.size > max && idleWorkers.size > 0) evict();
    },
    listBusy: () => [...workers].filter((worker) => !idleWorkers.has(worker)),
    kill: (matches) => {
      const matchingWorkers = [...workers].filter(matches);
      for (const worker of matchingWorkers) terminate(worker);
      assignWaiters();
      return matchingWorkers.length;
    },
    retire: (spec) => {
      for (const worker of idleWorkers) if (worker.spec === spec) terminate(worker);
      assignWaiters();
    },
    stop: async () => {
      isStopped = true;
      for (const { reject } of waiters.splice(0)) reject(new Error('the sandbox has stopped'));
      for (const worker of workers) terminate(worker);
      await Promise.all(terminations);
    },
  };
};
