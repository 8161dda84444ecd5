import type { CacheConnection } from '../middleware/cache-network.ts';
import { classifyCacheFailure } from '../shared/redis-errors.ts';
import { maxValueBytes } from './reply-guard.ts';

/*
 * Applications can write anything to a key that we read. A value that cannot be ours is read as `invalidValue`,
 * regardless of its type or size. The rest of the shard can then still be read, and our key is rewritten.
 */
const invalidValue = '';

/**
 * Reads the value of a key, or null if the key is missing. Rejects if the cache returns an error or the connection
 * breaks.
 */
export const readValue = (node: CacheConnection, key: string): Promise<unknown> =>
  node.call('GET', key).catch((error: unknown) => {
    if (classifyCacheFailure(error).refusal === 'WRONGTYPE') return invalidValue;
    throw error;
  });

/** A connection that closes as soon as a large value starts arriving. */
export interface GuardedConnection extends CacheConnection {
  /** The key whose value caused the connection to close. */
  readonly largeKey: () => string | undefined;
}

/**
 * Wraps a connection so that it never receives a large value, because up to 512 MiB would not arrive in time. The
 * connection is closed when such a value starts, and the pending commands are resent on a new connection. The server
 * may already have executed them, so never send a transaction or a non-idempotent command together with a GET.
 *
 * The server copies a value before it responds. The copy alone may take too long or exceed the client buffer limit. The
 * caller therefore keeps `suspectKeys` between requests. These are the node's keys whose GET got no response.
 */
export const withoutLargeValues = async (
  connect: () => Promise<GuardedConnection>,
  suspectKeys: Set<string>,
): Promise<CacheConnection> => {
  const [largeKeys, writtenKeys] = [new Set<string>(), new Set<string>()];
  let isClosed = false;
  let currentConnection = connect();

  const call: CacheConnection['call'] = async (command, ...args) => {
    const [usedConnection, key] = [currentConnection, String(args[0])];
    const connection = await usedConnection;
    if (command === 'SET') writtenKeys.add(key);
    const mayBeLarge = command === 'GET' && !writtenKeys.has(key);
    if (mayBeLarge && largeKeys.has(key)) return invalidValue;
    return connection.call(command, ...args).catch((error: unknown) => {
      const largeKey = connection.largeKey();
      if (mayBeLarge && !classifyCacheFailure(error).refusal) suspectKeys.add(key);
      if (largeKey === undefined || isClosed) throw error;
      largeKeys.add(largeKey);
      if (currentConnection === usedConnection) currentConnection = connect();
      const isLarge = command === 'GET' && key === largeKey;
      return isLarge ? currentConnection.then(() => invalidValue) : call(command, ...args);
    });
  };
  const close = (): void => {
    isClosed = true;
    currentConnection.then((connection) => connection.close()).catch(() => undefined);
  };

  for (const key of await findLargeKeys(await currentConnection, suspectKeys)) largeKeys.add(key);
  return { call, close };
};

/**
 * Removes the keys that are not large from the set. Only suspect keys are measured, because an access string may not
 * allow STRLEN.
 */
const findLargeKeys = async (node: CacheConnection, suspectKeys: Set<string>): Promise<ReadonlySet<string>> => {
  const measure = async (key: string): Promise<void> => {
    const bytes = await node.call('STRLEN', key).catch(() => 0);
    if (Number(bytes) <= maxValueBytes) suspectKeys.delete(key);
  };
  await Promise.all([...suspectKeys].map(measure));
  return suspectKeys;
};
