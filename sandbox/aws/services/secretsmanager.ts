import { createHash } from 'node:crypto';
import type { GetSecretValueRequest, GetSecretValueResponse } from '@aws-sdk/client-secrets-manager';
import type { Clock } from '../../clock.ts';
import { AwsError, type Call, type Service } from '../service.ts';

interface SecretsManager extends Service {
  /** Stores a secret value in one Region, by name or full ARN, and returns the ARN. Earlier values are not retained. */
  readonly putSecret: (region: string, id: string, value: string) => string;
}

interface Secret {
  readonly arn: string;
  readonly name: string;
  readonly value: string;
  readonly versionId: string;
  readonly createdAt: number;
}

/**
 * Reads secrets by name, by ARN, or by ARN without the six-character suffix. Values are never written to the history.
 */
export const createSecretsManager = ({ clock, account }: { clock: Clock; account: string }): SecretsManager => {
  const regions = new Map<string, Map<string, Secret>>();
  const getSecretValue = (request: GetSecretValueRequest, { region }: Call): GetSecretValueResponse => {
    const { SecretId = '', VersionId, VersionStage = 'AWSCURRENT' } = request;
    const regionSecrets = [...(regions.get(region)?.values() ?? [])];
    const secret = regionSecrets.find(({ name, arn }) => [name, arn, arn.slice(0, -7)].includes(SecretId));
    if (!secret) throw notFoundError("Secrets Manager can't find the specified secret.");
    if (VersionId !== undefined && VersionId !== secret.versionId)
      throw notFoundError(`Secrets Manager can't find the specified secret value for VersionId: ${VersionId}`);
    if (VersionStage !== 'AWSCURRENT')
      throw notFoundError(`Secrets Manager can't find the specified secret value for staging label: ${VersionStage}`);
    return {
      ARN: secret.arn,
      Name: secret.name,
      VersionId: secret.versionId,
      SecretString: secret.value,
      VersionStages: ['AWSCURRENT'],
      CreatedDate: new Date(secret.createdAt),
    };
  };
  return {
    id: 'secretsmanager',
    operations: { GetSecretValue: getSecretValue },
    putSecret: (region, id, value) => {
      const [, name = id] = /^arn:.*:secret:(.+)-\w{6}$/.exec(id) ?? [];
      const secrets = regions.get(region) ?? new Map<string, Secret>();
      const arn = name === id ? (secrets.get(name)?.arn ?? buildSandboxSecretArn({ region, account, name })) : id;
      const createdAt = clock.now();
      const versionId = toUuid(`${arn} ${createdAt} ${value}`);
      regions.set(region, secrets.set(name, { arn, name, value, versionId, createdAt }));
      return arn;
    },
  };
};

/**
 * Builds a secret's ARN. AWS chooses the last six characters at random, but the sandbox derives them from the Region
 * and the name.
 */
export const buildSandboxSecretArn = ({
  region,
  account,
  name,
}: {
  region: string;
  account: string;
  name: string;
}): string => `arn:aws:secretsmanager:${region}:${account}:secret:${name}-${sha256(`${region} ${name}`).slice(0, 6)}`;

const notFoundError = (message: string): AwsError => new AwsError('ResourceNotFoundException', message);
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
const toUuid = (text: string): string =>
  sha256(text).replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*$/, '$1-$2-4$3-8$4-$5');
