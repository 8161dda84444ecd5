import { GetSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import type { Config } from '../contract/config.ts';
import { SettingMissing } from '../contract/errors.ts';
import { getClusterKind } from '../contract/kinds.ts';
import type { Credentials } from '../contract/touch.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Secrets } from '../ports.ts';
import { credentialFormats, parseCredentials } from '../shared/credentials.ts';
import { minuteMs } from '../shared/time.ts';
import { createClientCache } from './clients.ts';
import { generateIamToken } from './iam-token.ts';

/**
 * Reads credentials from Secrets Manager in this Region, or computes an IAM token locally. Error messages never include
 * any part of the secret.
 */
export const secrets: Adapter<Secrets> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = createClientCache(runtime, (options) => new SecretsManagerClient(options));

  const read = async (SecretId: string): Promise<Credentials> => {
    const { SecretString } = await client(region)
      .send(new GetSecretValueCommand({ SecretId }))
      .catch((error: unknown) => Promise.reject(withSecretId(error, SecretId)));
    const cacheCredentials = parseCredentials(SecretString ?? '');
    if (cacheCredentials) return cacheCredentials;
    throw new SettingMissing(`${SecretId}: expected ${credentialFormats}`);
  };

  return {
    credentials: async (name, cacheRegion, cluster) => {
      const datastore = getCacheConfig(config, name);
      const { auth } = datastore.access;
      if (auth === 'none') return undefined;
      if ('secret' in auth)
        return read(getRegionalSetting(auth.secret, { name: `${name}.access.auth.secret`, region }));

      // ElastiCache stores user IDs in lower case, and an IAM-enabled user's name must equal its ID.
      const user = auth.iam.user.toLowerCase();
      const setting = { name: `${name}.replicationGroups`, region: cacheRegion };
      const cache = cluster ?? getRegionalSetting(datastore.replicationGroups, setting);
      // The token is signed with the same credentials as our calls to AWS.
      const credentials = await client(region).config.credentials();
      const tokenRequest = {
        user,
        cache,
        region: cacheRegion,
        kind: getClusterKind(config, { region: cacheRegion, id: cache }),
      };
      return {
        username: user,
        password: await generateIamToken(tokenRequest, { credentials, now: runtime.clock.now() }),
      };
    },
  };
};

/** Errors such as "Access to KMS is not allowed" name neither the secret nor its key. */
const withSecretId = (error: unknown, id: string): unknown => {
  const { $fault, message } = Object(error);
  return $fault === 'client' ? Object.assign(Object(error), { message: `${message} (secret ${id})` }) : error;
};

/**
 * Credentials are cached until the next five-minute mark on the clock. The functions in all Regions therefore pick up a
 * changed secret at about the same time, and rarely use different passwords for long.
 */
const getCachePeriod = (now: Date): number => Math.floor(now.getTime() / (5 * minuteMs));

/**
 * A variant of `secrets` for the periodic checks that caches credentials, because AWS charges for every read. A failed
 * read clears the cached entry. IAM tokens are free and are never cached.
 */
export const cachingSecrets: Adapter<Secrets> = (runtime) => {
  const { clock, settings } = runtime;
  const { credentials } = secrets(runtime);
  const credentialCache = new Map<string, { readonly login: Credentials | undefined; readonly period: number }>();

  return {
    credentials: async (name, ...cache) => {
      credentialCache.delete(name);
      const cacheCredentials = await credentials(name, ...cache);
      const { auth } = getCacheConfig(settings.config, name).access;
      if (auth !== 'none' && 'secret' in auth)
        credentialCache.set(name, { login: cacheCredentials, period: getCachePeriod(clock.now()) });
      return cacheCredentials;
    },
    getCached: (name) => {
      const entry = credentialCache.get(name);
      return entry?.period === getCachePeriod(clock.now()) ? entry.login : undefined;
    },
  };
};

const getCacheConfig = ({ datastores, backups }: Config, name: string) => {
  const cache = datastores[name] ?? backups?.[name];
  if (cache === undefined) throw new SettingMissing(`datastores.${name}: not in failover.config.ts`);
  return cache;
};

const getRegionalSetting = (
  values: Readonly<Record<string, string>>,
  setting: { name: string; region: string },
): string => {
  const value = values[setting.region];
  if (value === undefined)
    throw new SettingMissing(`datastores.${setting.name}.${setting.region}: not in failover.config.ts`);
  return value;
};
