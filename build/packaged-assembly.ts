import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryAssembly } from '../infra/synthesise.ts';
import type { DemoAssembly } from './demo-assembly.ts';

/**
 * Replaces `sandbox/world/assembly.ts` in the npm package. Extracts the assembly that was synthesised at build time
 * into a temporary folder.
 */
export const freshAssembly = async (): Promise<{ directory: string; synthesised: boolean }> => {
  const dist = path.join(import.meta.dirname, '..');
  const assembly: DemoAssembly = JSON.parse(readFileSync(path.join(dist, 'demo-assembly.json'), 'utf8'));

  const directory = temporaryAssembly();
  for (const [name, text] of Object.entries(assembly)) {
    const file = path.join(directory, name);
    if (name.startsWith('asset.')) cpSync(path.join(dist, 'functions'), path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  return { directory, synthesised: false };
};
