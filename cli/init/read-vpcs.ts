import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { readSubnet } from '../../functions/aws/ec2.ts';
import { endpointOf } from '../aws/endpoints.ts';
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import type { RegionEstate } from './inventory.ts';
import { networkAbroad } from './network-abroad.ts';
import type { Planned } from './read-settings.ts';
import { despiteThrottling, type Unread } from './unread.ts';

/** Maps subnet IDs to VPC IDs. */
export type Vpcs = ReadonlyMap<string, string>;

/**
 * Looks up in EC2 the VPCs that ElastiCache does not report, which are those of serverless caches that are not in any
 * subnet group. Read-only, and never rejects.
 */
export const readVpcs = async (
  aws: Aws,
  { planned, estates }: { readonly planned: readonly Planned[]; readonly estates: readonly RegionEstate[] },
): Promise<{ readonly vpcs: Vpcs; readonly unread: readonly Unread[] }> => {
  const networks = planned.flatMap((cache) => [
    cache.cluster,
    { ...networkAbroad(cache, estates), region: cache.away },
  ]);
  const open = new Map(
    networks.flatMap(({ region, vpc, subnets: [subnet] }) =>
      region && subnet && !vpc ? [[subnet, region] as const] : [],
    ),
  );
  const vpcs = new Map<string, string>();
  const unread = new Map<string, Unread>();
  await Promise.all(
    [...open].map(async ([subnet, region]) => {
      const client = aws.connect(ElastiCacheClient, region);
      const result = await askInTime(aws, region, () =>
        despiteThrottling(async () => readSubnet(client, subnet, await endpointOf('EC2'))),
      );
      if (result.outcome === 'answered') vpcs.set(subnet, result.value?.vpc ?? '');
      else unread.set(region, { what: 'the VPCs of serverless caches', region, detail: result.detail });
    }),
  );
  return { vpcs, unread: [...unread.values()] };
};
