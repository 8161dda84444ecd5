import { Stack } from 'aws-cdk-lib';
import { ManagedPolicy, Policy, type PolicyDocument, Role } from 'aws-cdk-lib/aws-iam';
import type { IConstruct } from 'constructs';
import { policyTooLong } from '../not-synthesised.ts';

/**
 * IAM's limits: the characters in all inline policies of a role together, the characters in one managed policy, and the
 * managed policies of a role. White space does not count.
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
 */
const max = { inline: 10_240, managed: 6_144, attached: 10 };

/** Makes the synthesis fail for policies that IAM would reject in the middle of a deployment. */
export const refuseLongPolicies = (scope: IConstruct): void =>
  scope.node.addValidation({
    validate: () =>
      scope.node
        .findAll()
        .flatMap((each) => problemOf(each) ?? [])
        .map((text) => `${policyTooLong}: ${text}`),
  });

const problemOf = (construct: IConstruct): string | undefined => {
  if (construct instanceof Policy) return problem(construct, lengthOf(construct, construct.document), max.inline);
  if (construct instanceof ManagedPolicy)
    return problem(construct, lengthOf(construct, construct.document), max.managed);
  if (!(construct instanceof Role)) return undefined;
  const overflow = construct.node.findAll().filter((each) => each instanceof ManagedPolicy);
  return overflow.length > max.attached
    ? `${construct.node.path}: a role takes ${max.attached} managed policies, and this one needs ${overflow.length}`
    : undefined;
};

const problem = ({ node }: IConstruct, length: number, limit: number): string | undefined =>
  length > limit ? `${node.path}: IAM takes ${limit} characters here, and this policy has ${length}` : undefined;

/** Counts 120 characters for each reference, which the deployment replaces with an ARN. */
const lengthOf = (scope: IConstruct, document: PolicyDocument): number =>
  JSON.stringify(Stack.of(scope).resolve(document)).replace(/\{"(?:Ref|Fn::GetAtt)":[^}]*\}/g, 'x'.repeat(120)).length;
