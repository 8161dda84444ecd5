import type { Config } from '../../../functions/contract/config.ts';

/**
 * Explains why the proxy does not support this datastore or backed-up cache, and suggests an alternative. Undefined if
 * it is supported. Pure.
 */
export const findProxyBlocker = ({ datastores, backups = {} }: Config, name: string): string | undefined => {
  if (Object.hasOwn(backups, name))
    return `${name} is a cache under \`backups\`, and a restore gives it a new endpoint that the proxy does not know about: restart your service instead (docs/restart.md)`;
  const { access, announcePrimary, clusterMode } = datastores[name] ?? {};
  if (clusterMode) return formatProxyClusterModeMessage(name);
  if (typeof access?.auth === 'object' && 'iam' in access.auth)
    return `datastores.${name}.access.auth: an IAM token is valid for only one member, so it does not work through a proxy: use a password, restart your service (docs/restart.md), or sign a token for each member (docs/clients.md#authentication)`;
  if (!announcePrimary)
    return `datastores.${name}: the proxy relies on the key that identifies the primary: remove announcePrimary: false and deploy`;
  return undefined;
};

/** ElastiCache reports cluster mode even if the configuration does not set `clusterMode`. */
export const formatProxyClusterModeMessage = (name: string): string =>
  `${name} is in cluster mode, so its clients connect directly to each node and would bypass a proxy: restart your service instead (docs/restart.md), or use a wrapper (docs/clients.md#cluster-mode)`;
