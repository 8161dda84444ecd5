import { spawnSync } from 'node:child_process';

/**
 * Returns a program's location on the PATH, or '' if it is missing. The program is not started, because some take
 * seconds to start.
 */
export const pathOf = (program: string): string =>
  spawnSync('sh', ['-c', `command -v ${program}`], { encoding: 'utf8' }).stdout.trim();
