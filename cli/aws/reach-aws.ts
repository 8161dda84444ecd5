import { setTimeout } from 'node:timers/promises';
import { getDefaultRoleAssumer, getDefaultRoleAssumerWithWebIdentity } from '@aws-sdk/client-sts';
import { defaultProvider } from '@aws-sdk/credential-provider-node';
import { parseKnownFiles } from '@smithy/core/config';
import { clientOptions } from '../../functions/aws/clients.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Runtime } from '../../functions/middleware/runtime.ts';
import type { Credentials, Transport } from '../../functions/middleware/transport.ts';
import type { CallResult } from '../../functions/ports.ts';
import { attempt, failureKindOf } from '../../functions/shared/call-result.ts';
import type { Connect } from '../../report/aws/connect.ts';
import { asked } from '../failure.ts';
import { known } from '../nearest.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { describeEndpoints, forceEndpoint } from './endpoints.ts';
import { readNetwork, transportOver } from './network.ts';
import { playedAt, sandboxAddress } from './sandbox.ts';

/** The options that decide which AWS endpoint and which credentials are used, and how long an answer may take. */
export interface Access {
  readonly profile?: string | undefined;
  readonly sandbox?: true | undefined;
  readonly port?: string | undefined;
  /** In seconds. */
  readonly timeout?: number | undefined;
}

/** The way from this machine to AWS, or to what stands in its place. */
export interface Aws {
  /** What the functions' adapters need to call it. */
  readonly link: Pick<Runtime, 'credentials' | 'transport' | 'log'>;
  /** SDK clients for calls that the functions' adapters do not make. */
  readonly connect: Connect;
  /** The result of a call, or `dark` if it takes longer than `--timeout`. */
  readonly inTime: <T>(who: string, call: Promise<CallResult<T>>) => Promise<CallResult<T>>;
  /** What people were told about where calls go, if not to AWS's own endpoints. */
  readonly notices: readonly Line[];
}

const usualTimeoutSeconds = 2.5;

/** Logs nothing: a failed call is reported where its answer is missing. */
const log: Runtime['log'] = { info: () => {}, warn: () => {} };

/**
 * Finds the endpoints, the network and the credentials, once for all Regions. `regions` are those in which a role may
 * be assumed, in that order. Throws `UsageError` if there are no credentials.
 */
export const reachAws = async (access: Access, regions: readonly Region[]): Promise<Aws> => {
  const { sandbox, port, profile, timeout } = access;
  if (profile !== undefined && !sandbox) await chooseProfile(profile);
  const notices = sandbox ? [await chooseSandbox(port)] : (await describeEndpoints()).map(warning);
  terminal.say(...notices);
  const transport = transportOver(sandbox ? {} : await readNetwork(), (timeout ?? 0) * 1000);
  const credentials = sandbox ? sandboxKeys : credentialsVia(transport, regions);
  await asked({ region: 'STS', account: 'unknown', profile }, credentials);
  const link = { credentials, transport, log };
  return {
    link,
    connect: (Constructor, region) => new Constructor(clientOptions(link, region, 'here')),
    inTime: within(timeout ?? usualTimeoutSeconds),
    notices,
  };
};

const warning = (text: string): Line => ({ text, style: 'warn' });

/** Limits the time of a call. */
export const within =
  (seconds: number): Aws['inTime'] =>
  (who, call) => {
    const dark = { outcome: 'dark', detail: `${who} did not answer within ${seconds} s` } as const;
    return Promise.race([call, setTimeout(seconds * 1000, dark, { ref: false })]);
  };

/** What became of a call that may reject, or take longer than `--timeout`. Never rejects. */
export const askInTime = <T>({ inTime }: Pick<Aws, 'inTime'>, who: string, call: () => Promise<T>) =>
  inTime(who, attempt(call));

const chooseProfile = async (profile: string): Promise<void> => {
  // For a profile that does not exist, the SDK would go on to other credentials, such as the role of this machine.
  const sections = Object.keys(await parseKnownFiles({}));
  known(
    'profile',
    profile,
    sections.filter((name) => !/^(sso-session|services)\./.test(name)),
  );
  // The SDK reads a profile's endpoints only if the environment names the profile.
  process.env.AWS_PROFILE = profile;
};

/** The sandbox accepts any keys. AWS would reject these. */
const sandboxKeys = async () => ({ accessKeyId: 'sandbox', secretAccessKey: 'sandbox' });

const chooseSandbox = async (port: string | undefined): Promise<Line> => {
  const address = sandboxAddress(port);
  forceEndpoint(address);
  await playedAt(address);
  return { text: `On the sandbox at ${address}, not on AWS.`, style: 'dim' };
};

/** Longer than for other calls, because no command works without credentials. */
const deadlines = { connectionTimeout: 3000, requestTimeout: 10_000, maxAttempts: 2 };

/**
 * The credentials that the AWS CLI would find, for all Regions. A role is assumed in the first of `regions` whose STS
 * answers, so that a lost Region locks nobody out.
 */
const credentialsVia = (transport: Transport, regions: readonly Region[]): (() => Promise<Credentials>) => {
  const network = () => ({ requestHandler: transport(deadlines), maxAttempts: deadlines.maxAttempts });
  return defaultProvider({
    // No Region here: it would outrank `sso_region`, the only Region in which IAM Identity Center knows the session.
    clientConfig: network(),
    roleAssumer: (source, role) =>
      inFirstThatAnswers(regions, (region) => getDefaultRoleAssumer({ ...network(), region })(source, role)),
    roleAssumerWithWebIdentity: (role) =>
      inFirstThatAnswers(regions, (region) => getDefaultRoleAssumerWithWebIdentity({ ...network(), region })(role)),
    mfaCodeProvider: (device) => terminal.ask(`MFA code for ${device}: `),
  });
};

const inFirstThatAnswers = async <T>(
  [region = '', ...others]: readonly Region[],
  call: (region: Region) => Promise<T>,
): Promise<T> => {
  try {
    return await call(region);
  } catch (error) {
    if (others.length === 0 || failureKindOf(error) !== 'dark') throw error;
    return inFirstThatAnswers(others, call);
  }
};
