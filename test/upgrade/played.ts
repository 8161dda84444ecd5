import { spawnSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { execArgv } from '../simulation/campaign/processes.ts';
import { releases } from './released.ts';

/** A shallow clone does not contain the releases. */
const oldest = releases['0.1.0-early'];
const hasRelease = spawnSync('git', ['cat-file', '-e', `${oldest}^{commit}`]).status === 0;
export const withRelease = hasRelease ? test : test.skip;
export const skipped = hasRelease ? '' : ` (skipped: ${oldest} is not in the history here)`;

/** Runs a group of the stories in play.ts, and expects no problems. */
export const expectUpgrades = (group: 'quick' | 'newest' | 'earlier', count: number): void => {
  const args = [...execArgv, 'test/upgrade/play.ts', group];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toBe('');
  const results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(results.length).toBe(count);
  expect(results.filter(({ problems }) => problems.length > 0)).toEqual([]);
};
