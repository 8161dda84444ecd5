import {
  type AddToPrincipalPolicyResult,
  ManagedPolicy,
  type PolicyStatement,
  Role,
  type RoleProps,
} from 'aws-cdk-lib/aws-iam';
import type { Construct } from 'constructs';

/** The estimated sizes at which the CDK splits a role's policy. The CDK must find nothing left to split. */
const maxSizes = { inline: 10_000, managed: 6_000 };

export interface OrderedRoleProps extends RoleProps {
  /** If false, the CDK splits the policy, which can take fewer managed policies. */
  readonly keepsOrder: boolean;
}

/**
 * A role that keeps all of its permissions during a stack update that makes its statements longer.
 *
 * The CDK puts each statement in the first policy that has space, so an update can move statements in both directions,
 * and a statement is missing until both of its policies are updated. This role fills its policies in order, so a
 * statement can only move to a later policy, even from where the CDK put it. Later policies are updated first.
 */
export class OrderedRole extends Role {
  private readonly keepsOrder: boolean;
  private readonly overflow: ManagedPolicy[] = [];
  private freeSize: number = maxSizes.inline;

  constructor(scope: Construct, id: string, { keepsOrder, ...props }: OrderedRoleProps) {
    super(scope, id, props);
    this.keepsOrder = keepsOrder;
  }

  override addToPrincipalPolicy(statement: PolicyStatement): AddToPrincipalPolicyResult {
    if (!this.keepsOrder) return super.addToPrincipalPolicy(statement);
    const arnEstimate: number = this.node.tryGetContext('@aws-cdk/aws-iam.arnSizeEstimate') ?? 150;
    const size = statement._estimateSize({ actionEstimate: 20, arnEstimate });
    if (size >= this.freeSize) this.addOverflowPolicy();
    this.freeSize -= size;
    const policy = this.overflow.at(-1);
    if (!policy) return super.addToPrincipalPolicy(statement);
    policy.addStatements(statement);
    return { statementAdded: true, policyDependable: policy };
  }

  /** The ID and the description are the CDK's, because changing either would replace a deployed policy. */
  private addOverflowPolicy(): void {
    const previous = this.overflow.at(-1) ?? this.node.findChild('DefaultPolicy');
    const policy = new ManagedPolicy(this, `OverflowPolicy${this.overflow.length + 1}`, {
      description: `Part of the policies for ${this.node.path}`,
      roles: [this],
    });
    previous.node.addDependency(policy);
    this.overflow.push(policy);
    this.freeSize = maxSizes.managed;
  }
}
