import { userInfo } from 'node:os';
import { principalOf } from '../../functions/state/principal.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';

/** Logins that do not identify a person. */
const shared: readonly string[] = ['root', 'admin', 'ec2-user', 'ubuntu', 'node'];

/** Who acts: the given name, or the login on this machine. Throws `UsageError` if that does not identify a person. */
export const personNamed = async (by: string | undefined): Promise<string> => {
  const login = by ?? (await personBehind(loginHere()));
  const person = principalOf(login);
  if ('problem' in person) throw new UsageError(`--by: ${person.problem}`);
  if (login.length > 200) throw new UsageError('--by: expected at most 200 characters');
  return login;
};

/** The commands in pages have no `--by`, so people with a shared login are asked. */
export const personBehind = async (login: string): Promise<string> => {
  if (!shared.includes(login)) return login;
  if (process.stdin.isTTY) return await terminal.ask('Your name, for the record: ');
  throw new UsageError(`--by is missing: the login ${login} does not say who you are. Add --by with your name`);
};

/** The login on this machine. In a container, the user may have no name. */
const loginHere = (): string => {
  try {
    return userInfo().username;
  } catch {
    throw new UsageError('--by is missing: the login on this machine has no name');
  }
};
