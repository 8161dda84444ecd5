/**
 * Sets up a worker of the `unit` project. When the gate is active, the worker loads the instrumented decision modules.
 */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { codeVariable, countsSoFar } from './counts.ts';

const codeFile = process.env[codeVariable];
if (codeFile !== undefined) {
  const code: Readonly<Record<string, string>> = JSON.parse(readFileSync(codeFile, 'utf8'));
  registerHooks({
    load: (url, context, next) => {
      const source = url.startsWith('file:') ? code[fileURLToPath(url)] : undefined;
      return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true };
    },
  });
  // jest-light-runner adds this global to the result of each test file.
  Object.defineProperty(globalThis, '__coverage__', { get: countsSoFar });
}
