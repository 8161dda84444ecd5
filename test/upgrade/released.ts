import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Code, loadHandlers } from '../simulation/functions/handlers.ts';

/** The last release. Later versions must read what it stored, and must work beside Regions that still run it. */
export const released = 'b4ee79d';

/** The first release with switchovers. */
export const withSwitchovers = '3bc082e';

const root = join(import.meta.dirname, '../..');

/**
 * The functions of a release, from the repository's history. Throws if the release is missing there, as in a shallow
 * clone.
 */
export const releasedHandlers = (release = released): Promise<ReadonlyMap<string, Code>> => {
  const directory = join(root, '.sandbox/released', release);
  if (!existsSync(join(directory, 'functions'))) {
    mkdirSync(directory, { recursive: true });
    const archive = execFileSync('git', ['archive', release, 'functions'], { cwd: root, maxBuffer: 2 ** 27 });
    execFileSync('tar', ['-x', '-C', directory], { input: archive });
  }
  return loadHandlers(pathToFileURL(`${directory}/functions/handlers/`));
};
