import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { isCheckout } from '../output/programs.ts';

const cacheHome = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');

/**
 * The user's own folder for compiled code. Node and jiti default to the temporary folder, which all users of the machine
 * share. With a relative path, gdf would run whatever code the working folder's cache contains.
 */
export const cacheFolder: string | undefined =
  !isCheckout && isAbsolute(cacheHome) ? join(cacheHome, 'gdf') : undefined;
