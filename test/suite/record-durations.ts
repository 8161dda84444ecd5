/** `npm run record-durations`: writes each test file's duration in the last `script/test --all` to durations.json. */
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The part of Jest's results that is used here. https://jestjs.io/docs/cli#--json */
interface FileResult {
  readonly name: string;
  readonly startTime: number;
  readonly endTime: number;
}

const resultsFile = '.sandbox/test-results.json';
const results: readonly FileResult[] = existsSync(resultsFile)
  ? JSON.parse(readFileSync(resultsFile, 'utf8')).testResults
  : [];
const seconds = new Map(
  results.map(({ name, startTime, endTime }) => [
    path.relative('.', name),
    Math.ceil((endTime - startTime) / 100) / 10,
  ]),
);
const files = globSync('test/**/*.test.ts').sort();
const missing = files.filter((file) => !seconds.has(file));
if (missing.length > 0) {
  console.error(`record-durations: ${missing.length} test files have no result: run script/test --all first`);
  process.exit(2);
}
const durations = Object.fromEntries(files.map((file) => [file, seconds.get(file)]));
writeFileSync(path.join(import.meta.dirname, 'durations.json'), `${JSON.stringify(durations, null, 2)}\n`);
console.log(`recorded the durations of ${files.length} test files`);
