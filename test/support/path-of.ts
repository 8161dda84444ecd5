import { spawnSync } from 'node:child_process';

/** Where a program is on the PATH, or '' if it is missing. It is not started, which takes some programs seconds. */
export const pathOf = (program: string): string =>
  spawnSync('sh', ['-c', `command -v ${program}`], { encoding: 'utf8' }).stdout.trim();
