import { maxTimeoutSeconds } from './options.ts';
import { gdf } from './programs.ts';

/** The advice after a failed read: the same command, which waits longer than this one did. Pure. */
export const lookAgain = (command: string, flags: string): string => {
  const [given = '', seconds = 0] = / --timeout (\S+)/.exec(flags) ?? [];
  const longer = Math.min(Math.max(15, 2 * Number(seconds)), maxTimeoutSeconds);
  return `To look again, and longer: ${gdf} ${command} --timeout ${longer}${flags.replace(given, '')}`;
};
