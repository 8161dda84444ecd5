import type { GetCallerIdentityCommandInput, GetCallerIdentityCommandOutput } from '@aws-sdk/client-sts';
import type { Call, Service } from '../service.ts';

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

/** Simulates AWS STS. Only GetCallerIdentity is supported. */
export const createSts = (): { readonly service: Service } => ({
  service: {
    id: 'sts',
    operations: { GetCallerIdentity: (_input: GetCallerIdentityCommandInput, call) => getCallerIdentity(call) },
  },
});
