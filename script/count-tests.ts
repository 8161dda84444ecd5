import { readFileSync } from 'node:fs';
import path from 'node:path';

/**
 * The part of Jest's results that is used here.
 * https://jestjs.io/docs/cli#--json
 */
interface Results {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTodoTests: number;
  /** Test files that could not be loaded. None of their tests ran, so each file counts as one failure. */
  readonly numRuntimeErrorTestSuites: number;
  readonly startTime: number;
  readonly testResults: readonly TestFile[];
}

interface TestFile {
  readonly name: string;
  readonly startTime: number;
  readonly endTime: number;
  readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
}

const limitSeconds = 300;

const readResults = (file: string): Results | undefined => {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
};

const secondsOf = ({ startTime, endTime }: Pick<TestFile, 'startTime' | 'endTime'>): number =>
  Math.round((endTime - startTime) / 1000);

/**
 * The skipped tests, the slowest files, and the total time. A shared machine may exceed the limit, which is no failure.
 */
const summaryOf = ({ startTime, testResults }: Results): string[] => {
  const skipped = testResults.flatMap(({ assertionResults }) =>
    assertionResults.flatMap(({ fullName, status }) => (status === 'pending' ? [fullName] : [])),
  );
  const slowest = testResults.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, 5);
  // The times of a file count from the start of its worker.
  const took = secondsOf({ startTime, endTime: Date.now() });
  return [
    ...skipped.slice(0, 20).map((name) => `skipped: ${name}`),
    ...slowest.map((file) => `${String(secondsOf(file)).padStart(4)} s  ${path.relative('.', file.name)}`),
    `time: ${took} s${took > limitSeconds ? `, more than the limit of ${limitSeconds} s` : ''}`,
  ];
};

const [file = ''] = process.argv.slice(2);
const results = readResults(file);
if (results) {
  const failed = results.numFailedTests + results.numRuntimeErrorTestSuites;
  const skipped = results.numPendingTests + results.numTodoTests;
  for (const line of summaryOf(results)) console.log(line);
  console.log(`tests: ${results.numPassedTests} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
  if (failed > 0) process.exitCode = 1;
} else {
  console.error(`count-tests: Jest wrote no results to ${file}`);
  console.log('tests: 0 passed, 1 failed');
  process.exitCode = 1;
}
