import { randomUUID } from 'node:crypto';
import { CloudFormation } from '@aws-sdk/client-cloudformation';
import { IAM } from '@aws-sdk/client-iam';
import { STS } from '@aws-sdk/client-sts';
import type { Config } from '../../../functions/contract/config.ts';
import type { AwsOptions } from './account.ts';

type Policy = 'Operator' | 'Approver' | 'Reader';

/** Creates a role that has only these policies of each stack, and assumes it. */
export const assumeNewRole = async (
  { aws, config }: { readonly aws: AwsOptions; readonly config: Config },
  policies: readonly Policy[],
) => {
  const [iam, RoleName] = [new IAM(aws('us-east-1')), [...policies, randomUUID()].join('-')];
  const trust = {
    Effect: 'Allow',
    Principal: { AWS: `arn:aws:iam::${config.account}:root` },
    Action: 'sts:AssumeRole',
  };
  const AssumeRolePolicyDocument = JSON.stringify({ Version: '2012-10-17', Statement: [trust] });
  const { Role } = await iam.createRole({ RoleName, AssumeRolePolicyDocument });
  for (const region of [...config.regions, config.witness ?? []].flat()) {
    const { Stacks = [] } = await new CloudFormation(aws(region)).describeStacks({});
    for (const { OutputKey, OutputValue } of Stacks.flatMap(({ Outputs = [] }) => Outputs))
      if (policies.some((policy) => OutputKey === `${policy}PolicyArn`))
        await iam.attachRolePolicy({ RoleName, PolicyArn: OutputValue });
  }
  const session = await new STS(aws('us-east-1')).assumeRole({ RoleArn: Role?.Arn, RoleSessionName: 'on-call' });
  const { AccessKeyId = '', SecretAccessKey = '', SessionToken = '' } = session.Credentials ?? {};
  return {
    credentials: { accessKeyId: AccessKeyId, secretAccessKey: SecretAccessKey, sessionToken: SessionToken },
    env: { AWS_ACCESS_KEY_ID: AccessKeyId, AWS_SECRET_ACCESS_KEY: SecretAccessKey, AWS_SESSION_TOKEN: SessionToken },
  };
};
