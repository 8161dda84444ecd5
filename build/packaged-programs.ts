import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';

/** Replaces `cli/checkout.ts` in the npm package, where `sandbox/drill.ts` is the bundle `dist/sandbox/drill.mjs`. */
export const runInCheckout = async (program: string, args: readonly string[]): Promise<number> => {
  const file = path.join(import.meta.dirname, '..', program.replace(/\.ts$/, '.mjs'));
  const child = spawn(process.execPath, [file, ...args], { stdio: 'inherit' });
  // Both processes receive Ctrl-C. gdf ignores it and waits for the child process to exit.
  process.on('SIGINT', () => {});
  process.on('SIGTERM', () => child.kill('SIGTERM'));
  const [status] = await once(child, 'close');
  return Number(status ?? 1);
};
