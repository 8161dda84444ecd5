import type { ConfigInput } from '../../functions/contract/config.ts';
import { initPlaceholder } from '../../functions/contract/placeholders.ts';
import { functionMemoryFor } from '../../functions/readiness/function-memory.ts';
import { chooseAuthSetting } from './auth-setting.ts';
import { generateRecoveryClusterId, generateSpareId, getClusterId } from './cache-names.ts';
import {
  buildDnsSetting,
  clusterModeSetting,
  functionsNetwork,
  getShardCount,
  idsOrPlaceholder,
} from './compose-config.ts';
import type { FoundRecord } from './find-record.ts';
import type { Network, RegionInventory } from './inventory.ts';
import type { CacheDetails } from './read-settings.ts';
import type { Vpcs } from './read-vpcs.ts';
import { chooseRecoveryNetwork } from './recovery-network.ts';

export type Backups = NonNullable<ConfigInput['backups']>;
type CacheInput = Backups[string];

/**
 * The placeholder for a recovery Region that was not specified. It differs from the other placeholders so that it can
 * be replaced globally in an editor.
 */
export const regionPlaceholder = `${initPlaceholder} REGION`;

interface Account {
  readonly inventories: readonly RegionInventory[];
  readonly records: readonly FoundRecord[];
  readonly vpcs?: Vpcs;
}

/**
 * Builds the `backups` entries, without validating them. New IDs never collide with an existing or planned ID in their
 * Region. Pure.
 */
export const composeBackups = (caches: readonly CacheDetails[], { inventories, records, vpcs }: Account): Backups => {
  const usedIds = new Map(inventories.map((inventory) => [inventory.region, listUsedIds(inventory)]));
  const newId = (region: string, choose: (ids: ReadonlySet<string>) => string): string => {
    const ids = usedIds.get(region) ?? new Set<string>();
    const id = choose(ids);
    usedIds.set(region, ids.add(id));
    return id;
  };
  const toFunctionNetwork = (network: Network) =>
    functionsNetwork({ ...network, vpc: network.vpc || (vpcs?.get(network.subnets[0] ?? '') ?? '') });
  const buildEntry = (cache: CacheDetails): CacheInput => {
    const { cluster } = cache;
    const [home, away] = [cluster.region, cache.away ?? regionPlaceholder];
    const recoveryNetwork = chooseRecoveryNetwork(cache, inventories);
    const id = newId(away, (ids) => generateRecoveryClusterId(cluster, cache.away, ids));
    const { kind } = cluster;
    const functionMemory = functionMemoryFor(getShardCount([cluster]));
    return {
      home,
      ...(kind && { kind }),
      replicationGroups: { [home]: getClusterId(cluster), [away]: id },
      ...clusterModeSetting([cluster]),
      every: '1d',
      keep: 2,
      restore: {
        [home]: buildRestoreSettings(cluster, {
          ...getHomeSettings(cache),
          kind,
          spare: newId(home, (ids) => generateSpareId(getClusterId(cluster), ids)),
        }),
        [away]: buildRestoreSettings(recoveryNetwork, {
          ...getRecoverySettings(cache),
          kind,
          spare: newId(away, (ids) => generateSpareId(id, ids)),
        }),
      },
      access: { tls: cluster.group.TransitEncryptionEnabled === true, auth: chooseAuthSetting([cache], [home, away]) },
      network: { [home]: toFunctionNetwork(cluster), [away]: toFunctionNetwork(recoveryNetwork) },
      ...(functionMemory && { functionMemory }),
      dns: buildDnsSetting([cluster], records),
    };
  };
  return Object.fromEntries(caches.map((cache) => [cache.name, buildEntry(cache)]));
};

type Settings = CacheDetails['abroad'];

/** The settings that a restored cluster gets only if the configuration specifies them. */
export const getHomeSettings = ({ cluster: { parameterGroup, group } }: Pick<CacheDetails, 'cluster'>): Settings => ({
  parameterGroup,
  userGroup: group.UserGroupIds?.[0],
  kmsKey: group.KmsKeyId,
});

const getRecoverySettings = (cache: CacheDetails): Settings => {
  const homeSettings = getHomeSettings(cache);
  const orPlaceholder = (setting: keyof Settings) =>
    homeSettings[setting] && (cache.abroad[setting] ?? initPlaceholder);
  return {
    parameterGroup: orPlaceholder('parameterGroup'),
    userGroup: orPlaceholder('userGroup'),
    kmsKey: orPlaceholder('kmsKey'),
  };
};

const listUsedIds = ({ clusters, memcached }: RegionInventory): Set<string> =>
  new Set([...clusters.map(getClusterId), ...memcached]);

const buildRestoreSettings = (
  { subnetGroup = initPlaceholder, subnets, securityGroups }: Network,
  { kind, spare, parameterGroup, userGroup, kmsKey }: Settings & Pick<CacheInput, 'kind'> & { readonly spare: string },
): CacheInput['restore'][string] => ({
  spare,
  ...(kind === 'serverless' ? { subnets: idsOrPlaceholder(subnets) } : { subnetGroup }),
  securityGroups: idsOrPlaceholder(securityGroups),
  ...(parameterGroup && { parameterGroup }),
  ...(userGroup && { userGroups: [userGroup] }),
  ...(kmsKey && { kmsKey }),
});
