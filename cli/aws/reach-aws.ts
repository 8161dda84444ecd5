import { setTimeout } from 'node:timers/promises';
import { parseKnownFiles } from '@smithy/core/config';
import { clientOptions } from '../../functions/aws/clients.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Runtime } from '../../functions/middleware/runtime.ts';
import type { CallResult } from '../../functions/ports.ts';
import type { Connect } from '../../report/aws/connect.ts';
import { asked } from '../failure.ts';
import { known } from '../nearest.ts';
import { gdf } from '../programs.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { describeEndpoints, forceEndpoint } from './endpoints.ts';
import { readNetwork, transportOver } from './network.ts';
import { credentialsVia } from './sign-in.ts';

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

const usualPort = '4566';
const usualTimeoutSeconds = 2.5;

/** Logs nothing: a failed call is reported where its answer is missing. */
const log: Runtime['log'] = { info: () => {}, warn: () => {} };

/**
 * Finds the endpoints, the network and the credentials, once for all Regions. `regions` are those in which a role may
 * be assumed, in that order. Throws `UsageError` if there are no credentials.
 */
export const reachAws = async (access: Access, regions: readonly Region[]): Promise<Aws> => {
  const { sandbox, port = usualPort, profile, timeout } = access;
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

const chooseSandbox = async (port: string): Promise<Line> => {
  const address = `http://127.0.0.1:${port}`;
  forceEndpoint(address);
  await fetch(address, { signal: AbortSignal.timeout(2000) }).catch((cause: unknown) => {
    const remedy = `start one with ${gdf} sandbox up, or name its --port`;
    throw new UsageError(`no sandbox answers at ${address}: ${remedy}`, { cause });
  });
  return { text: `On the sandbox at ${address}, not on AWS.`, style: 'dim' };
};
