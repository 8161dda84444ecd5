import { RemovalPolicy } from 'aws-cdk-lib';
import { AnyPrincipal, PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { CfnHealthCheck, CfnRecordSetGroup } from 'aws-cdk-lib/aws-route53';
import { BlockPublicAccess, Bucket, BucketEncryption, type IBucket } from 'aws-cdk-lib/aws-s3';
import { Construct } from 'constructs';
import type { Takeover } from '../functions/contract/cache-access.ts';
import type { Config, Dns } from '../functions/contract/config.ts';
import { InvalidConfig } from '../functions/contract/define-config.ts';
import { deploymentNames } from '../functions/contract/deployment.ts';
import { names } from '../functions/contract/names.ts';
import type { Region } from '../functions/contract/region.ts';
import { getTakeover, getTakeoverForRegion } from '../functions/contract/takeover.ts';
import { acknowledgeNoAccessLog } from './constructs/backup-buckets.ts';
import { healthCheckerRanges } from './constructs/health-checker-ranges.ts';
import { applyPlatformSettings } from './constructs/platform.ts';
import { resolveConfig, resolveStackContext } from './constructs/stack-context.ts';

export interface GlobalDatastoreTakeoverProps {
  /** The result of `defineConfig`. Use the same configuration in every Region. */
  readonly config: Config;
  /** @default - the stack's Region */
  readonly region?: Region;
}

/** Lists the Regions that are the takeover Region of a datastore. */
export const listTakeoverRegions = ({ datastores }: Config): readonly Region[] => [
  ...new Set(Object.values(datastores).flatMap((datastore) => getTakeover(datastore)?.region ?? [])),
];

/**
 * Clients use the DNS names, and anyone who claims the bucket name could raise flags, so these resources are deleted
 * only when a first deployment rolls back.
 */
const removalPolicy = RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE;

/**
 * The `dns.takeover` names whose takeover Region is this stack's Region, with their health checks and the bucket for
 * their flags. Put it in its own stack, because it depends on the Route 53 control plane and the other stacks must be
 * deployable without it.
 */
export class GlobalDatastoreTakeover extends Construct {
  /** The bucket for the takeover flags. Anyone who can write an object to it can point clients to this Region. */
  readonly bucket: IBucket;

  constructor(scope: Construct, id: string, props: GlobalDatastoreTakeoverProps) {
    super(scope, id);
    const config = resolveConfig(props.config);
    const allowedRegions = listTakeoverRegions(config);
    if (allowedRegions.length === 0) throw new InvalidConfig(['datastores: expected one with dns.takeover, got none']);
    const { region } = resolveStackContext(this, { ...props, config, allowedRegions });
    applyPlatformSettings(this, { config, region });
    const bucketName = deploymentNames(config).flagBucket(region);
    this.bucket = createFlagBucket(this, bucketName);

    // The global S3 endpoint may respond with a redirect, which a health check would interpret as a raised flag.
    const host = `${bucketName}.s3.${region}.amazonaws.com`;
    const { stem } = deploymentNames(config);
    const canaryCheck = createFlagHealthCheck(this, 'CanaryCheck', { stem, host, flag: names.canaryFlag });
    canaryCheck.node.addDependency(this.bucket);
    for (const [flag, { dns }] of Object.entries(config.datastores)) {
      const takeover = getTakeoverForRegion({ dns }, region);
      if (dns === 'none' || !takeover) continue;
      const check = createFlagHealthCheck(this, `Check-${flag}`, { stem, host, flag });
      const pair = createFailoverRecordPair(this, `Name-${flag}`, { dns, takeover, check });
      for (const resource of [check, pair]) resource.applyRemovalPolicy(removalPolicy);
      // `Reconcile` writes the canary flag as soon as its name resolves, and a rollback cannot delete a bucket that is
      // not empty.
      canaryCheck.node.addDependency(pair);
      const canary = { ...takeover, name: names.canaryRecord(takeover.name) };
      createFailoverRecordPair(this, `Canary-${flag}`, { dns, takeover: canary, check: canaryCheck });
    }
  }
}

/** Health checkers do not sign requests, so they cannot read private or KMS-encrypted objects. */
const createFlagBucket = (scope: Construct, bucketName: string): Bucket => {
  const bucket = new Bucket(scope, 'Flags', {
    bucketName,
    encryption: BucketEncryption.S3_MANAGED,
    enforceSSL: true,
    blockPublicAccess: BlockPublicAccess.BLOCK_ALL,
    removalPolicy,
  });
  acknowledgeNoAccessLog(bucket);
  // S3 does not treat a policy as public if it is restricted to ranges narrower than /8.
  // https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html
  bucket.addToResourcePolicy(
    new PolicyStatement({
      sid: 'Route53HealthCheckers',
      principals: [new AnyPrincipal()],
      actions: ['s3:GetObject'],
      resources: [bucket.arnForObjects('*')],
      conditions: { IpAddress: { 'aws:SourceIp': healthCheckerRanges } },
    }),
  );
  return bucket;
};

/**
 * Creates an inverted health check, which is unhealthy only while the flag is visible, so that an S3 outage does not
 * move clients. A new inverted check starts out unhealthy. Changing its ID, type or interval would replace it and point
 * all clients to the takeover Region.
 * https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/dns-failover-determining-health-of-endpoints.html
 */
const createFlagHealthCheck = (
  scope: Construct,
  id: string,
  { stem, host, flag }: Readonly<Record<'stem' | 'host' | 'flag', string>>,
): CfnHealthCheck =>
  new CfnHealthCheck(scope, id, {
    healthCheckConfig: {
      type: 'HTTPS',
      fullyQualifiedDomainName: host,
      port: 443,
      resourcePath: `/${flag}`,
      enableSni: true,
      requestInterval: 30,
      failureThreshold: 1,
      inverted: true,
    },
    healthCheckTags: [{ key: 'Name', value: `${stem}-flag-${flag}` }],
  });

interface FailoverPairProps {
  readonly dns: Exclude<Dns, 'none'>;
  readonly takeover: Takeover;
  readonly check: CfnHealthCheck;
}

/**
 * Creates a failover record pair that resolves to the DNS record while the check is healthy, and to the takeover
 * Region's endpoint otherwise.
 */
const createFailoverRecordPair = (
  scope: Construct,
  id: string,
  { dns, takeover, check }: FailoverPairProps,
): CfnRecordSetGroup => {
  const cname = { name: takeover.name, type: 'CNAME', ttl: String(dns.ttl) };
  return new CfnRecordSetGroup(scope, id, {
    hostedZoneId: dns.zone,
    recordSets: [
      {
        ...cname,
        setIdentifier: 'record',
        failover: 'PRIMARY',
        resourceRecords: [dns.record],
        healthCheckId: check.attrHealthCheckId,
      },
      { ...cname, setIdentifier: 'refuge', failover: 'SECONDARY', resourceRecords: [takeover.endpoint] },
    ],
  });
};
