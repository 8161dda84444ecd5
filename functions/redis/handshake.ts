import type { Target } from '../contract/touch.ts';
import type { CacheConnection } from '../middleware/cache-network.ts';
import { isServerlessHost } from '../shared/host.ts';

/** The error that a server with too many clients sends before it closes the connection. */
export const maxClientsPattern = /^-?(ERR max number of clients(?: reached)?)/;

/**
 * Sends a single command and waits for its response before any other command is sent. A server with too many clients
 * closes the connection immediately, and several writes would fail before its error was read. A node that rejects PING
 * is still alive, and will reject the next command too. If AUTH is rejected, nothing that could be the password is kept
 * from the error.
 */
export const handshake = async (
  connection: Pick<CacheConnection, 'call'>,
  { host, credentials, cluster }: Pick<Target, 'host' | 'credentials' | 'cluster'>,
): Promise<void> => {
  if (credentials) {
    const { username, password } = credentials;
    await connection
      .call('AUTH', ...(username === undefined ? [] : [username]), password)
      .catch(rethrowRedacted(password));
  } else await connection.call('PING').catch(ignoreErrorReply);
  // In cluster mode, a replica responds to reads with MOVED until it receives this command
  // (https://valkey.io/commands/readonly/). The response is not awaited, because the node processes this before any
  // later command, and each round trip between distant Regions takes a fifth of a second. A serverless cache is
  // skipped, because it would then read from a replica and might miss the key that was just written.
  if (cluster && !isServerlessHost(host)) connection.call('READONLY').catch(() => undefined);
};

const ignoreErrorReply = (error: unknown): void => {
  const { name, message } = Object(error);
  if (name !== 'ReplyError' || maxClientsPattern.test(message)) throw error;
};

/**
 * Matches the way that Redis 5 rejects credentials, and the way that every version rejects a password if the default
 * user has none. These errors only have the generic code `ERR`.
 */
const wrongPasswordPattern =
  /^-?ERR (invalid password|Client sent AUTH, but no password|AUTH <password> called without|wrong number of arguments for 'auth')/;

/**
 * A server that does not support AUTH quotes its arguments in the error ("unknown command 'AUTH', with args beginning
 * with: …"), and a different kind of server could respond with anything. Only the first word of the error is therefore
 * kept, and only if the password does not contain it.
 */
const rethrowRedacted =
  (password: string) =>
  (error: unknown): never => {
    const { name, message } = Object(error);
    if (name !== 'ReplyError') throw error;
    const maxClientsMessage = maxClientsPattern.exec(message)?.[1];
    const [word = 'ERR'] = wrongPasswordPattern.test(message)
      ? ['WRONGPASS']
      : (/^-?[A-Z][A-Z0-9_]*\b/.exec(message) ?? []);
    const safeCode = password.includes(word) ? 'ERR' : word;
    throw Object.assign(new Error(maxClientsMessage ?? `${safeCode} the cache rejected AUTH`), { name: 'ReplyError' });
  };
