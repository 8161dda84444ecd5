import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';

/** Writes type declarations for the package's exports to `folder`. Type checking is left to `npm run types`. */
export const writeDeclarations = async (folder: string): Promise<void> => {
  const tsc = path.join(import.meta.dirname, '../node_modules/typescript/bin/tsc');
  const args = [tsc, '-p', import.meta.dirname, '--outDir', folder, '--checkers', '1'];
  const [status] = await once(spawn(process.execPath, args, { stdio: 'inherit' }), 'close');
  if (status !== 0) throw new Error('tsc could not write the declarations, see above');

  // tsc emits a declaration for every imported module, even if no exported type refers to it.
  const used = new Set(['infra/index.d.ts', 'client/endpoint.d.ts'].map((name) => path.join(folder, name)));
  for (const file of used) for (const imported of listImports(file)) used.add(imported);
  for (const name of globSync('**/*.d.ts', { cwd: folder }))
    if (!used.has(path.join(folder, name))) rmSync(path.join(folder, name));
};

const listImports = (file: string): readonly string[] =>
  [...readFileSync(file, 'utf8').matchAll(/(?:from |import[ (])['"](\.[^'"]*)\.[jt]s['"]/g)].map(([, name]) =>
    path.resolve(path.dirname(file), `${name}.d.ts`),
  );
