import type { Target } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { isServerlessHost } from '../shared/host.ts';

/** The error of a server that has too many clients, and then closes the connection. */
export const full = /^-?(ERR max number of clients(?: reached)?)/;

/**
 * Sends one command alone, and waits for its answer before any other command. A server with too many clients closes the
 * connection at once, and several writes would break before its error was read. If a node refuses PING, the node is
 * there, and will refuse the next command as well. From a refused AUTH, nothing is kept that could be the password.
 */
export const handshake = async (
  connection: Pick<CacheConnection, 'call'>,
  { host, credentials, cluster }: Pick<Target, 'host' | 'credentials' | 'cluster'>,
): Promise<void> => {
  if (credentials) {
    const { username, password } = credentials;
    await connection.call('AUTH', ...(username === undefined ? [] : [username]), password).catch(redacting(password));
  } else await connection.call('PING').catch(throwUnlessRefused);
  // In cluster mode, a replica answers reads with MOVED until it gets this command.
  // https://valkey.io/commands/readonly/
  // Nobody waits for the answer, because the node reads this before any later command. Between distant Regions, each
  // answer takes a fifth of a second.
  // A serverless cache would read from a replica after this command, and so might miss the key that was just written.
  if (cluster && !isServerlessHost(host)) connection.call('READONLY').catch(() => undefined);
};

const throwUnlessRefused = (error: unknown): void => {
  const { name, message } = Object(error);
  if (name !== 'ReplyError' || full.test(message)) throw error;
};

/**
 * How Redis 5 refuses a login, and how every version refuses a password if the default user has none. The code of these
 * errors is only `ERR`.
 */
const wrongPassword =
  /^-?ERR (invalid password|Client sent AUTH, but no password|AUTH <password> called without|wrong number of arguments for 'auth')/;

/**
 * A server that does not know AUTH quotes its arguments in the error ("unknown command 'AUTH', with args beginning
 * with: …"), and another kind of server may answer anything. So only the first word of the error is kept, and not even
 * that if the password contains it.
 */
const redacting =
  (password: string) =>
  (error: unknown): never => {
    const { name, message } = Object(error);
    if (name !== 'ReplyError') throw error;
    const isFull = full.exec(message)?.[1];
    const [word = 'ERR'] = wrongPassword.test(message) ? ['WRONGPASS'] : (/^-?[A-Z][A-Z0-9_]*\b/.exec(message) ?? []);
    const kept = password.includes(word) ? 'ERR' : word;
    throw Object.assign(new Error(isFull ?? `${kept} the cache refused AUTH`), { name: 'ReplyError' });
  };
