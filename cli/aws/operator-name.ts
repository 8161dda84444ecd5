import { userInfo } from 'node:os';
import { parsePrincipal } from '../../functions/state/principal.ts';
import { terminal } from '../output/terminal.ts';
import { UsageError } from '../output/usage-error.ts';

/** Shared user names that do not identify a person. */
const sharedUserNames: readonly string[] = ['root', 'admin', 'ec2-user', 'ubuntu', 'node'];

/**
 * Identifies the operator from --by or from the local user name. Throws `UsageError` if the name does not identify a
 * person.
 */
export const resolveOperatorName = async (by: string | undefined): Promise<string> => {
  const userName = by ?? (await promptIfSharedUser(getLocalUserName()));
  const principal = parsePrincipal(userName);
  if ('problem' in principal) throw new UsageError(`--by: ${principal.problem}`);
  if (userName.length > 200) throw new UsageError('--by: expected at most 200 characters');
  return userName;
};

/** The commands in pages do not include `--by`, so this prompts for a name if the user name is shared. */
export const promptIfSharedUser = async (userName: string): Promise<string> => {
  if (!sharedUserNames.includes(userName)) return userName;
  if (process.stdin.isTTY) return await terminal.ask('Enter your name: ');
  throw new UsageError(`--by is required: the user name ${userName} does not identify you. Add --by with your name`);
};

/** The local user name. In a container, the user may not have one. */
const getLocalUserName = (): string => {
  try {
    return userInfo().username;
  } catch {
    throw new UsageError('--by is required: the current user on this machine has no name');
  }
};
