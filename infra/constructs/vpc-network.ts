import type { IVpc, SubnetSelection } from 'aws-cdk-lib/aws-ec2';
import { Connections, type ISecurityGroup, SecurityGroup } from 'aws-cdk-lib/aws-ec2';
import type { CfnFunction } from 'aws-cdk-lib/aws-lambda';
import type { Construct } from 'constructs';
import type { Network } from '../../functions/contract/config.ts';
import { InvalidConfig } from '../../functions/contract/define-config.ts';
import type { RegionContext } from './region-context.ts';

export interface VpcNetworkProps {
  /**
   * The VPC of this Region's caches. Used for caches whose `network` setting does not specify IDs.
   * @default - none
   */
  readonly vpc?: IVpc;
  /** @default - private subnets, one in each Availability Zone */
  readonly vpcSubnets?: SubnetSelection;
  /**
   * The security groups for the functions. Your caches must allow inbound traffic from them.
   * @default - a new security group, see `connections`
   */
  readonly securityGroups?: readonly ISecurityGroup[];
}

/** The VPC that was passed to a construct, converted to the form that its functions need. */
interface ResolvedNetwork {
  readonly connections: Connections;
  readonly vpcConfig: CfnFunction.VpcConfigProperty | undefined;
}

export const resolveConstructNetwork = (
  scope: Construct,
  { vpc, vpcSubnets, securityGroups }: VpcNetworkProps,
): ResolvedNetwork => {
  if (vpc === undefined) return { connections: new Connections(), vpcConfig: undefined };
  const groups = [
    ...(securityGroups ?? [
      new SecurityGroup(scope, 'SecurityGroup', { vpc, description: 'The failover functions that touch the caches' }),
    ]),
  ];
  const subnets = vpc.selectSubnets({ onePerAz: true, ...vpcSubnets });
  return {
    connections: new Connections({ securityGroups: groups }),
    vpcConfig: { subnetIds: subnets.subnetIds, securityGroupIds: groups.map((group) => group.securityGroupId) },
  };
};

/**
 * Returns the network for a function that connects to a cache, from the configuration or otherwise from the construct's
 * VPC.
 */
export const getVpcConfig = (
  { region, vpcConfig }: RegionContext,
  { network, path }: { readonly network: Readonly<Record<string, Network>>; readonly path: string },
): CfnFunction.VpcConfigProperty => {
  const { subnets, securityGroups } = network[region] ?? {};
  if (subnets && securityGroups) return { subnetIds: subnets, securityGroupIds: securityGroups };
  if (vpcConfig) return vpcConfig;
  throw new InvalidConfig([
    `${path}.network.${region}: expected vpc, subnets and securityGroups, or a construct that is given a vpc; got neither`,
  ]);
};
