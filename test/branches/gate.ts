import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Counts, codeVariable } from './counts.ts';
import { instrument } from './instrument.ts';

/** The parts of Jest's configuration and results that are used here. */
interface Run {
  readonly rootDir: string;
  readonly collectCoverage: boolean;
  readonly collectCoverageFrom: readonly string[];
  readonly testNamePattern?: string;
  readonly testPathPatterns: { readonly patterns: readonly string[] };
}

interface Result {
  readonly testFilePath: string;
  readonly numFailingTests: number;
  readonly coverage?: Counts;
}

/**
 * A Jest reporter that fails the run if the unit tests in `test/functions` miss a branch of a pure decision. It gives
 * the same result as `npm run coverage` without running those tests again. Partial runs are not checked.
 *
 * A worker's counts include the files that it ran earlier, so `slowest-first.js` runs these tests before all other unit
 * tests.
 */
export default class CoverageGate {
  readonly #run: Run;
  /** The branches that no test has covered yet, keyed by file and counter index. */
  readonly #open = new Map<string, Map<number, string>>();
  /** The test files that have not passed yet. */
  readonly #awaited = new Set<string>();
  #total = 0;
  #error: Error | undefined;

  constructor(run: Run) {
    this.#run = run;
  }

  onRunStart(): void {
    const { rootDir, collectCoverage, collectCoverageFrom, testNamePattern, testPathPatterns } = this.#run;
    // With `--coverage`, Jest measures and enforces coverage itself.
    if (collectCoverage || testNamePattern || testPathPatterns.patterns.length > 0) return;
    for (const file of filesOf(rootDir, countedTests)) this.#awaited.add(file);
    const code: Record<string, string> = {};
    for (const file of filesOf(rootDir, collectCoverageFrom)) {
      const instrumented = instrument(file);
      const places = instrumented.branches.map(({ line, name }) => `${path.relative(rootDir, file)}:${line} (${name})`);
      code[file] = instrumented.code;
      this.#open.set(file, new Map(places.entries()));
      this.#total += places.length;
    }
    const codeFile = path.join(rootDir, '.sandbox/instrumented-decisions.json');
    mkdirSync(path.dirname(codeFile), { recursive: true });
    writeFileSync(codeFile, JSON.stringify(code));
    process.env[codeVariable] = codeFile;
  }

  onTestResult(_: unknown, { testFilePath, numFailingTests, coverage }: Result): void {
    if (numFailingTests > 0 || !this.#awaited.delete(testFilePath)) return;
    for (const [file, counts] of Object.entries(coverage ?? {}))
      for (const [index, count] of counts.entries()) if (count > 0) this.#open.get(file)?.delete(index);
  }

  onRunComplete(): void {
    if (this.#run.collectCoverage) return;
    const open = [...this.#open.values()].flatMap((branches) => [...branches.values()]);
    if (this.#total === 0 || this.#awaited.size > 0) {
      say('coverage: not judged, because only some tests ran or passed');
      return;
    }
    for (const place of open) say(`no unit test in test/functions takes this branch: ${place}`);
    say(`coverage: ${this.#total - open.length} of ${this.#total} branches of the pure decisions`);
    if (open.length > 0) this.#error = new Error('a branch of a pure decision has no unit test');
  }

  getLastError(): Error | undefined {
    return this.#error;
  }
}

/** Standard output is reserved for `--json`. */
const say = (line: string): void => void process.stderr.write(`${line}\n`);

const countedTests = ['test/functions/**/*.test.ts', '!**/*.world.test.ts'];

/** As in Jest's configuration, a pattern that begins with `!` excludes files. */
const filesOf = (cwd: string, patterns: readonly string[]): readonly string[] =>
  globSync(
    patterns.filter((pattern) => !pattern.startsWith('!')),
    { cwd, exclude: patterns.flatMap((pattern) => (pattern.startsWith('!') ? pattern.slice(1) : [])) },
  ).map((file) => path.join(cwd, file));
