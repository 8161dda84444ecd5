import { type ChildProcess, fork } from 'node:child_process';

/** V8's settings for a process that performs many runs. They save about a twentieth of its time. */
export const execArgv: string[] = [
  // The young generation holds the history of one run, so that a finished run is cheap to collect.
  '--min-semi-space-size=128',
  '--max-semi-space-size=128',
  '--no-allocation-site-pretenuring',
  '--initial-old-space-size=1024',
  '--no-memory-reducer',
  // The other cores have workers of their own.
  '--no-parallel-scavenge',
  // Thousands of functions run often, but few run often enough to be worth optimising.
  '--invocation-count-for-maglev=1500',
  '--invocation-count-for-turbofan=30000',
  '--no-flush-bytecode',
];

/**
 * Starts a worker process for each share of the work, `jobs` at a time, and sends it the share as a message. `onResult`
 * gets the messages that the workers send back. If a worker fails, the others are ended and the promise rejects.
 */
export const inProcesses = async <Result>(
  worker: URL,
  shares: Iterable<object>,
  { jobs, onResult }: { jobs: number; onResult: (result: Result) => void },
): Promise<void> => {
  const left = shares[Symbol.iterator]();
  const children = new Set<ChildProcess>();
  const work = (share: object): Promise<void> =>
    new Promise((resolve, reject) => {
      const child = fork(worker, { execArgv });
      children.add(child);
      child.on('message', (result: Result) => onResult(result));
      child.once('error', reject);
      child.once('exit', (status) =>
        status === 0 ? resolve() : reject(new Error(`a worker ended with status ${status}`)),
      );
      child.send(share);
    });
  const workOff = async (): Promise<void> => {
    for (let share = left.next(); !share.done; share = left.next()) await work(share.value);
  };
  try {
    await Promise.all(Array.from({ length: jobs }, workOff));
  } finally {
    for (const child of children) child.kill();
  }
};
