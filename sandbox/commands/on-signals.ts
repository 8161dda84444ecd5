import { setImmediate as nextTurn } from 'node:timers/promises';

const signals = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;

let ending = false;

/**
 * Whether the process is shutting down because of a signal. Ctrl-C also terminates child processes, and their failure
 * may be detected first. This waits for a full turn of the event loop so that any pending signal is handled.
 */
export const isEnding = async (): Promise<boolean> => {
  await nextTurn();
  await nextTurn();
  return ending;
};

/**
 * Runs `cleanUp` on the first termination signal, then exits with the shell's status for that signal. Further signals
 * are ignored. The returned function removes the listeners.
 */
export const onSignals = (work: () => Promise<void>): (() => void) => {
  const end = (status: number): void => {
    if (ending) return;
    ending = true;
    void work()
      .catch((error: unknown) => console.error(error))
      .finally(() => process.exit(status));
  };
  const listeners = Object.entries(signals).map(([signal, status]) => {
    const listener = (): void => end(status);
    process.on(signal, listener);
    return () => process.off(signal, listener);
  });
  const stopWatching = onOrphaned(() => end(signals.SIGTERM));
  return () => {
    stopWatching();
    for (const stop of listeners) stop();
  };
};

const LOOK_MS = 500;

/** npm does not forward SIGTERM, so under npm the process exits when its parent is gone. */
const onOrphaned = (act: () => void): (() => void) => {
  if (process.env.npm_lifecycle_event === undefined) return () => {};
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid !== parent) act();
  }, LOOK_MS);
  timer.unref();
  return () => clearInterval(timer);
};
