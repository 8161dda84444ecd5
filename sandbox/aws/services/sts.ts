import type {
  AssumeRoleCommandInput,
  AssumeRoleCommandOutput,
  GetCallerIdentityCommandInput,
  GetCallerIdentityCommandOutput,
} from '@aws-sdk/client-sts';
import type { Clock } from '../../clock.ts';
import type { Iam } from '../../iam.ts';
import type { RoleCredentials } from '../../lambda.ts';
import { AwsError, type Call, type Service } from '../service.ts';

interface Dependencies {
  readonly clock: Pick<Clock, 'now'>;
  readonly iam: Pick<Iam, 'role'>;
  readonly getRoleCredentials: (roleArn: string, session: string) => RoleCredentials;
}

type Identity = Omit<GetCallerIdentityCommandOutput, '$metadata'>;

const getCallerIdentity = ({ account, principal }: Call): Identity => {
  if (principal.kind === 'administrator')
    return { Account: account, UserId: 'AIDASANDBOXADMIN00000', Arn: `arn:aws:iam::${account}:user/administrator` };

  const role = principal.roleArn.split('/').at(-1) ?? principal.roleArn;
  return {
    Account: account,
    UserId: `AROASANDBOXROLE000000:sandbox`,
    Arn: `arn:aws:sts::${account}:assumed-role/${role}/sandbox`,
  };
};

/** The gateway has checked the caller's policies. A missing role is denied like one that does not trust the account. */
const assumeRole = (
  { clock, iam, getRoleCredentials }: Dependencies,
  { RoleArn = '', RoleSessionName = '', DurationSeconds = 3600 }: AssumeRoleCommandInput,
  call: Call,
): Omit<AssumeRoleCommandOutput, '$metadata'> => {
  if (!iam.role(RoleArn)?.trustedArns.includes(`arn:aws:iam::${call.account}:root`)) {
    const message = `User: ${getCallerIdentity(call).Arn} is not authorized to perform: sts:AssumeRole on resource: ${RoleArn}`;
    throw new AwsError('AccessDenied', message, { status: 403 });
  }
  const { accessKeyId, secretAccessKey, sessionToken } = getRoleCredentials(RoleArn, RoleSessionName);
  return {
    Credentials: {
      AccessKeyId: accessKeyId,
      SecretAccessKey: secretAccessKey,
      SessionToken: sessionToken,
      Expiration: new Date(clock.now() + DurationSeconds * 1000),
    },
  };
};

/** Simulates AWS STS. Credentials keep working after their expiration. */
export const createSts = (dependencies: Dependencies): { readonly service: Service } => ({
  service: {
    id: 'sts',
    operations: {
      AssumeRole: (input: AssumeRoleCommandInput, call) => assumeRole(dependencies, input, call),
      GetCallerIdentity: (_input: GetCallerIdentityCommandInput, call) => getCallerIdentity(call),
    },
  },
});
