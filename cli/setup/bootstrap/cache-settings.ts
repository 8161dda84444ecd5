import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Config, Datastore } from '../../../functions/contract/config.ts';
import { isPasswordCopy } from '../../../functions/shared/password-copy.ts';
import type { ConfiguredSecret } from './passwords/read-source.ts';

export const findCache = ({ datastores, backups }: Config, name: string): Datastore | BackedUpCache | undefined =>
  datastores[name] ?? backups?.[name];

/** Returns the name or ARN of a cache's secret, by Region. */
export const getSecrets = (config: Config, name: string): Readonly<Record<string, string>> => {
  const auth = findCache(config, name)?.access.auth ?? 'none';
  return auth !== 'none' && 'secret' in auth ? auth.secret : {};
};

/** Returns the user's own secret, if the configuration names one for any of a cache's Regions. */
export const findOriginalSecret = (config: Config, name: string): ConfiguredSecret | undefined =>
  Object.entries(getSecrets(config, name))
    .map(([region, id]) => ({ region, id }))
    .find(({ id }) => !isPasswordCopy(config, { name, secret: id }));

export const usesPasswordCopy = (
  config: Config,
  { cache, region }: { readonly cache: string; readonly region: string },
): boolean => isPasswordCopy(config, { name: cache, secret: getSecrets(config, cache)[region] ?? '' });
