import { RemovalPolicy, Tags } from 'aws-cdk-lib';
import { ManagedPolicy, PermissionsBoundary } from 'aws-cdk-lib/aws-iam';
import type { LogGroupProps } from 'aws-cdk-lib/aws-logs';
import { CfnHealthCheck } from 'aws-cdk-lib/aws-route53';
import type { Construct } from 'constructs';
import { getRegionPartition } from '../../functions/contract/aws-regions.ts';
import type { Config } from '../../functions/contract/config.ts';
import { defaultLogRetentionDays } from '../../functions/contract/platform.ts';
import { createArnBuilder, type RegionContext } from './region-context.ts';

/**
 * A health check can have ten tags, and one is reserved for the `Name` that the runbook uses to find it.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/API_ChangeTagsForResource.html
 */
const maxHealthCheckTags = 9;

/**
 * The resource types that may reject tags in a Region, which would fail the deployment. GovCloud and China do not
 * support tags on event source mappings, and the CloudFormation schema for China does not support them on dashboards.
 * https://docs.aws.amazon.com/govcloud-us/latest/UserGuide/govcloud-lambda.html
 */
export const listUntaggableTypes = (region: string): readonly string[] =>
  (getRegionPartition(region) ?? 'aws') === 'aws'
    ? []
    : ['AWS::Lambda::EventSourceMapping', 'AWS::CloudWatch::Dashboard'];

/** Applies the configured tags to all resources under `scope`, and the configured permissions boundary to all roles. */
export const applyPlatformSettings = (scope: Construct, context: RegionContext): void => {
  const { tags = {}, permissionsBoundary } = context.config;
  const healthCheckTagKeys = Object.keys(tags)
    .filter((key) => key !== 'Name')
    .slice(0, maxHealthCheckTags);
  for (const [key, value] of Object.entries(tags)) {
    const excludedTypes = healthCheckTagKeys.includes(key) ? [] : [CfnHealthCheck.CFN_RESOURCE_TYPE_NAME];
    Tags.of(scope).add(key, value, {
      excludeResourceTypes: [...excludedTypes, ...listUntaggableTypes(context.region)],
    });
  }
  if (permissionsBoundary === undefined) return;
  const boundary = ManagedPolicy.fromManagedPolicyArn(
    scope,
    'Boundary',
    createArnBuilder(context).policy(permissionsBoundary),
  );
  PermissionsBoundary.of(scope).apply(boundary);
};

/** The retention and removal policy for a log group. */
export const getLogGroupProps = ({ logRetention = defaultLogRetentionDays }: Config): LogGroupProps => ({
  retention: logRetention,
  removalPolicy: RemovalPolicy.DESTROY,
});
