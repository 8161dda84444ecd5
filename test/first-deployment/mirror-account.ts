import { parseRules, toItems } from '../../functions/aws/ec2.ts';
import type { GroupRule, VpcModel } from '../../sandbox/aws/services/elasticache/security-groups.ts';
import { type Clients, connectToEmulator, home, recovery } from './clients.ts';

/**
 * Only the sandbox applies security groups to a function's connections. So it gets its networks and secrets from what the
 * bootstrap stacks really created in the emulator.
 */
export const readEmulatedAccount = async (endpoint: string) => {
  const regions = [home, recovery].map((region) => connectToEmulator(endpoint, region));
  const networks = await Promise.all(regions.map(readNetworks));
  const merge = (member: keyof VpcModel) =>
    Object.fromEntries(networks.flatMap<unknown[]>((entries) => entries[member]));
  const vpcs: VpcModel = {
    subnets: merge('subnets'),
    groups: merge('groups'),
    subnetGroups: merge('subnetGroups'),
    clusters: merge('clusters'),
  };
  return { vpcs, secrets: (await Promise.all(regions.map(readSecrets))).flat() };
};

export type EmulatedAccount = Awaited<ReturnType<typeof readEmulatedAccount>>;

const readNetworks = async ({ ec2, elasticache }: Clients) => {
  const { CacheSubnetGroups = [] } = await elasticache.describeCacheSubnetGroups({});
  const { CacheClusters = [] } = await elasticache.describeCacheClusters({});
  const { ServerlessCaches = [] } = await elasticache.describeServerlessCaches({});
  return {
    subnets: toItems((await ec2('DescribeSubnets')).subnetSet).map((item) => [
      item.subnetId,
      { vpc: item.vpcId, range: item.cidrBlock, zone: item.availabilityZone },
    ]),
    groups: toItems((await ec2('DescribeSecurityGroups')).securityGroupInfo).map((item) => [
      item.groupId,
      { vpc: item.vpcId, ingress: toRules(item.ipPermissions), egress: toRules(item.ipPermissionsEgress) },
    ]),
    subnetGroups: CacheSubnetGroups.map(({ CacheSubnetGroupName, Subnets = [] }) => [
      CacheSubnetGroupName,
      Subnets.map((subnet) => subnet.SubnetIdentifier),
    ]),
    clusters: [
      ...CacheClusters.map(({ ReplicationGroupId, CacheSubnetGroupName: subnetGroup, SecurityGroups = [] }) => [
        ReplicationGroupId,
        { subnetGroup, securityGroups: SecurityGroups.map((group) => group.SecurityGroupId) },
      ]),
      ...ServerlessCaches.map((cache) => [
        cache.ServerlessCacheName,
        { subnets: cache.SubnetIds, securityGroups: cache.SecurityGroupIds },
      ]),
    ],
  };
};

const toRules = (permissions: unknown): readonly GroupRule[] =>
  parseRules(permissions).flatMap(({ protocol, fromPort, toPort, groups, ranges }) =>
    [...groups, ...ranges].map((peer) =>
      protocol === '-1' ? { fromPort: 0, toPort: 65_535, peer } : { fromPort, toPort, peer },
    ),
  );

/** The functions cannot decrypt a secret with a customer managed key, so it has no value for them. */
const readSecrets = async ({ secrets, region }: Clients) => {
  const { SecretList = [] } = await secrets.listSecrets({});
  return Promise.all(
    SecretList.map(async ({ ARN: arn = '' }) => {
      const { KmsKeyId } = await secrets.describeSecret({ SecretId: arn });
      const { SecretString = '' } = await secrets.getSecretValue({ SecretId: arn });
      return { region, arn, value: KmsKeyId ? '' : SecretString };
    }),
  );
};
