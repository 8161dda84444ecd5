import type {
  CacheCluster,
  CacheSubnetGroupMessage,
  DescribeCacheSubnetGroupsCommandInput,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call, type Operation } from '../../service.ts';
import type { ModelContext } from './model.ts';

/** All clusters in a Region share one network. */
const subnetGroup = 'default';
export const vpc = 'vpc-00000000000000001';

export const subnetIds: readonly string[] = ['subnet-00000000000000001', 'subnet-00000000000000002'];

export const defaultClusterNetwork: Pick<CacheCluster, 'CacheSubnetGroupName' | 'SecurityGroups'> = {
  CacheSubnetGroupName: subnetGroup,
  SecurityGroups: [{ SecurityGroupId: 'sg-00000000000000001', Status: 'active' }],
};

/** https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DescribeCacheSubnetGroups.html */
export const describeCacheSubnetGroups =
  ({ behaviour }: ModelContext) =>
  (input: DescribeCacheSubnetGroupsCommandInput, { region }: Call): CacheSubnetGroupMessage => {
    const { CacheSubnetGroupName = subnetGroup } = input;
    const defect = behaviour.resourceFaults[CacheSubnetGroupName];
    if (defect === 'absent')
      throw new AwsError('CacheSubnetGroupNotFoundFault', `Cache subnet group ${CacheSubnetGroupName} not found.`);
    const Subnets = (defect ? ['a'] : ['a', 'b']).map((zone, index) => ({
      SubnetIdentifier: subnetIds[index],
      SubnetAvailabilityZone: { Name: `${region}${zone}` },
    }));
    return { CacheSubnetGroups: [{ CacheSubnetGroupName, VpcId: vpc, Subnets }] };
  };

/**
 * EC2 DescribeSubnets, for a single subnet. Each subnet in a Region is in a different Availability Zone.
 * https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeSubnets.html
 */
export const describeSubnets = ({ behaviour }: Pick<ModelContext, 'behaviour'>): Operation => {
  const subnetsByRegion = new Map<string, readonly string[]>();
  return ({ 'subnet-id': subnetId }, { region }) => {
    const defect = behaviour.resourceFaults[subnetId];
    if (subnetId === undefined || defect === 'absent') return [];
    const regionSubnets = [...new Set([...(subnetsByRegion.get(region) ?? []), subnetId])];
    subnetsByRegion.set(region, regionSubnets);
    const availabilityZone = region + 'abcdefghijklmnopqrstuvwxyz'.charAt(regionSubnets.indexOf(subnetId) % 26);
    return [{ subnetId, state: 'available', vpcId: defect ? 'vpc-00000000000000002' : vpc, availabilityZone }];
  };
};
