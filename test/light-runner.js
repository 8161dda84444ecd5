/** Adds two things that Jest's own runner has and jest-light-runner lacks: the module `@jest/globals`, and a timeout. */
import { flushCompileCache, registerHooks } from 'node:module';
import { clearTimeout, setInterval, setTimeout } from 'node:timers';
import { addEventHandler } from 'jest-circus';

const names = 'afterAll, afterEach, beforeAll, beforeEach, describe, expect, jest, test';
const url = `data:text/javascript,export const { ${names} } = globalThis;`;

registerHooks({
  resolve: (specifier, context, next) =>
    specifier === '@jest/globals' ? { url, shortCircuit: true } : next(specifier, context),
});

/** Generous, because a slow test on a shared machine is not a failure. A test can ask for more. */
const minTimeoutMs = 300_000;

const withTimeout = (run, timeoutMs) => () => {
  const { promise, reject } = Promise.withResolvers();
  const timer = setTimeout(() => reject(new Error(`no result after ${timeoutMs / 1000} s`)), timeoutMs);
  return Promise.race([Promise.try(run), promise]).finally(() => clearTimeout(timer));
};

addEventHandler(({ name }, { currentDescribeBlock: { children, hooks } }) => {
  const added = { add_test: children, add_hook: hooks }[name]?.at(-1);
  if (added?.fn) added.fn = withTimeout(added.fn, Math.max(minTimeoutMs, added.timeout ?? 0));
});

// Node writes its compile cache only when a process exits, and the workers live until the end of the run. Without this,
// each worker would strip the types from the same files, and compile them, again.
setInterval(flushCompileCache, 1000).unref();
