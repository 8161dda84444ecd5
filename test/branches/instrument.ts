import { readFileSync } from 'node:fs';
import { createRequire, stripTypeScriptTypes } from 'node:module';
import { counters } from './counts.ts';

interface Position {
  readonly start: { readonly line?: number };
}

/** The part of istanbul-lib-instrument that is used here. The package has no types. */
interface Instrumenter {
  readonly instrumentSync: (source: string, file: string) => string;
  readonly lastFileCoverage: () => {
    readonly branchMap: Readonly<Record<string, { type: string; loc: Position; locations: readonly Position[] }>>;
  };
}

const instrumenter: Instrumenter = createRequire(import.meta.url)('istanbul-lib-instrument').createInstrumenter({
  esModules: true,
  coverageVariable: counters,
  // The stack trace of a failed test must show the original line numbers.
  compact: false,
  generatorOpts: { retainLines: true },
});

/**
 * Returns a file's code with a counter in each branch, and the branches in counter order. `npm run coverage` uses the
 * same library, so both find the same branches. V8's built-in counters miss an `if` that is always true and a default
 * value that is never used.
 */
export const instrument = (file: string) => {
  const code = instrumenter.instrumentSync(stripTypeScriptTypes(readFileSync(file, 'utf8')), file);
  const branches = Object.values(instrumenter.lastFileCoverage().branchMap).flatMap(({ type, loc, locations }) =>
    // An implicit `else` has no line number.
    locations.map(({ start }, index) => ({ line: start.line ?? loc.start.line, name: `${type}, way ${index + 1}` })),
  );
  return { code, branches };
};
