import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { skipped, withRelease } from './played.ts';
import { releases, versions } from './released.ts';

const compare = new Intl.Collator('en', { numeric: true }).compare;
const withoutSuffix = (version: string): string => version.replace(/-.*/, '');

/** The releases in a changelog that precede a version and are not in the table. */
const listMissing = (changelog: string, version: string): string[] =>
  (changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? []).filter(
    (release) => compare(release, withoutSuffix(version)) < 0 && !(release in releases),
  );

test('the table has every release in the changelog that precedes this version', () => {
  const changelog = readFileSync('CHANGELOG.md', 'utf8');
  expect(changelog).toMatch(/^## 0\.1\.0$/m);
  expect(listMissing(changelog, JSON.parse(readFileSync('package.json', 'utf8')).version)).toEqual([]);
});

test.each([
  ['90.8.0', []],
  ['90.9.0', ['90.8.0']],
  ['90.10.0', ['90.9.0', '90.8.0']],
])('a release is required once the version has passed it: %s requires %j', (version, missing) =>
  expect(listMissing('## Unreleased\n## 90.9.0\n## 90.8.0\n## 0.7.0\n', version)).toEqual(missing),
);

test('the newest release is the last in the table', () => {
  const numbers = versions.map(withoutSuffix);
  expect(numbers).toEqual(numbers.toSorted(compare));
});

withRelease(`each commit has the version that the table gives it${skipped}`, () => {
  const readVersion = (commit: string): string =>
    JSON.parse(execFileSync('git', ['show', `${commit}:package.json`], { encoding: 'utf8' })).version;
  expect(Object.values(releases).map(readVersion)).toEqual(versions.map(withoutSuffix));
});
