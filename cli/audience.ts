import { type Advice, type Audience, print } from '../functions/contract/advice.ts';
import { gdf as program } from './programs.ts';

/** What decides how a session prints advice. */
export interface Reader {
  readonly config: Audience;
  readonly flags: string;
  readonly awsFlags: string;
}

/**
 * Advice as a page has it, but with the session's options in each command of the AWS CLI. The clusters of a sandbox may
 * have the names of real ones, so a command without them could change production. Pure.
 */
export const shownIn = ({ config, awsFlags }: Omit<Reader, 'flags'>, text: Advice): string =>
  print({ ...config, awsFlags }, text);

/** Advice whose commands are as people must type them in this terminal. Pure. */
export const typedIn = ({ config, flags, awsFlags }: Reader, text: Advice): string =>
  print({ ...config, awsFlags, terminal: { program, flags } }, text);
