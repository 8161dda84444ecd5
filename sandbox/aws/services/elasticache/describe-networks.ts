import type {
  CacheSubnetGroup,
  CacheSubnetGroupMessage,
  DescribeCacheSubnetGroupsCommandInput,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call, type Operation } from '../../service.ts';
import type { ClusterSpec, ModelContext } from './model.ts';
import { type GroupRule, placeCluster, type VpcModel } from './security-groups.ts';

type BehaviourSource = Pick<ModelContext, 'behaviour'>;

/** Without `Behaviour.vpcs`, all clusters in a Region share one network. */
const subnetGroup = 'default';
const vpc = 'vpc-00000000000000001';
const subnetIds: readonly string[] = ['subnet-00000000000000001', 'subnet-00000000000000002'];

export const getClusterNetwork = (
  { behaviour: { vpcs } }: BehaviourSource,
  cluster: ClusterSpec,
): ReturnType<typeof placeCluster> =>
  vpcs ? placeCluster(vpcs, cluster) : { subnetGroup, subnets: subnetIds, securityGroups: ['sg-00000000000000001'] };

/** https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DescribeCacheSubnetGroups.html */
export const describeCacheSubnetGroups =
  ({ behaviour }: ModelContext) =>
  (input: DescribeCacheSubnetGroupsCommandInput, { region }: Call): CacheSubnetGroupMessage => {
    if (behaviour.vpcs) return { CacheSubnetGroups: listSubnetGroups(behaviour.vpcs, { ...input, region }) };
    const { CacheSubnetGroupName = subnetGroup } = input;
    const defect = behaviour.resourceFaults[CacheSubnetGroupName];
    if (defect === 'absent') throw subnetGroupNotFound(CacheSubnetGroupName);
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
export const describeSubnets = ({ behaviour }: BehaviourSource): Operation => {
  const subnetsByRegion = new Map<string, readonly string[]>();
  return ({ 'subnet-id': subnetId }, { region }) => {
    if (behaviour.vpcs) {
      const subnet = behaviour.vpcs.subnets[subnetId];
      return subnet ? [{ subnetId, vpcId: subnet.vpc, availabilityZone: subnet.zone, cidrBlock: subnet.range }] : [];
    }
    const defect = behaviour.resourceFaults[subnetId];
    if (subnetId === undefined || defect === 'absent') return [];
    const regionSubnets = [...new Set([...(subnetsByRegion.get(region) ?? []), subnetId])];
    subnetsByRegion.set(region, regionSubnets);
    const availabilityZone = region + 'abcdefghijklmnopqrstuvwxyz'.charAt(regionSubnets.indexOf(subnetId) % 26);
    return [{ subnetId, state: 'available', vpcId: defect ? 'vpc-00000000000000002' : vpc, availabilityZone }];
  };
};

/** EC2 DescribeSecurityGroups, for a single group. It has rules only with `Behaviour.vpcs`. */
export const describeSecurityGroups =
  ({ behaviour }: BehaviourSource): Operation =>
  ({ 'group-id': groupId, 'vpc-id': requestedVpc }) => {
    const group = behaviour.vpcs?.groups[groupId];
    const vpcId = behaviour.vpcs ? group?.vpc : vpc;
    if (groupId === undefined || behaviour.resourceFaults[groupId] || !vpcId || (requestedVpc ?? vpcId) !== vpcId)
      return [];
    const rules = group && {
      ipPermissions: group.ingress.map(toPermission),
      ipPermissionsEgress: group.egress.map(toPermission),
    };
    return [{ groupId, vpcId, ...rules }];
  };

const toPermission = ({ peer, ...ports }: GroupRule): object => ({
  ipProtocol: 'tcp',
  ...ports,
  ...(peer.startsWith('sg-') ? { groups: [{ groupId: peer }] } : { ipRanges: [{ cidrIp: peer }] }),
});

const listSubnetGroups = (
  { subnetGroups, subnets }: VpcModel,
  { CacheSubnetGroupName: requested, region }: DescribeCacheSubnetGroupsCommandInput & { readonly region: string },
): CacheSubnetGroup[] => {
  const groups = Object.entries(subnetGroups)
    .filter(([name, [first = '']]) => name === (requested ?? name) && subnets[first]?.zone.startsWith(region))
    .map(([CacheSubnetGroupName, ids]) => ({
      CacheSubnetGroupName,
      VpcId: subnets[ids[0] ?? '']?.vpc,
      Subnets: ids.map((id) => ({ SubnetIdentifier: id, SubnetAvailabilityZone: { Name: subnets[id]?.zone } })),
    }));
  if (requested !== undefined && groups.length === 0) throw subnetGroupNotFound(requested);
  return groups;
};

const subnetGroupNotFound = (name: string): AwsError =>
  new AwsError('CacheSubnetGroupNotFoundFault', `Cache subnet group ${name} not found.`);
