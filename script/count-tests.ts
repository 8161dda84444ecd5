import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The part of Jest's results that this script uses. https://jestjs.io/docs/cli#--json */
interface Results {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTodoTests: number;
  /** Test files that could not be loaded. None of their tests ran, so each file counts as one failure. */
  readonly numRuntimeErrorTestSuites: number;
  readonly testResults: readonly TestFile[];
}

interface TestFile {
  readonly name: string;
  readonly status: string;
  readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
}

const readResults = (file: string): Results | undefined => {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
};

/** Lists the skipped tests and the failed files. */
const summarise = ({ testResults }: Results): string[] => {
  const skipped = testResults.flatMap(({ assertionResults }) =>
    assertionResults.flatMap(({ fullName, status }) => (status === 'pending' ? [fullName] : [])),
  );
  const failed = testResults.filter(({ status }) => status === 'failed');
  return [
    ...skipped.slice(0, 20).map((name) => `skipped: ${name}`),
    ...failed.map(({ name }) => `failed: ${path.relative('.', name)}`),
  ];
};

/** The note is printed above the last line. */
const [file = '', note] = process.argv.slice(2);
const results = readResults(file);
if (results) {
  const failed = results.numFailedTests + results.numRuntimeErrorTestSuites;
  const skipped = results.numPendingTests + results.numTodoTests;
  for (const line of summarise(results)) console.log(line);
  if (note) console.log(note);
  console.log(`tests: ${results.numPassedTests} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
  if (failed > 0) process.exitCode = 1;
} else {
  console.error(`count-tests: Jest did not write results to ${file}`);
  console.log('tests: 0 passed, 1 failed');
  process.exitCode = 1;
}
