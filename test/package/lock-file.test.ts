import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';

test('npm can verify every package in the lock file, regardless of the registry', () => {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  const entries = Object.entries<{ integrity?: string; resolved?: string; inBundle?: true }>(packages);
  // A bundled package is not downloaded separately, so the outer package's hash covers it.
  const downloaded = entries.filter(([folder, { inBundle }]) => folder !== '' && !inBundle);
  const wrong = downloaded.filter(([, { integrity, resolved }]) => !integrity?.startsWith('sha512-') || resolved);
  expect(wrong.map(([folder]) => folder)).toEqual([]);
});
