import type { ChildProcess } from 'node:child_process';

/**
 * Prints a long-running program's standard error only if it exits before the test stops it. Healthy programs write
 * there too: the sandbox lists its limitations, and GLIDE reports the commands that it drops when it is closed.
 */
export const showErrorsOnCrash = (child: ChildProcess): void => {
  const chunks: Buffer[] = [];
  child.stderr?.on('data', (chunk: Buffer) => chunks.push(chunk));
  child.once('close', () => {
    if (!child.killed) process.stderr.write(Buffer.concat(chunks));
  });
};
