import type { CacheAccess } from '../../cli/aws/sandbox.ts';
import type { Dns } from '../dns.ts';
import type { DatastoreServers } from './redis-servers.ts';

/** Returns the details that an external program needs to connect to a datastore's caches by name. */
export const getSandboxCacheAccess = (
  { clientOptions, names }: DatastoreServers,
  { host, port }: Dns,
): CacheAccess => ({
  nameserver: `${host}:${port}`,
  addresses: Object.fromEntries(names()),
  ca: clientOptions.tls?.ca,
  password: clientOptions.password,
});
