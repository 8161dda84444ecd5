import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';

/**
 * Runs a program in the foreground, forwards termination signals to it, and returns its exit status as a shell would.
 * Ctrl-C in a terminal signals both processes, so the program must tolerate receiving a signal twice.
 */
export const runChild = async (command: string, args: readonly string[]): Promise<number> => {
  const child = spawn(command, args, { stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal));
  await once(child, 'close');
  return child.signalCode ? 128 + constants.signals[child.signalCode] : (child.exitCode ?? 1);
};
