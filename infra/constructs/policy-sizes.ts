import { Stack } from 'aws-cdk-lib';
import { ManagedPolicy, Policy, type PolicyDocument, Role } from 'aws-cdk-lib/aws-iam';
import type { IConstruct } from 'constructs';
import { policyTooLong } from '../not-synthesised.ts';

/**
 * The IAM limits on the total characters in a role's inline policies, the characters in one managed policy, and the
 * number of managed policies per role. White space is not counted.
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
 */
const iamLimits = { inline: 10_240, managed: 6_144, attached: 10 };

/** Fails synthesis for policies that IAM would reject in the middle of a deployment. */
export const validatePolicySizes = (scope: IConstruct): void =>
  scope.node.addValidation({
    validate: () =>
      scope.node
        .findAll()
        .flatMap((child) => findSizeProblem(child) ?? [])
        .map((text) => `${policyTooLong}: ${text}`),
  });

const findSizeProblem = (construct: IConstruct): string | undefined => {
  if (construct instanceof Policy)
    return checkLength(construct, getPolicyLength(construct, construct.document), iamLimits.inline);
  if (construct instanceof ManagedPolicy)
    return checkLength(construct, getPolicyLength(construct, construct.document), iamLimits.managed);
  if (!(construct instanceof Role)) return undefined;
  const overflow = construct.node.findAll().filter((child) => child instanceof ManagedPolicy);
  return overflow.length > iamLimits.attached
    ? `${construct.node.path}: a role can have ${iamLimits.attached} managed policies, but this one needs ${overflow.length}`
    : undefined;
};

const checkLength = ({ node }: IConstruct, length: number, limit: number): string | undefined =>
  length > limit ? `${node.path}: IAM allows ${limit} characters, but this policy has ${length}` : undefined;

/** Counts 120 characters for each reference, which is replaced with an ARN during deployment. */
const getPolicyLength = (scope: IConstruct, document: PolicyDocument): number =>
  JSON.stringify(Stack.of(scope).resolve(document)).replace(/\{"(?:Ref|Fn::GetAtt)":[^}]*\}/g, 'x'.repeat(120)).length;
