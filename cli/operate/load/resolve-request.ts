import { resolve } from 'node:path';
import { resolveBackups } from '../../config/datastores.ts';
import { keepUsageError, UsageError } from '../../output/usage-error.ts';
import { findLocalFile } from './files.ts';
import type { Destination, LoadOptions, Source } from './request.ts';
import { parseTargetUrl, parseTunnelAddress } from './target/own-endpoint.ts';
import { type Endpoint, formatAddress } from './target/target.ts';

/**
 * Finds the source and the destination. A destination's problem is returned, because a dry run can still check the
 * backup. Throws `UsageError` for any other.
 */
export const resolveRequest = async (
  options: LoadOptions,
): Promise<{ readonly source: Source; readonly destination: Destination | UsageError }> => {
  const { cache, file: paths, to, via, user, backup } = options;
  // A later error would repeat the URL, with its password.
  if ([cache, ...(paths ?? [])].some((word) => word?.includes('://')))
    throw new UsageError("a URL is not a cache's name or a local file: put --to before a server's URL");
  if (cache?.endsWith('.rdb')) throw new UsageError(`to load a local file, write --file ${cache}`);
  const server = to === undefined ? undefined : toDestination(parseTargetUrl(to, user));
  const tunnel = via === undefined ? undefined : parseTunnelAddress(via);
  const local = paths && {
    files: [...new Map(paths.map((path) => [resolve(path), path])).values()].map(findLocalFile),
  };
  if (local && server) {
    if (cache === undefined) return { source: local, destination: server };
    throw new UsageError(`with both --file and --to, ${cache} would not be used: remove one of the three`);
  }

  // The AWS SDK takes longer to import than a small file takes to load.
  const [{ openSession }, { findCache }, { findBackup }] = await Promise.all([
    import('../../aws/session.ts'),
    import('./find-cache.ts'),
    import('./find-backup.ts'),
  ]);
  const session = await openSession(options);
  const namedCache = resolveBackups(session.config, cache);
  const destination = server ?? (await findCache(session, { ...options, namedCache, tunnel }).catch(keepUsageError));
  const preferredRegion =
    (destination instanceof UsageError ? undefined : destination.cache?.region) ?? namedCache[1].home;
  return { source: local ?? (await findBackup(session, { namedCache, backup, preferredRegion })), destination };
};

const toDestination = (endpoint: Endpoint): Destination => ({
  name: formatAddress(endpoint),
  description: formatAddress(endpoint),
  endpoint,
});
