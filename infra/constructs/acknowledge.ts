import { Validations } from 'aws-cdk-lib';
import type { IConstruct } from 'constructs';

/** Records for cdk-nag why a wildcard in the policies under `scope` is intentional. */
export const acknowledgeWildcard = (
  scope: IConstruct,
  {
    actions = [],
    resources,
    reason,
  }: { readonly actions?: readonly string[]; readonly resources: readonly string[]; readonly reason: string },
): void => {
  const findings = [
    ...resources.map((resource) => `Resource::${resource}`),
    ...actions.filter((action) => action.includes('*')).map((action) => `Action::${action}`),
  ];
  for (const finding of findings)
    Validations.of(scope).acknowledge({
      id: `AwsSolutions::AwsSolutions-IAM5[${finding}]`,
      reason,
    });
};
