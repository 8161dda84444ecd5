import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { readSecurityGroup, readSubnet } from '../../functions/aws/ec2.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import { endpointOf } from '../aws/endpoints.ts';
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import { atMost } from '../in-turns.ts';
import type { Connection, Firewall } from './security-rules.ts';
import { despiteThrottling, type Unread } from './unread.ts';

/** Describes each security group and subnet of these connections once. Read-only, and never rejects. */
export const readFirewall = async (
  aws: Aws,
  connections: readonly Connection[],
): Promise<Firewall & { readonly unread: readonly Unread[] }> => {
  const endpoint = await endpointOf('EC2');
  const unread = new Map<string, Unread>();
  const readAll = async <T>(
    idsOf: (connection: Connection) => readonly string[],
    read: (client: ElastiCacheClient, id: string) => Promise<T | undefined>,
  ): Promise<ReadonlyMap<string, T>> => {
    const wanted = new Map(connections.flatMap((each) => idsOf(each).map((id) => [id, each.region] as const)));
    const values = new Map<string, T>();
    await atMost(4, [...wanted], async ([id, region]) => {
      // A failure for one ID, such as a missing permission, applies to the other IDs in its Region too.
      if (id === toFillIn || unread.has(region)) return;
      const client = aws.connect(ElastiCacheClient, region);
      const result = await askInTime(aws, region, () => despiteThrottling(() => read(client, id)));
      if (result.outcome !== 'answered')
        unread.set(region, { what: 'the security group rules', region, detail: result.detail });
      else if (result.value !== undefined) values.set(id, result.value);
    });
    return values;
  };
  const groups = await readAll(
    ({ from, to }) => [...from, ...to],
    (client, id) => readSecurityGroup(client, id, endpoint),
  );
  const namesRange = (id: string): boolean =>
    Object.values(groups.get(id) ?? {}).some((rules) =>
      rules.some((rule) => rule.ranges.some((range) => range !== '0.0.0.0/0')),
    );
  const ranges = await readAll(
    ({ from, to, subnets }) => ([...from, ...to].some(namesRange) ? subnets : []),
    async (client, id) => (await readSubnet(client, id, endpoint))?.range,
  );
  return { groups, ranges, unread: [...unread.values()] };
};
