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

/** The options that select the AWS endpoint, the credentials and the timeout. */
export interface Access {
  readonly profile?: string | undefined;
  readonly sandbox?: true | undefined;
  readonly port?: string | undefined;
  /** In seconds. */
  readonly timeout?: number | undefined;
}

/** The connection to AWS, or to a substitute such as the sandbox. */
export interface Aws {
  /** The settings that the functions' adapters need to call AWS. */
  readonly link: Pick<Runtime, 'credentials' | 'transport' | 'log'>;
  /** SDK clients for calls that the functions' adapters do not make. */
  readonly connect: Connect;
  /** Returns the result of a call, or `dark` (unreachable) if the call takes longer than `--timeout`. */
  readonly inTime: <T>(who: string, call: Promise<CallResult<T>>) => Promise<CallResult<T>>;
  /** The notices that were printed about endpoint overrides. */
  readonly notices: readonly Line[];
}

const usualTimeoutSeconds = 2.5;

/** Discards log output. A failed call is reported where its result would have been shown. */
const log: Runtime['log'] = { info: () => {}, warn: () => {} };

/**
 * Resolves the endpoints, network settings and credentials once for all Regions. `regions` lists the Regions in which a
 * role may be assumed, in order of preference. Throws `UsageError` if there are no credentials.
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

/** Applies a timeout to a call. */
export const within =
  (seconds: number): Aws['inTime'] =>
  (who, call) => {
    const dark = { outcome: 'dark', detail: `${who} did not respond within ${seconds} s` } as const;
    return Promise.race([call, setTimeout(seconds * 1000, dark, { ref: false })]);
  };

/** Returns the outcome of a call that may reject or exceed `--timeout`. Never rejects. */
export const askInTime = <T>({ inTime }: Pick<Aws, 'inTime'>, who: string, call: () => Promise<T>) =>
  inTime(who, attempt(call));

const chooseProfile = async (profile: string): Promise<void> => {
  // If the profile does not exist, the SDK would fall back to other credentials, such as the instance role.
  const sections = Object.keys(await parseKnownFiles({}));
  known(
    'profile',
    profile,
    sections.filter((name) => !/^(sso-session|services)\./.test(name)),
  );
  // The SDK reads a profile's endpoints only if the profile is set in the environment.
  process.env.AWS_PROFILE = profile;
};

/** The sandbox accepts any keys. AWS would reject these. */
const sandboxKeys = async () => ({ accessKeyId: 'sandbox', secretAccessKey: 'sandbox' });

const chooseSandbox = async (port: string | undefined): Promise<Line> => {
  const address = sandboxAddress(port);
  forceEndpoint(address);
  await playedAt(address);
  return { text: `Using the sandbox at ${address}, not AWS.`, style: 'dim' };
};

/** Longer than for other calls, because every command needs credentials. */
const deadlines = { connectionTimeout: 3000, requestTimeout: 10_000, maxAttempts: 2 };

/**
 * Resolves credentials as the AWS CLI would, for all Regions. A role is assumed in the first of `regions` where STS
 * responds, so that a Region outage does not lock operators out.
 */
const credentialsVia = (transport: Transport, regions: readonly Region[]): (() => Promise<Credentials>) => {
  const network = () => ({ requestHandler: transport(deadlines), maxAttempts: deadlines.maxAttempts });
  return defaultProvider({
    // Do not set a Region: it would override `sso_region`, the only Region where the IAM Identity Center session is
    // valid.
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
