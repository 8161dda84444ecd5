import { maxTimeoutSeconds } from '../config/options.ts';
import { gdf } from '../output/programs.ts';

/** Suggests repeating the command with a longer timeout after a failed read. A slow Region may already have had 15 s. Pure. */
export const formatRetryHint = (command: string, flags: string): string => {
  const [timeoutFlag = '', seconds = 0] = / --timeout (\S+)/.exec(flags) ?? [];
  const longerTimeout = Math.min(Math.max(30, 2 * Number(seconds)), maxTimeoutSeconds);
  return `To retry with a longer timeout: ${gdf} ${command} --timeout ${longerTimeout}${flags.replace(timeoutFlag, '')}`;
};
