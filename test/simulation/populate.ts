import type { Config } from '../../functions/contract/config.ts';
import { getEndpointNames } from '../../sandbox/aws/services/elasticache.ts';
import type { MemberHosts } from '../../sandbox/checkers.ts';
import { callAsAdministrator } from '../../sandbox/world/administrator.ts';
import {
  buildCacheSpec,
  listPlannedCaches,
  listPlannedClientAlarms,
  listPlannedDatastores,
  listPlannedZones,
} from '../../sandbox/world/datastores.ts';
import { listPlannedServices } from '../../sandbox/world/ecs-services.ts';
import { getClusterLayout } from '../../sandbox/world/layouts.ts';
import type { Services } from '../../sandbox/world/services.ts';
import { type Layout, secretIn } from './assembly/shapes.ts';

/**
 * Creates the resources that users have before they deploy: caches and their passwords, the hosted zone, and the
 * application's own services and alarms.
 */
export const populate = async (
  services: Services,
  { config, layout, passwords }: { config: Config; layout: Layout; passwords: ReadonlyMap<string, string> },
): Promise<void> => {
  const keepLogin = (region: string, name: string, hasUsers: boolean): void => {
    const password = passwords.get(name);
    if (password === undefined) return;
    const kept = hasUsers ? JSON.stringify({ username: 'failover', password }) : password;
    services.secretsmanager.putSecret(region, secretIn(config, { name, region }), kept);
  };
  for (const { name, globalReplicationGroupId: id, primary, secondaries, tls, authToken } of listPlannedDatastores(
    config,
  )) {
    for (const cluster of [primary, ...secondaries]) {
      services.elasticache.addReplicationGroup({ ...cluster, ...layout, tls, authToken });
      keepLogin(cluster.region, name, true);
    }
    services.elasticache.addGlobalReplicationGroup({ id, primary, secondaries });
  }
  for (const cache of listPlannedCaches(config)) {
    services.elasticache.addReplicationGroup({
      ...buildCacheSpec(config, cache),
      ...getClusterLayout(config, cache.primary, layout),
    });
    // A restored cluster without a user group has only an AUTH token.
    for (const region of config.regions) keepLogin(region, cache.name, cache.kind === 'serverless');
  }
  for (const { secrets, ...ref } of listPlannedServices(config, layout)) services.ecs.putService(ref, { secrets });
  for (const zone of listPlannedZones(config)) services.route53.createZone(zone);
  const { account } = config;
  for (const { region, input } of listPlannedClientAlarms(config))
    await callAsAdministrator(services.cloudwatch.service, 'PutMetricAlarm', { input, region, account });
};

/** The endpoints of every member, by Region, as ElastiCache names them. */
export const hostsOf = (
  { config, layout }: { readonly config: Config; readonly layout: Layout },
  datastore: string,
): Readonly<Record<string, MemberHosts>> => {
  const { replicationGroups = {}, access } = config.datastores[datastore] ?? config.backups?.[datastore] ?? {};
  return Object.fromEntries(
    Object.entries(replicationGroups).map(([region, id]) => {
      const { nodes: _, ...hosts } = getEndpointNames({
        region,
        id,
        tls: access?.tls ?? false,
        ...getClusterLayout(config, { region, id }, layout),
      });
      return [region, hosts];
    }),
  );
};
