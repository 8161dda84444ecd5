import type { ConfigInput } from '../../functions/contract/config.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import { functionMemoryFor } from '../../functions/readiness/function-memory.ts';
import { idAbroad, idOf, spareOf } from './cache-names.ts';
import { clusterModeOf, dnsOf, functionsNetwork, orToFillIn, shardsOf } from './compose-config.ts';
import type { FoundRecord } from './find-record.ts';
import type { Network, RegionEstate } from './inventory.ts';
import { loginOf } from './login.ts';
import { networkAbroad } from './network-abroad.ts';
import type { Surveyed } from './read-settings.ts';
import type { Vpcs } from './read-vpcs.ts';

export type Backups = NonNullable<ConfigInput['backups']>;
type CacheInput = Backups[string];

/**
 * The placeholder for a recovery Region that was not specified. It differs from the other placeholders so that it can
 * be replaced globally in an editor.
 */
export const regionToFillIn = `${toFillIn} REGION`;

interface Account {
  readonly estates: readonly RegionEstate[];
  readonly records: readonly FoundRecord[];
  readonly vpcs?: Vpcs;
}

/**
 * Builds the `backups` entries, without validating them. New IDs never collide with an existing or planned ID in their
 * Region. Pure.
 */
export const composeBackups = (caches: readonly Surveyed[], { estates, records, vpcs }: Account): Backups => {
  const taken = new Map(estates.map((estate) => [estate.region, idsOf(estate)]));
  const newId = (region: string, choose: (ids: ReadonlySet<string>) => string): string => {
    const ids = taken.get(region) ?? new Set<string>();
    const id = choose(ids);
    taken.set(region, ids.add(id));
    return id;
  };
  const networkOf = (network: Network) =>
    functionsNetwork({ ...network, vpc: network.vpc || (vpcs?.get(network.subnets[0] ?? '') ?? '') });
  const entryOf = (cache: Surveyed): CacheInput => {
    const { cluster } = cache;
    const [home, away] = [cluster.region, cache.away ?? regionToFillIn];
    const there = networkAbroad(cache, estates);
    const id = newId(away, (ids) => idAbroad(cluster, cache.away, ids));
    const { kind } = cluster;
    const functionMemory = functionMemoryFor(shardsOf([cluster]));
    return {
      home,
      ...(kind && { kind }),
      replicationGroups: { [home]: idOf(cluster), [away]: id },
      ...clusterModeOf([cluster]),
      every: '1d',
      keep: 2,
      restore: {
        [home]: restoreOf(cluster, {
          ...ownSettings(cache),
          kind,
          spare: newId(home, (ids) => spareOf(idOf(cluster), ids)),
        }),
        [away]: restoreOf(there, { ...settingsAbroad(cache), kind, spare: newId(away, (ids) => spareOf(id, ids)) }),
      },
      access: { tls: cluster.group.TransitEncryptionEnabled === true, auth: loginOf([cache], [home, away]) },
      network: { [home]: networkOf(cluster), [away]: networkOf(there) },
      ...(functionMemory && { functionMemory }),
      dns: dnsOf([cluster], records),
    };
  };
  return Object.fromEntries(caches.map((cache) => [cache.name, entryOf(cache)]));
};

type Settings = Surveyed['abroad'];

/** The settings that a restored cluster gets only if the configuration specifies them. */
export const ownSettings = ({ cluster: { parameterGroup, group } }: Pick<Surveyed, 'cluster'>): Settings => ({
  parameterGroup,
  userGroup: group.UserGroupIds?.[0],
  kmsKey: group.KmsKeyId,
});

const settingsAbroad = (cache: Surveyed): Settings => {
  const own = ownSettings(cache);
  const orOpen = (setting: keyof Settings) => own[setting] && (cache.abroad[setting] ?? toFillIn);
  return { parameterGroup: orOpen('parameterGroup'), userGroup: orOpen('userGroup'), kmsKey: orOpen('kmsKey') };
};

const idsOf = ({ clusters, memcached }: RegionEstate): Set<string> => new Set([...clusters.map(idOf), ...memcached]);

const restoreOf = (
  { subnetGroup = toFillIn, subnets, securityGroups }: Network,
  { kind, spare, parameterGroup, userGroup, kmsKey }: Settings & Pick<CacheInput, 'kind'> & { readonly spare: string },
): CacheInput['restore'][string] => ({
  spare,
  ...(kind === 'serverless' ? { subnets: orToFillIn(subnets) } : { subnetGroup }),
  securityGroups: orToFillIn(securityGroups),
  ...(parameterGroup && { parameterGroup }),
  ...(userGroup && { userGroups: [userGroup] }),
  ...(kmsKey && { kmsKey }),
});
