import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';

test('npm can verify every package of the lock file, from whichever registry it comes', () => {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  const entries = Object.entries<{ integrity?: string; resolved?: string; inBundle?: true }>(packages);
  // A package that is bundled in another one has no download of its own: the hash of the outer one covers it.
  const downloaded = entries.filter(([folder, { inBundle }]) => folder !== '' && !inBundle);
  const wrong = downloaded.filter(([, { integrity, resolved }]) => !integrity?.startsWith('sha512-') || resolved);
  expect(wrong.map(([folder]) => folder)).toEqual([]);
});
