import { resolveBackups } from '../../config/datastores.ts';
import { shellQuote } from '../../output/text.ts';
import { keepUsageError, UsageError } from '../../output/usage-error.ts';
import { findLocalFiles } from './files.ts';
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
  const { cache, file: paths, to, via, user, backup, overwrite = false } = options;
  assertRepairOptions(options);
  // A later error would repeat the URL, with its password.
  if ([cache, ...(paths ?? [])].some((word) => word?.includes('://')))
    throw new UsageError("a URL is not a cache's name or a local file: put --to before a server's URL");
  if (cache?.endsWith('.rdb')) throw new UsageError(`to load a local file, write --file ${cache}`);
  const server = to === undefined ? undefined : toDestination(parseTargetUrl(to, user));
  const tunnel = via === undefined ? undefined : parseTunnelAddress(via);
  const local = paths && { files: findLocalFiles(paths) };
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
  return {
    source: local ?? (await findBackup(session, { namedCache, backup, preferredRegion, overwrite })),
    destination,
  };
};

const assertRepairOptions = ({ overwrite, keysTo, dryRun, match, backup, file }: LoadOptions): void => {
  if (keysTo !== undefined && !overwrite)
    throw new UsageError('--keys-to lists the keys that a comparison finds: add --overwrite --dry-run');
  if (!overwrite || dryRun) return;
  const needed = [
    ...(match ? [] : ["--match for the damaged keys, such as --match 'cart:*'"]),
    ...(backup !== undefined || file
      ? []
      : ['--backup with one from before the damage, which the last good one may have']),
  ];
  if (needed.length > 0)
    throw new UsageError(`--overwrite needs ${needed.join(', and ')}. To only compare, add --dry-run`);
};

/** Returns the arguments that make a `gdf load --file` reach the same destination. They contain no password. Pure. */
export const formatDestinationArguments = (
  { name, endpoint, cache }: Destination,
  { via, user }: LoadOptions,
): string => {
  const { user: username = user } = endpoint.login;
  const url = `redis${endpoint.tls ? 's' : ''}://${formatAddress(endpoint)}`;
  return [
    cache ? ` ${name}${cache.flags}` : ` --to ${shellQuote(url)}`,
    via === undefined ? '' : ` --via ${shellQuote(via)}`,
    username === undefined ? '' : ` --user ${shellQuote(username)}`,
  ].join('');
};

const toDestination = (endpoint: Endpoint): Destination => ({
  name: formatAddress(endpoint),
  description: formatAddress(endpoint),
  endpoint,
});
