import path from 'node:path';
import { runChild } from '../cli/commands/run-child.ts';

/** Replaces `cli/commands/checkout.ts` in the npm package, where `sandbox/drill.ts` is `dist/sandbox/drill.mjs`. */
export const runInCheckout = async (program: string, args: readonly string[]): Promise<number> => {
  const file = path.join(import.meta.dirname, '..', program.replace(/\.ts$/, '.mjs'));
  return await runChild(process.execPath, [file, ...args]);
};
