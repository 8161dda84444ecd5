import { denies } from '../aws/services/s3/policy.ts';
import type { S3 } from '../aws/services/s3.ts';
import type { Authorize, Iam } from '../iam.ts';

interface Dependencies {
  readonly iam: Pick<Iam, 'authorize' | 'role'>;
  readonly account: string;
  readonly getBucketPolicy: S3['getBucketPolicy'];
  /** Whether ElastiCache checks its caller's access to S3 in a forward access session. */
  readonly forwardsSession: () => boolean;
}

/** Evaluates the caller's own policies, and then the bucket's, whose `Deny` also applies to an administrator. */
export const createAuthorizer =
  ({ iam, account, getBucketPolicy, forwardsSession }: Dependencies): Authorize =>
  (principal, access) => {
    if (!access.action.startsWith('s3:')) return iam.authorize(principal, access);
    const tags = principal.kind === 'role' ? iam.role(principal.roleArn)?.tags : undefined;
    const conditions = {
      ...access.conditions,
      ...Object.fromEntries(Object.entries(tags ?? {}).map(([key, value]) => [`aws:PrincipalTag/${key}`, value])),
      'aws:PrincipalAccount': account,
      'aws:PrincipalIsAWSService': 'false',
      'aws:ViaAWSService': String(access.isIndirect === true && forwardsSession()),
    };
    const verdict = iam.authorize(principal, { ...access, conditions });
    if (!verdict.allowed) return verdict;
    const resource = access.resources.find((arn) =>
      denies(getBucketPolicy(/:::([^/]+)/.exec(arn)?.[1] ?? ''), { action: access.action, resource: arn }, conditions),
    );
    return resource === undefined
      ? verdict
      : { allowed: false, resource, reason: 'with an explicit deny in a resource-based policy' };
  };
