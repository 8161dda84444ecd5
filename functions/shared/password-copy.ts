import { type Advice, advice, gdf, print } from '../contract/advice.ts';
import type { Config } from '../contract/config.ts';
import { type Deployment, deploymentNames } from '../contract/deployment.ts';
import { listConfiguredCaches } from '../contract/protected-caches.ts';

/**
 * Names the command that refreshes gdf's copies of a cache's password, if it has any and the facts quote a rejected
 * password or an empty secret. The result is only for display, and never drives a decision.
 */
export const formatPasswordCopyHints = (
  config: Deployment & Pick<Config, 'datastores' | 'backups'>,
  { name = '', facts }: { readonly name: string | undefined; readonly facts: readonly Advice[] },
): readonly Advice[] => {
  const [, cache] = listConfiguredCaches(config).find(([cacheName]) => cacheName === name) ?? [];
  const auth = cache?.access.auth ?? 'none';
  if (auth === 'none' || !('secret' in auth)) return [];
  const copies = Object.entries(auth.secret).filter(([, secret]) => isPasswordCopy(config, { name, secret }));
  const text = facts.map((fact) => print(config, fact)).join('\n');
  // The error for an unusable value starts with the secret's name or ARN, and a colon.
  if (!copies.some(([, secret]) => passwordErrors.test(text) || text.includes(`${secret}: `))) return [];
  const regions = copies.map(([region]) => region).join(' and ');
  return [advice`The functions in ${regions} use a copy of the password. To refresh it, run: ${gdf('bootstrap')}`];
};

/** Whether a secret is the copy that a bootstrap stack holds for this cache. */
export const isPasswordCopy = (
  deployment: Deployment,
  { name, secret }: { readonly name: string; readonly secret: string },
): boolean => secret.replace(/^arn:.*:secret:(.+)-\w{6}$/, '$1') === deploymentNames(deployment).passwordCopy(name);

/** Stored findings and Step Functions errors keep these replies from Redis and Secrets Manager only as text. */
const passwordErrors = /\b(WRONGPASS|NOAUTH)\b|can't find the specified secret value/;
