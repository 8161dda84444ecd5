import { spawnSync } from 'node:child_process';
import { test } from '@jest/globals';
import { releases } from './released.ts';

/** A shallow clone does not contain the releases. */
const oldest = releases['0.1.0-early'];
const hasRelease = spawnSync('git', ['cat-file', '-e', `${oldest}^{commit}`]).status === 0;
export const withRelease = hasRelease ? test : test.skip;
export const skipped = hasRelease ? '' : ` (skipped: ${oldest} is not in the history here)`;
