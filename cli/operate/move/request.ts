import type { Advice } from '../../../functions/contract/advice.ts';
import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { gdfMoveCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { withCachesOfSameServices } from '../../../functions/placement/split-services.ts';
import type { ChangeOptions } from '../../aws/session.ts';
import { resolveDatastoreOrCache } from '../../config/datastores.ts';
import { requireOneOf, requireRegionOf } from '../../output/require-one-of.ts';
import { UsageError } from '../../output/usage-error.ts';

/** The arguments of `gdf move`. */
export interface MoveRequest extends ChangeOptions {
  readonly names: readonly string[];
  readonly region: Region;
  readonly keepWriting?: true | undefined;
  readonly writersStopped?: true | undefined;
  readonly accept?: true | undefined;
  readonly allowStaleDns?: true | undefined;
  readonly allowStaleServices?: true | undefined;
  readonly reason?: string | undefined;
  readonly by?: string | undefined;
}

/** Builds a request's command, without `--dry-run` and `--yes`. Pure. */
// biome-ignore lint/plugin: It repeats the operator's request.
export const rebuildMoveCommand = (request: MoveRequest): Advice => gdfMoveCommand(request.names, getOptions(request));

/** The same as a dry run. Pure. */
export const buildDryRunCommand = (request: MoveRequest): Advice =>
  gdfMoveCommand(request.names, { ...getOptions(request), dryRun: true });

/** The same for a blocked plan. After a dry run, the next command is a dry run too. Pure. */
export const buildRetryCommand = (request: MoveRequest): Advice =>
  request.dryRun ? buildDryRunCommand(request) : rebuildMoveCommand(request);

const getOptions = (request: MoveRequest) => {
  const { region, keepWriting, writersStopped, accept, allowStaleDns, allowStaleServices, reason, by } = request;
  return { region, keepWriting, writersStopped, accept, allowStaleDns, allowStaleServices, reason, by };
};

export const getReason = ({ reason, region }: MoveRequest): string => reason ?? `planned move to ${region}`;

/**
 * Lists the requested caches and those that their services need, in the order of the configuration. The result does not
 * depend on where the caches are, so a repeated command acts on the same ones. Throws `UsageError` for a wrong name or
 * Region.
 */
export const selectCaches = (config: Config, { names, region }: Pick<MoveRequest, 'names' | 'region'>): string[] => {
  requireOneOf('member Region', region, config.regions);
  for (const name of names) checkName(config, { name, region });
  const selected = withCachesOfSameServices(config, {
    names: names.length > 0 ? names : listDefaultCaches(config, region),
    region,
  });
  if (selected.length === 0) throw new UsageError(`no datastore or backed-up cache has a cluster ID in ${region}`);
  return listConfiguredCaches(config).flatMap(([name]) => (selected.includes(name) ? name : []));
};

/** Lists the caches with clients that are not part of a move. */
export const listOtherCaches = (config: Config, names: readonly string[]): readonly string[] =>
  [...Object.keys(config.datastores), ...listCachesWithClients(config).map(([name]) => name)].filter(
    (name) => !names.includes(name),
  );

const listCachesWithClients = (config: Config): readonly [string, BackedUpCache][] =>
  Object.entries(config.backups ?? {}).filter(([, cache]) => !findBackedUpDatastore(config, cache));

const checkName = (config: Config, { name, region }: { readonly name: string; readonly region: Region }): void => {
  requireRegionOf(name, region, resolveDatastoreOrCache(config, name).regions);
  const cache = config.backups?.[name];
  const datastore = cache && findBackedUpDatastore(config, cache);
  if (datastore !== undefined)
    throw new UsageError(`${name} is a copy of the datastore ${datastore} and has no clients: specify ${datastore}`);
};

/** A user who is failing caches back does not expect other caches to leave their home Region. */
const listDefaultCaches = (config: Config, region: Region): readonly string[] => {
  const caches = listCachesWithClients(config);
  const returningCaches = caches.filter(([, { home }]) => home === region);
  return [...Object.entries(config.datastores), ...(returningCaches.length > 0 ? returningCaches : caches)].flatMap(
    ([name, { replicationGroups }]) => (region in replicationGroups ? name : []),
  );
};
