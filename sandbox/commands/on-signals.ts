import { setImmediate as nextTurn } from 'node:timers/promises';

const signals = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;

let shuttingDown = false;

/**
 * Whether the process is shutting down because of a signal. Ctrl-C also terminates child processes, and their failure
 * may be detected first. This waits for a full turn of the event loop so that any pending signal is handled.
 */
export const isShuttingDown = async (): Promise<boolean> => {
  await nextTurn();
  await nextTurn();
  return shuttingDown;
};

/**
 * Runs `cleanUp` on the first termination signal, then exits with the shell's status for that signal. Further signals
 * are ignored. The returned function removes the listeners.
 */
export const onSignals = (cleanUp: () => Promise<void>): (() => void) => {
  const shutDown = (status: number): void => {
    if (shuttingDown) return;
    shuttingDown = true;
    void cleanUp()
      .catch((error: unknown) => console.error(error))
      .finally(() => process.exit(status));
  };
  const listeners = Object.entries(signals).map(([signal, status]) => {
    const listener = (): void => shutDown(status);
    process.on(signal, listener);
    return () => process.off(signal, listener);
  });
  const stopWatching = onOrphaned(() => shutDown(signals.SIGTERM));
  return () => {
    stopWatching();
    for (const stop of listeners) stop();
  };
};

const PARENT_POLL_MS = 500;

/** npm does not forward SIGTERM, so under npm the process exits when its parent is gone. */
const onOrphaned = (callback: () => void): (() => void) => {
  if (process.env.npm_lifecycle_event === undefined) return () => {};
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid !== parent) callback();
  }, PARENT_POLL_MS);
  timer.unref();
  return () => clearInterval(timer);
};
