import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';

/** A shell command and all of its child processes. */
export interface ProcessGroup {
  /** Undefined if the shell could not be started. */
  readonly id: number | undefined;
  readonly signal: (signal: NodeJS.Signals) => void;
  /**
   * Resolves after the last line of output with a description of the exit, such as `status 1`. No processes remain at
   * that point.
   */
  readonly ended: Promise<string>;
  /** Sends SIGTERM, then SIGKILL to any process that does not exit in time. Resolves with `ended`. */
  readonly stop: () => Promise<string>;
}

/** ECS waits 30 s by default, which is too long to wait after Ctrl-C. */
const graceMs = 5_000;

/** A process that has left the group can keep the pipes open indefinitely. */
const outputDrainMs = 500;

/** Starts a command in its own process group, so that Ctrl-C only reaches the sandbox. */
export const startGroup = (
  command: string,
  { env, onLine }: { readonly env: NodeJS.ProcessEnv; readonly onLine: (line: string) => void },
): ProcessGroup => {
  const shell = spawn('/bin/sh', ['-c', command], { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const pipes = [shell.stdout, shell.stderr];
  for (const input of pipes) createInterface({ input }).on('line', onLine);
  const closed = new Promise((resolve) => shell.once('close', resolve));
  const exited = new Promise<string>((resolve) => {
    shell.once('exit', (status, name) => resolve(name ? `signal ${name}` : `status ${status}`));
    shell.once('error', ({ message }) => resolve(`the error ${message}`));
  });
  let hasExited = false;
  const signal = (name: NodeJS.Signals): void => {
    try {
      if (shell.pid !== undefined && !hasExited) process.kill(-shell.pid, name);
    } catch {
      // Every process in the group has already exited.
    }
  };
  let gracePeriod: Promise<unknown> | undefined;
  const ended = exited.then(async (exitReason) => {
    // The shell exits immediately on SIGTERM, while its children may still be shutting down.
    await gracePeriod;
    signal('SIGKILL');
    hasExited = true;
    await Promise.race([closed, wait(outputDrainMs, undefined, { ref: false })]);
    for (const pipe of pipes) pipe.destroy();
    return exitReason;
  });
  const stop = (): Promise<string> => {
    gracePeriod ??= Promise.race([closed, wait(graceMs, undefined, { ref: false })]).then(() => signal('SIGKILL'));
    signal('SIGTERM');
    signal('SIGCONT');
    return ended;
  };
  return { id: shell.pid, signal, ended, stop };
};
