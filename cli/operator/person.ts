import { userInfo } from 'node:os';
import { principalOf } from '../../functions/state/principal.ts';
import { UsageError } from '../usage-error.ts';

/** Logins that do not identify a person. */
const shared: readonly string[] = ['root', 'admin', 'ec2-user', 'ubuntu', 'node'];

/** Who acts: the given name, or the login on this machine. Throws `UsageError` if that does not identify a person. */
export const personNamed = (by: string | undefined): string => {
  const login = by ?? loginHere();
  if (by === undefined && shared.includes(login))
    throw new UsageError(`--by is missing: the login ${login} does not say who you are. Add --by with your name`);
  const person = principalOf(login);
  if ('problem' in person) throw new UsageError(`--by: ${person.problem}`);
  if (login.length > 200) throw new UsageError('--by: expected at most 200 characters');
  return login;
};

/** The login on this machine. In a container, the user may have no name. */
const loginHere = (): string => {
  try {
    return userInfo().username;
  } catch {
    throw new UsageError('--by is missing: the login on this machine has no name');
  }
};
