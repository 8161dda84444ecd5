import { getDefaultRoleAssumer, getDefaultRoleAssumerWithWebIdentity } from '@aws-sdk/client-sts';
import { defaultProvider } from '@aws-sdk/credential-provider-node';
import { parseKnownFiles } from '@smithy/core/config';
import { buildClientOptions } from '../../functions/aws/clients.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Runtime } from '../../functions/middleware/runtime.ts';
import type { Credentials, Transport } from '../../functions/middleware/transport.ts';
import { attempt, classifyCallFailure } from '../../functions/shared/call-result.ts';
import type { ReportClientFactory } from '../../report/aws/connect.ts';
import { callOrExplain } from '../output/failure.ts';
import { requireOneOf } from '../output/require-one-of.ts';
import { terminal } from '../output/terminal.ts';
import type { Line } from '../output/text.ts';
import { describeEndpoints, forceEndpoint } from './endpoints.ts';
import { createTransport, readNetwork } from './network.ts';
import { fetchSimulatedSetup, getSandboxAddress } from './sandbox.ts';
import { createAdaptiveTimeouts, createCallTimeout, type WithTimeout } from './timeouts.ts';

/** The options that select the AWS endpoint, the credentials and the timeout. */
export interface AwsAccessOptions {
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
  readonly connect: ReportClientFactory;
  readonly withTimeout: WithTimeout;
  /** The notices that were printed about endpoint overrides. */
  readonly notices: readonly Line[];
}

/** Discards log output. A failed call is reported where its result would have been shown. */
const log: Runtime['log'] = { info: () => {}, warn: () => {} };

/**
 * Resolves the endpoints, network settings and credentials once for all Regions. `regions` lists the Regions in which a
 * role may be assumed, in order of preference. Throws `UsageError` if there are no credentials.
 */
export const connectToAws = async (access: AwsAccessOptions, regions: readonly Region[]): Promise<Aws> => {
  const { sandbox, port, profile, timeout } = access;
  if (profile !== undefined && !sandbox) await chooseProfile(profile);
  const notices = sandbox ? [await chooseSandbox(port)] : (await describeEndpoints()).map(toWarning);
  terminal.printMessage(...notices);
  const fixedTransport = createTransport(sandbox ? {} : await readNetwork(), (timeout ?? 0) * 1000);
  const adaptive = timeout === undefined ? createAdaptiveTimeouts(terminal.showWaiting) : undefined;
  const transport = adaptive?.adaptTransport(fixedTransport) ?? fixedTransport;
  const credentials = sandbox ? getSandboxCredentials : createCredentialProvider(transport, regions);
  await callOrExplain({ region: 'STS', account: 'unknown', profile }, credentials);
  const link = { credentials, transport, log };
  return {
    link,
    connect: (Constructor, region) => new Constructor(buildClientOptions(link, region, 'here')),
    withTimeout: adaptive?.withTimeout ?? createCallTimeout(Number(timeout)),
    notices,
  };
};

const toWarning = (text: string): Line => ({ text, style: 'warn' });

/** Returns the outcome of a call that may reject or time out. Never rejects. */
export const callWithTimeout = <T>({ withTimeout }: Pick<Aws, 'withTimeout'>, target: string, call: () => Promise<T>) =>
  withTimeout(target, attempt(call));

const chooseProfile = async (profile: string): Promise<void> => {
  // If the profile does not exist, the SDK would fall back to other credentials, such as the instance role.
  const sections = Object.keys(await parseKnownFiles({}));
  requireOneOf(
    'profile',
    profile,
    sections.filter((name) => !/^(sso-session|services)\./.test(name)),
  );
  // The SDK reads a profile's endpoints only if the profile is set in the environment.
  process.env.AWS_PROFILE = profile;
};

/** The sandbox accepts any keys. AWS would reject these. */
const getSandboxCredentials = async () => ({ accessKeyId: 'sandbox', secretAccessKey: 'sandbox' });

const chooseSandbox = async (port: string | undefined): Promise<Line> => {
  const address = getSandboxAddress(port);
  forceEndpoint(address);
  await fetchSimulatedSetup(address);
  return { text: `Using the sandbox at ${address}, not AWS.`, style: 'dim' };
};

/** Longer than for other calls, because every command needs credentials. */
const deadlines = { connectionTimeout: 3000, requestTimeout: 10_000, maxAttempts: 2 };

/**
 * Resolves credentials as the AWS CLI would, for all Regions. A role is assumed in the first of `regions` where STS
 * responds, so that a Regional outage does not lock operators out.
 */
const createCredentialProvider = (transport: Transport, regions: readonly Region[]): (() => Promise<Credentials>) => {
  const buildClientConfig = () => ({ requestHandler: transport(deadlines), maxAttempts: deadlines.maxAttempts });
  return defaultProvider({
    // Do not set a Region: it would override `sso_region`, the only Region where the IAM Identity Center session is
    // valid.
    clientConfig: buildClientConfig(),
    roleAssumer: (source, role) =>
      tryRegionsInOrder(regions, (region) => getDefaultRoleAssumer({ ...buildClientConfig(), region })(source, role)),
    roleAssumerWithWebIdentity: (role) =>
      tryRegionsInOrder(regions, (region) =>
        getDefaultRoleAssumerWithWebIdentity({ ...buildClientConfig(), region })(role),
      ),
    mfaCodeProvider: (device) => terminal.ask(`MFA code for ${device}: `),
  });
};

const tryRegionsInOrder = async <T>(
  [region = '', ...remainingRegions]: readonly Region[],
  call: (region: Region) => Promise<T>,
): Promise<T> => {
  try {
    return await call(region);
  } catch (error) {
    if (remainingRegions.length === 0 || classifyCallFailure(error) !== 'dark') throw error;
    return tryRegionsInOrder(remainingRegions, call);
  }
};
