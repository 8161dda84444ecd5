import type { AddToPrincipalPolicyResult, PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { getPartSid } from './grants/grant.ts';
import { OrderedRole } from './ordered-role.ts';

/**
 * A role that several functions share. Duplicate statements are added only once. A Deny applies to all of the
 * functions, so add one only if all of them declare it.
 */
export class SharedRole extends OrderedRole {
  private readonly contents = new Set<string>();
  private readonly sids = new Set<string>();

  override addToPrincipalPolicy(statement: PolicyStatement): AddToPrincipalPolicyResult {
    const content = JSON.stringify({ ...statement.toStatementJson(), Sid: undefined });
    if (this.contents.has(content)) return { statementAdded: true, policyDependable: this };
    this.contents.add(content);
    if (statement.sid !== undefined) statement.sid = this.takeSid(statement.sid);
    return super.addToPrincipalPolicy(statement);
  }

  /** Two functions can have the same grant for different resources, and IAM rejects a policy with duplicate Sids. */
  private takeSid(preferred: string): string {
    let index = 0;
    while (this.sids.has(getPartSid(preferred, index))) index += 1;
    const sid = getPartSid(preferred, index);
    this.sids.add(sid);
    return sid;
  }
}
