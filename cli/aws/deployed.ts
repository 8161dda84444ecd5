import type { Config } from '../../functions/contract/config.ts';
import { DeployedSettings, hashConfiguration, settingsVariable } from '../../functions/contract/deployed-settings.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import type { Automation, Profile } from '../../functions/contract/policy.ts';
import type { Region } from '../../functions/contract/region.ts';
import { variables } from '../../functions/contract/settings.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import type { CallResult } from '../../functions/views.ts';
import { terminal } from '../output/terminal.ts';
import { UsageError } from '../output/usage-error.ts';
import { callWithTimeout } from './connect-to-aws.ts';
import { getReconcileVariables, type Variables } from './reconcile-variables.ts';
import type { Session } from './session.ts';

/** The settings that are deployed in a Region for one datastore. They may differ from the local file. */
export interface DeployedState {
  /** The Region was deployed with a configuration that differs from the local file. */
  readonly isOther: boolean;
  /** The datastore is not deployed in the Region. */
  readonly isMissing: boolean;
  /** Absent if unknown. */
  readonly automation?: Automation | undefined;
  readonly profile?: Profile | undefined;
}

/** Reads the deployed settings. Never rejects, and returns within the timeout. */
export const readDeployed = (
  session: Session,
  region: Region,
  name: string,
  withTimeout = session.withTimeout,
): Promise<CallResult<DeployedState>> =>
  callWithTimeout({ withTimeout }, region, async () =>
    parseDeployedState(await getReconcileVariables(session, region), { config: session.config, name }),
  );

/** Extracts one datastore's settings from the environment variables of `Reconcile`. Pure. */
export const parseDeployedState = (
  environment: Variables,
  { config, name }: { readonly config: Config; readonly name: string },
): DeployedState => {
  const hash = environment[variables.deployment]?.split('/')[0];
  const settings = DeployedSettings.safeParse(parseJson(environment[settingsVariable])).data;
  const isListed = settings !== undefined && Object.hasOwn(settings, name);
  const [automation, profile] = (isListed && settings[name]) || [];
  return {
    isOther: hash !== undefined && hash !== hashConfiguration(config),
    isMissing: settings !== undefined && !isListed,
    automation,
    profile,
  };
};

/** Whether a read that needs `Reconcile` or the journal failed because the Region has no stack. Pure. */
export const isStackMissing = (read: CallResult<unknown>): boolean =>
  read.outcome !== 'answered' && read.code === 'ResourceNotFoundException';

/** Whether the stack, or the datastore in it, is known to be missing from the Region. Pure. */
export const isUndeployed = (deployedState: CallResult<DeployedState>): boolean =>
  deployedState.outcome === 'answered' ? deployedState.value.isMissing : isStackMissing(deployedState);

export const describeConfigDrift = (regions: readonly Region[]): string =>
  `Your configuration file differs from what is deployed in ${regions.join(' and ')}.`;

/**
 * Warns if a run would use different settings than the local file. Prints nothing if the deployed settings cannot be
 * read.
 */
export const warnOnConfigDrift = async (session: Session, region: Region): Promise<void> => {
  if (valueOrUndefined(await readDeployed(session, region, ''))?.isOther)
    terminal.printMessage({
      text: `${describeConfigDrift([region])} The run will use the deployed configuration.`,
      style: 'warn',
    });
};

/**
 * Throws `UsageError` if the datastore is known not to be deployed in the Region, because the run would fail and page
 * the on-call engineer.
 */
export const assertDeployed = async (session: Session, region: Region, name: string): Promise<void> => {
  if (valueOrUndefined(await readDeployed(session, region, name))?.isMissing)
    throw new UsageError(`${name} is in your configuration file but is not deployed in ${region}: deploy it first`);
};
