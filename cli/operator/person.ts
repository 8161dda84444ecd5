import { userInfo } from 'node:os';
import { principalOf } from '../../functions/state/principal.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';

/** Shared user names that do not identify a person. */
const shared: readonly string[] = ['root', 'admin', 'ec2-user', 'ubuntu', 'node'];

/**
 * Identifies the operator from --by or from the local user name. Throws `UsageError` if the name does not identify a
 * person.
 */
export const personNamed = async (by: string | undefined): Promise<string> => {
  const login = by ?? (await personBehind(loginHere()));
  const person = principalOf(login);
  if ('problem' in person) throw new UsageError(`--by: ${person.problem}`);
  if (login.length > 200) throw new UsageError('--by: expected at most 200 characters');
  return login;
};

/** The commands in pages do not include `--by`, so this prompts for a name if the user name is shared. */
export const personBehind = async (login: string): Promise<string> => {
  if (!shared.includes(login)) return login;
  if (process.stdin.isTTY) return await terminal.ask('Enter your name: ');
  throw new UsageError(`--by is required: the user name ${login} does not identify you. Add --by with your name`);
};

/** The local user name. In a container, the user may not have one. */
const loginHere = (): string => {
  try {
    return userInfo().username;
  } catch {
    throw new UsageError('--by is required: the current user on this machine has no name');
  }
};
