import { Validations } from 'aws-cdk-lib';
import type { IConstruct } from 'constructs';

/**
 * Records for cdk-nag why a wildcard in the policies under `scope` is intentional. Does nothing in CDK versions before
 * 2.269, which do not have `Validations`.
 */
export const acknowledgeWildcard = (
  scope: IConstruct,
  { resources, reason }: { readonly resources: readonly string[]; readonly reason: string },
): void => {
  for (const resource of resources)
    Validations?.of(scope).acknowledge({
      id: `AwsSolutions::AwsSolutions-IAM5[Resource::${resource}]`,
      reason,
    });
};
