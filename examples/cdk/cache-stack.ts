import { RemovalPolicy, SecretValue, Stack, type StackProps } from 'aws-cdk-lib';
import { type ISecurityGroup, type IVpc, SecurityGroup, Vpc } from 'aws-cdk-lib/aws-ec2';
import { CfnGlobalReplicationGroup, CfnReplicationGroup, CfnSubnetGroup } from 'aws-cdk-lib/aws-elasticache';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import config, {
  globalDatastoreSuffix,
  globalReplicationGroupId,
  primaryRegion,
  replicationGroups,
  secretName,
} from './failover.config';

/** One Region's VPC and cluster. The primary Region's stack also has the AUTH token and the Global Datastore. */
export class CacheStack extends Stack {
  readonly vpc: IVpc;
  readonly cacheSecurityGroup: ISecurityGroup;

  constructor(scope: Construct, id: string, props: StackProps) {
    super(scope, id, props);
    // ECS tasks reach Parameter Store and Secrets Manager through the NAT gateways.
    this.vpc = new Vpc(this, 'Vpc', { maxAzs: 2 });
    this.cacheSecurityGroup = new SecurityGroup(this, 'CacheSecurityGroup', { vpc: this.vpc });
    const subnets = new CfnSubnetGroup(this, 'Subnets', {
      description: 'Sessions',
      subnetIds: this.vpc.privateSubnets.map(({ subnetId }) => subnetId),
    });
    const isPrimary = this.region === primaryRegion;
    const cluster = new CfnReplicationGroup(this, 'Cluster', {
      replicationGroupId: replicationGroups[this.region],
      replicationGroupDescription: 'Sessions',
      cacheSubnetGroupName: subnets.ref,
      securityGroupIds: [this.cacheSecurityGroup.securityGroupId],
      numCacheClusters: 2,
      automaticFailoverEnabled: true,
      multiAzEnabled: true,
      // The template contains a dynamic reference, not the token.
      authToken: SecretValue.secretsManager(secretName).unsafeUnwrap(),
      // A secondary inherits the engine, the node type and the encryption settings.
      ...(isPrimary
        ? {
            engine: 'valkey',
            cacheNodeType: 'cache.r7g.large',
            transitEncryptionEnabled: true,
            atRestEncryptionEnabled: true,
          }
        : { globalReplicationGroupId }),
    });
    if (isPrimary) this.addGlobalResources(cluster);
  }

  private addGlobalResources(primary: CfnReplicationGroup): void {
    const token = new Secret(this, 'Token', {
      secretName,
      generateSecretString: { excludePunctuation: true },
      replicaRegions: config.regions.filter((region) => region !== this.region).map((region) => ({ region })),
      removalPolicy: RemovalPolicy.RETAIN,
    });
    primary.node.addDependency(token);
    // Before you change this resource, make `members` match the actual members and roles. See docs/terraform.md.
    new CfnGlobalReplicationGroup(this, 'GlobalDatastore', {
      globalReplicationGroupIdSuffix: globalDatastoreSuffix,
      members: [{ replicationGroupId: primary.ref, replicationGroupRegion: this.region, role: 'PRIMARY' }],
    });
  }
}
