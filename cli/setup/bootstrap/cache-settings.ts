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

/** Warns of each password copy that was made for no cache in this configuration, as in a copied file or after a rename. */
export const describeForeignCopies = (config: Config): readonly string[] => {
  const caches = Object.keys({ ...config.datastores, ...config.backups });
  const isForeign = (secret: string): boolean =>
    /(^|:secret:)(\w+-)?failover-bootstrap\//.test(secret) &&
    !caches.some((name) => isPasswordCopy(config, { name, secret }));
  return caches.flatMap((cache) =>
    Object.entries(getSecrets(config, cache))
      .filter(([, secret]) => isForeign(secret))
      .map(
        ([region, secret]) =>
          `${cache} uses a password that was copied for another cache name or deployment (${secret}), so gdf bootstrap does not refresh it. Set its access.auth.secret.${region} to a secret of your own.`,
      ),
  );
};
