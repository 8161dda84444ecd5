import { setTimeout } from 'node:timers/promises';
import type { Config } from '../../functions/contract/config.ts';
import { hashConfiguration } from '../../functions/contract/deployed-settings.ts';
import { describeDeployment } from '../../functions/contract/deployment.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Runtime } from '../../functions/middleware/runtime.ts';
import { type ConfigSelection, formatDeploymentNotice, readSelectedConfig } from '../config/load-config.ts';
import type { CallTarget } from '../output/failure.ts';
import { sandboxProgram } from '../output/programs.ts';
import { terminal } from '../output/terminal.ts';
import { shellQuote } from '../output/text.ts';
import { UsageError } from '../output/usage-error.ts';
import { assertExpectedAccount, readAccount } from './account.ts';
import { type Aws, type AwsAccessOptions, connectToAws } from './connect-to-aws.ts';
import { fetchSimulatedSetup, getSandboxAddress } from './sandbox.ts';

/** The options that control how a command connects to AWS. */
export interface Connection extends AwsAccessOptions, ConfigSelection {
  readonly output: 'text' | 'json';
  /** An existing session, for a program that runs commands in its own process. */
  readonly session?: Session | undefined;
}

/** The options of a command that makes changes. */
export interface ChangeOptions extends Connection {
  readonly region?: string | undefined;
  readonly dryRun?: true | undefined;
  readonly yes?: true | undefined;
}

/**
 * Everything that a command needs to call AWS: the configuration and, for the functions' adapters, a `Runtime` per
 * Region.
 */
export interface Session extends Aws {
  readonly config: Config;
  readonly world: (region: Region, overrides?: Partial<Runtime['settings']>) => Runtime;
  readonly target: (region: Region) => CallTarget;
  /** The options that suggested commands must repeat to target the same environment, such as ` --sandbox`. */
  readonly flags: string;
  /** The equivalent options for AWS CLI commands. They are inserted after `aws`. */
  readonly awsFlags: string;
  readonly output: Connection['output'];
}

/**
 * Reads the configuration and resolves credentials once for all Regions. Throws `UsageError` if either is missing or if
 * they belong to different accounts.
 */
export const openSession = async (connection: Connection): Promise<Session> => {
  if (connection.session) return { ...connection.session, output: connection.output };
  const { profile, sandbox } = connection;
  const config = await (sandbox ? readSandboxConfig(connection) : readSelectedConfig(connection));
  const getCallTarget = (region: Region): CallTarget => ({
    region,
    account: config.account,
    profile,
    isSandbox: sandbox === true,
  });
  // Try the witness Region first, because it is the least likely to be the Region that is down.
  const regions = [config.witness ?? [], config.regions.toReversed()].flat();
  const aws = await connectToAws(connection, regions);
  if (!sandbox) assertExpectedAccount(await readAccount(aws, regions), { account: config.account, profile });
  const notice = formatDeploymentNotice(config, connection);
  terminal.printMessage(...notice);
  return {
    ...aws,
    notices: [...aws.notices, ...notice],
    config,
    target: getCallTarget,
    // Hints from a sandbox rehearsal must specify the deployment, because users later repeat them without `--sandbox`.
    flags: formatSessionFlags({ ...connection, deployment: config.name }),
    // `connectToAws` has already set the sandbox endpoint.
    awsFlags: sandbox ? ` --endpoint-url ${process.env.AWS_ENDPOINT_URL}` : formatSessionFlags({ profile }),
    output: connection.output,
    world: (region, overrides) => ({
      settings: { region, config, ...overrides },
      clock: { now: () => new Date(), sleep: async (ms) => setTimeout(ms) },
      meter: { count: () => {}, record: () => {} },
      ...aws.link,
    }),
  };
};

/**
 * Returns the configuration that the sandbox simulates, unless `--config` specifies a file that the sandbox was not
 * started with.
 */
const readSandboxConfig = async ({ config: file, deployment, port }: Connection): Promise<Config> => {
  const specifiedConfig = file === undefined ? undefined : await readSelectedConfig({ config: file, deployment });
  const simulatedSetup = await fetchSimulatedSetup(getSandboxAddress(port));
  if (specifiedConfig && hashConfiguration(specifiedConfig) !== simulatedSetup.written) return specifiedConfig;
  const { config } = simulatedSetup;
  if (deployment === undefined || deployment === config.name) return config;
  throw new UsageError(
    `the sandbox is simulating ${describeDeployment(config.name)}: start one with ${sandboxProgram} up --deployment ${deployment}, or specify its --port`,
  );
};

export const formatSessionFlags = ({
  config,
  deployment,
  profile,
  sandbox,
  port,
  timeout,
}: Omit<Connection, 'output'>): string =>
  [
    config && ` --config ${shellQuote(config)}`,
    deployment && ` --deployment ${deployment}`,
    profile && ` --profile ${shellQuote(profile)}`,
    sandbox && ' --sandbox',
    sandbox && port && ` --port ${port}`,
    timeout && ` --timeout ${timeout}`,
  ]
    .filter(Boolean)
    .join('');
