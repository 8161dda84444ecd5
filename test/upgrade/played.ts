import { spawnSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { execArgv } from '../simulation/campaign/processes.ts';
import { firstRelease } from './released.ts';

/** A shallow clone does not contain the releases. */
const hasRelease = spawnSync('git', ['cat-file', '-e', `${firstRelease}^{commit}`]).status === 0;
export const withRelease = hasRelease ? test : test.skip;
export const skipped = hasRelease ? '' : ` (skipped: ${firstRelease} is not in the history here)`;

/** Runs the upgrades from the last release or from the earlier releases, and expects no problems. */
export const expectUpgrades = (from: 'last' | 'earlier', count: number): void => {
  const args = [...execArgv, 'test/upgrade/play.ts', from];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toBe('');
  const results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(results.length).toBe(count);
  expect(results.filter(({ problems }) => problems.length > 0)).toEqual([]);
};
