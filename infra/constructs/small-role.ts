import {
  type AddToPrincipalPolicyResult,
  PolicyDocument,
  type PolicyStatement,
  Role,
  type RoleProps,
} from 'aws-cdk-lib/aws-iam';
import type { Construct } from 'constructs';

/**
 * A role with an embedded inline policy, which saves one of a stack's 500 resources. Use it only for a policy that does
 * not grow with the configuration, because the CDK cannot split the policy if it exceeds the IAM limit.
 *
 * An update from a `Role` adds this policy first and deletes the old one by name at the end. The names must therefore
 * differ, and both policies together must fit within the IAM limit for a role's inline policies.
 */
export class SmallRole extends Role {
  private readonly document: PolicyDocument;

  constructor(scope: Construct, id: string, { assumedBy }: Pick<RoleProps, 'assumedBy'>) {
    const document = new PolicyDocument();
    super(scope, id, { assumedBy, inlinePolicies: { Grants: document } });
    this.document = document;
  }

  override addToPrincipalPolicy(statement: PolicyStatement): AddToPrincipalPolicyResult {
    this.document.addStatements(statement);
    return { statementAdded: true, policyDependable: this };
  }
}
