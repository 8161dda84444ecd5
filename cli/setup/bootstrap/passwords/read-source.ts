import { isDeepStrictEqual } from 'node:util';
import {
  DescribeSecretCommand,
  GetResourcePolicyCommand,
  GetSecretValueCommand,
  SecretsManagerClient,
} from '@aws-sdk/client-secrets-manager';
import { GetParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { isSecretArn } from '../../../../functions/contract/cache-access.ts';
import { parseJson } from '../../../../functions/contract/parse-json.ts';
import type { Credentials } from '../../../../functions/contract/touch.ts';
import { isDenial } from '../../../../functions/shared/call-result.ts';
import { credentialFormats, parseCredentials } from '../../../../functions/shared/credentials.ts';
import { UsageError } from '../../../output/usage-error.ts';
import { type BootstrapContext, callRegion } from '../context.ts';
import { describeSource, type PasswordSource } from './source.ts';

export interface Password {
  readonly credentials: Credentials;
  readonly source?: PasswordSource;
  /** By Region, the user's secret or its replica, if the functions can read the password from it. */
  readonly readable?: Readonly<Record<string, string>>;
  readonly isRotated?: boolean;
}

/** Reads a password with the operator's permissions, so that no key policy has to change. Throws `UsageError`. */
export const readSource = async (context: BootstrapContext, source: PasswordSource): Promise<Password> => {
  const { key, service, account } = source;
  const text = await readValue(context, source);
  if (text === undefined)
    throw new UsageError(`${source.arn} does not exist or has no value: specify another source with --password-from`);
  const value = key === undefined ? text : Object(parseJson(text))[key];
  if (typeof value !== 'string')
    throw new UsageError(`the secret ${source.name} has no key ${key}: correct it in --password-from`);
  const remedy =
    service === 'ssm' || key !== undefined
      ? 'specify another source with --password-from'
      : 'choose one by adding :KEY:: to the ARN in --password-from';
  if (!source.isConfigured) assertOnePassword(value, { place: describeSource(source), remedy });
  const [selected, whole] = [parsePassword(value, describeSource(source)), parseCredentials(text)];
  // The user name may be under another key.
  const credentials = whole?.password === selected.password && !selected.username ? whole : selected;
  if (service === 'ssm' || account !== context.deployment.account) return { credentials, source };
  const { readable, isRotated } = await inspectSecret(context, source);
  // IAM cannot limit the functions to the key that the user chose.
  const hasOtherKeys =
    key !== undefined && listJsonEntries(text).some(([name, other]) => name !== key && other !== credentials.username);
  return {
    credentials,
    source,
    isRotated,
    ...(isDeepStrictEqual(whole, credentials) && !hasOtherKeys && { readable }),
  };
};

/** Parses a password that was typed or piped. Throws `UsageError`. Pure. */
export const parseInput = (text: string, place: string): Credentials => {
  assertOnePassword(text, { place, remedy: "give only the cache's password" });
  return parsePassword(text, place);
};

/** `parseCredentials` prefers the key `password`, which may belong to a database. */
const assertOnePassword = (
  text: string,
  { place, remedy }: { readonly place: string; readonly remedy: string },
): void => {
  const found = listJsonEntries(text).flatMap(([key, value]) => {
    const password = parseCredentials(JSON.stringify({ [key]: value }))?.password;
    return password ? { key, password } : [];
  });
  if (new Set(found.map(({ password }) => password)).size > 1)
    throw new UsageError(`${place} has different passwords in ${found.map(({ key }) => key).join(' and ')}: ${remedy}`);
};

const listJsonEntries = (text: string): readonly (readonly [string, unknown])[] =>
  Object.entries(Object(parseJson(text)));

/** Throws `UsageError` unless the text has a password that ElastiCache could have accepted. Pure. */
export const parsePassword = (text: string, place: string): Credentials => {
  const credentials = parseCredentials(text);
  if (!credentials) throw new UsageError(`${place}: expected ${credentialFormats}`);
  if (credentials.password.length < 16 || credentials.password.length > 128)
    throw new UsageError(`${place}: expected the cache's password, which has 16 to 128 characters`);
  if (/[/"@]/.test(credentials.password))
    throw new UsageError(
      `${place}: a cache's password cannot contain /, " or @. To refer to a secret or a parameter, use its ARN`,
    );
  return credentials;
};

/** Reads a secret or a parameter. Undefined if it does not exist or has no value. Throws `UsageError`. */
export const readValue = (
  context: BootstrapContext,
  { service, region, arn }: Pick<PasswordSource, 'service' | 'region' | 'arn'>,
): Promise<string | undefined> =>
  callRegion(context, region, async () => {
    const { connect } = context.aws;
    try {
      return service === 'ssm'
        ? (await connect(SSMClient, region).send(new GetParameterCommand({ Name: arn, WithDecryption: true })))
            .Parameter?.Value
        : (await connect(SecretsManagerClient, region).send(new GetSecretValueCommand({ SecretId: arn }))).SecretString;
    } catch (error) {
      if (['ResourceNotFoundException', 'ParameterNotFound'].includes(Object(error).name)) return undefined;
      // A JSON parser's error message quotes the response.
      throw error instanceof SyntaxError ? new Error('the response is incomplete or malformed') : error;
    }
  });

/** One entry of `access.auth.secret`. `id` is a name or an ARN. */
export interface ConfiguredSecret {
  readonly region: string;
  readonly id: string;
}

/** Returns a secret's complete ARN, which takes a call only for a name. Throws `UsageError`. */
export const resolveSecretArn = async (
  context: BootstrapContext,
  { region, id }: ConfiguredSecret,
): Promise<string> => {
  if (isSecretArn(id)) return id;
  const client = context.aws.connect(SecretsManagerClient, region);
  const secret = await callRegion(context, region, () =>
    client
      .send(new DescribeSecretCommand({ SecretId: id }))
      .catch((error: unknown) =>
        Object(error).name === 'ResourceNotFoundException' ? undefined : Promise.reject(error),
      ),
  );
  if (secret?.ARN) return secret.ARN;
  throw new UsageError(`the secret ${id} does not exist in ${region}: create it, or correct access.auth.secret`);
};

/** A customer managed key or a Deny in the secret's policy may lock the functions out. In doubt, they get a copy. */
const inspectSecret = async (context: BootstrapContext, { region, arn: SecretId }: PasswordSource) => {
  const client = context.aws.connect(SecretsManagerClient, region);
  const [secret, policy] = await callRegion(context, region, () =>
    Promise.all([
      client.send(new DescribeSecretCommand({ SecretId })).catch(ignoreDenial),
      client.send(new GetResourcePolicyCommand({ SecretId })).catch(ignoreDenial),
    ]),
  );
  const { ARN, KmsKeyId, ReplicationStatus = [], RotationEnabled: isRotated = false } = { ...secret };
  if (!ARN || !policy || policy.ResourcePolicy?.includes('"Deny"')) return { readable: {}, isRotated };
  const entries = [{ Region: region, KmsKeyId }, ...ReplicationStatus.filter(({ Status }) => Status === 'InSync')]
    .filter(({ KmsKeyId: key }) => !key || key.endsWith('alias/aws/secretsmanager'))
    .map(({ Region = '' }) => [Region, ARN.split(':').with(3, Region).join(':')] as const);
  return { readable: Object.fromEntries(entries), isRotated };
};

/** These permissions are optional. A transient failure must not decide which secret the configuration names. */
const ignoreDenial = (error: unknown): undefined => {
  if (isDenial(Object(error).name)) return undefined;
  throw error;
};
