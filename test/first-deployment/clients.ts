import { ElastiCache } from '@aws-sdk/client-elasticache';
import { KMS } from '@aws-sdk/client-kms';
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { SSM } from '@aws-sdk/client-ssm';
import { callEc2 } from '../../functions/aws/ec2.ts';

export const [home, recovery] = ['us-east-1', 'us-west-2'];

/** An administrator's clients for one Region of the emulator. */
export const connectToEmulator = (endpoint: string, region: string) => {
  const options = { endpoint, region, credentials: { accessKeyId: 'emulated', secretAccessKey: 'emulated' } };
  const elasticache = new ElastiCache(options);
  const ec2 = async (Action: string, parameters: Record<string, string> = {}) =>
    (await callEc2(elasticache, { Action, Version: '2016-11-15', ...parameters }, endpoint))[`${Action}Response`];
  return {
    region,
    elasticache,
    ec2,
    secrets: new SecretsManager(options),
    ssm: new SSM(options),
    kms: new KMS(options),
  };
};

export type Clients = ReturnType<typeof connectToEmulator>;
