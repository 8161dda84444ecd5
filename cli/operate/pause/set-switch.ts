import { DeleteParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { parameters } from '../../../functions/aws/parameters.ts';
import { ignoreError } from '../../../functions/aws/responses.ts';
import { deploymentNames, describeDeployment } from '../../../functions/contract/deployment.ts';
import type { Switch } from '../../../functions/contract/operator-parameters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { CallResult, Parameter } from '../../../functions/views.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import { isUndeployed, readDeployed } from '../../aws/deployed.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import type { WithTimeout } from '../../aws/timeouts.ts';
import { resolveDatastore, selectMemberRegions } from '../../config/datastores.ts';
import {
  type DisplayedAutomation,
  describeAutomationSwitch,
  getDisplayedAutomation,
  outlastsPause,
} from '../../inspect/datastore/switch-text.ts';
import { explainFailure } from '../../output/failure.ts';
import { gdf } from '../../output/programs.ts';
import { terminal, withInterruptWarning } from '../../output/terminal.ts';
import { columns, formatCompactTime, type Piece } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { readPauseWarnings } from './pause-warnings.ts';

/** A change to a datastore's automation switch. If `to` is undefined, the switch is deleted. */
interface SwitchChange {
  readonly name: string;
  readonly to: Switch | undefined;
}

/** `gdf pause` and `gdf resume` print this with `--json`, so the field names must not change. */
interface SwitchResult {
  readonly region: Region;
  /** In a dry run, this means that there are no known blockers. */
  readonly isDone: boolean;
  readonly says: string;
  readonly inForce: DisplayedAutomation | undefined;
  /** The previous switch setting. */
  readonly replaces?: string | undefined;
}

/**
 * Writes or deletes a datastore's automation switch in every member Region, and reads it back. Returns the exit status,
 * which is 1 if the change is not in effect in every Region, or if a pause prevents clients from following a promotion
 * in progress. Throws `UsageError` if automation would be less restricted after the pause than it is now.
 */
export const setAutomationSwitch = async (options: ChangeOptions, change: SwitchChange): Promise<number> => {
  const session = await openSession(options);
  const { name, to: setting } = change;
  const namedDatastore = resolveDatastore(session.config, name);
  const regions = selectMemberRegions(namedDatastore, options.region);
  // Regions wait for each other only when necessary, because a pause may need to stop a run within seconds.
  const withTimeout: WithTimeout = (target, call) =>
    session.withTimeout(target, call, () => setting?.until === undefined);
  const switchReads = regions.map((region) => startSwitchRead(session, { region, name }, withTimeout));
  if (setting?.until !== undefined)
    await assertNoSwitchOutlastsPause(session, { readings: switchReads, name, until: setting.until });
  const applyAll = () =>
    Promise.all(switchReads.map((switchRead) => applyInRegion(session, switchRead, { ...options, to: setting })));
  const results = options.dryRun
    ? await applyAll()
    : await withInterruptWarning(
        `The automation switch may already have changed in some Regions. Check with: ${gdf} status ${name}${session.flags}`,
        applyAll,
      );
  if (options.output === 'json') terminal.printData(results);
  else terminal.print(...columns(results.flatMap((result) => toRows(result, { ...options, to: setting }))));
  await warnIfUndeployed(session, { readings: switchReads, name });
  const failedRegions = results.flatMap(({ region, isDone }) => (isDone ? [] : region));
  if (options.dryRun) terminal.printMessage('This was a dry run. Nothing changed.');
  else if (failedRegions.length > 0)
    terminal.printMessage(`Run the same command again when ${failedRegions.join(' and ')} can be reached.`);
  const status = failedRegions.length === 0 ? 0 : 1;
  const pausedRegions = regions.filter((region) => !failedRegions.includes(region));
  if (!setting || pausedRegions.length === 0) return status;
  const regionOption = options.region === undefined ? '' : ` --region ${options.region}`;
  const resumeCommand = options.dryRun ? undefined : `${gdf} resume ${name}${regionOption}${session.flags}`;
  const { lines, blocksCutover } = await readPauseWarnings(session, namedDatastore, {
    paused: pausedRegions,
    resume: resumeCommand,
  });
  (options.output === 'text' ? terminal.print : terminal.printMessage)(...lines);
  if (blocksCutover) return 1;
  if (resumeCommand && setting.until === undefined && options.output === 'text') {
    terminal.print(`To turn automation back on: ${resumeCommand}`);
    if (results.some(({ replaces: replacedSetting }) => replacedSetting))
      terminal.print('Resuming does not restore the previous switch setting.');
  }
  return status;
};

type SwitchRead = ReturnType<typeof startSwitchRead>;

const startSwitchRead = (
  session: Session,
  { region, name }: { readonly region: Region; readonly name: string },
  withTimeout: WithTimeout,
) => {
  const parameter = deploymentNames(session.config).switchParameter(name);
  const port = parameters(session.world(region));
  const read = (): Promise<CallResult<Parameter | undefined>> => withTimeout(region, port.read(region, parameter));
  const deployed = readDeployed(session, region, name, withTimeout);
  const deployedMode = deployed.then((result) => valueOrUndefined(result)?.automation);
  return { region, parameter, read, before: read(), configured: deployedMode, deployed };
};

/**
 * Pausing before the first deployment is allowed. However, if the datastore belongs to another deployment, its
 * automation keeps running.
 */
const warnIfUndeployed = async (
  { config }: Session,
  { readings: switchReads, name }: { readonly readings: readonly SwitchRead[]; readonly name: string },
): Promise<void> => {
  for (const { region, deployed } of switchReads)
    if (isUndeployed(await deployed))
      terminal.printMessage({
        text: `This switch has no effect in ${region}: ${describeDeployment(config.name)} does not include ${name} there.`,
        style: 'warn',
      });
};

const assertNoSwitchOutlastsPause = async (
  { flags }: Session,
  {
    readings: switchReads,
    name,
    until,
  }: { readonly readings: readonly SwitchRead[]; readonly name: string; readonly until: string },
): Promise<void> => {
  const conflicts = await Promise.all(
    switchReads.map(async ({ region, before: previousRead, configured: deployedMode }) => {
      const read = await previousRead;
      const parameter = valueOrUndefined(read);
      const wouldBeLost = parameter && outlastsPause({ read, configured: await deployedMode }, until);
      return wouldBeLost ? `  ${region}  ${describeAutomationSwitch(parameter, Date.now())}` : [];
    }),
  );
  if (conflicts.flat().length === 0) return;
  throw new UsageError(
    [
      'nothing changed. This pause would replace a switch setting that lasts longer, so automation would be less restricted afterwards than it is now:',
      ...conflicts.flat(),
      `To pause, omit --until. If that setting is no longer needed, delete it first: ${gdf} resume ${name}${flags}`,
    ].join('\n'),
  );
};

type SwitchRequest = Pick<ChangeOptions, 'dryRun'> & Pick<SwitchChange, 'to'>;

const applyInRegion = async (
  session: Session,
  switchRead: SwitchRead,
  { to: setting, dryRun }: SwitchRequest,
): Promise<SwitchResult> => {
  const { region } = switchRead;
  const toFailure = (says: string): SwitchResult => ({ region, isDone: false, says, inForce: undefined });
  const describeFailure = ({ outcome, detail }: { readonly outcome: string; readonly detail: string }): string =>
    outcome === 'dark' ? 'no response' : explainFailure(detail, session.target(region));
  const previousRead = await switchRead.before;
  // A pause with an end time must not replace a switch that could not be read.
  if (previousRead.outcome !== 'answered' && (dryRun || setting?.until !== undefined))
    return toFailure(`not changed, because the switch could not be read: ${describeFailure(previousRead)}`);
  const read = dryRun ? simulateWrite(setting) : await writeAndRead(session, switchRead, setting);
  if (read.outcome !== 'answered') return toFailure(`the change could not be confirmed: ${describeFailure(read)}`);
  const now = Date.now();
  const inForce = getDisplayedAutomation({ configured: await switchRead.configured, read }, now);
  if (read.value?.value !== (setting && JSON.stringify(setting)))
    return { ...toFailure(`someone else changed the switch at the same time`), inForce };
  const previousSwitch = valueOrUndefined(previousRead);
  const replaces =
    previousRead.outcome === 'answered'
      ? previousSwitch && describeAutomationSwitch(previousSwitch, now)
      : 'unknown, because it could not be read';
  return { region, isDone: true, says: describeAutomation(inForce, { to: setting, dryRun, now }), inForce, replaces };
};

const simulateWrite = (setting: Switch | undefined): CallResult<Parameter | undefined> => ({
  outcome: 'answered',
  value: setting && { value: JSON.stringify(setting), version: 0 },
});

const writeAndRead = async (
  session: Session,
  { region, parameter, read }: SwitchRead,
  setting: Switch | undefined,
): Promise<CallResult<Parameter | undefined>> => {
  const remove = () =>
    ignoreError(
      'ParameterNotFound',
      session.connect(SSMClient, region).send(new DeleteParameterCommand({ Name: parameter })),
    );
  const write = async () =>
    setting ? parameters(session.world(region)).write(parameter, JSON.stringify(setting)) : remove();
  const writeResult = await callWithTimeout(session, region, write);
  return writeResult.outcome === 'answered' ? read() : writeResult;
};

const describeAutomation = (
  { automation }: DisplayedAutomation,
  { to: setting, dryRun, now }: SwitchRequest & { readonly now: number },
): string => {
  const prefix = `automation ${dryRun ? 'would be' : 'is'}`;
  if (!setting) return automation === 'unknown' ? `${prefix} as deployed` : `${prefix} ${automation}, as deployed`;
  return `${prefix} off${setting.until === undefined ? '' : ` until ${formatCompactTime(setting.until, now)}`}, set by ${setting.by}`;
};

const toRows = (
  { region, isDone, says: message, replaces }: SwitchResult,
  { to: setting, dryRun }: SwitchRequest,
): readonly (readonly Piece[])[] => {
  const verb = dryRun ? `would ${setting ? 'replace' : 'delete'}` : setting ? 'replaced' : 'deleted';
  const note = isDone && !setting && replaces === undefined ? ' (there was no switch)' : '';
  return [
    [region, { text: message + note, style: isDone ? 'good' : 'bad' }],
    ...(replaces === undefined ? [] : [['', { text: `${verb} the switch: ${replaces}`, style: 'warn' as const }]]),
  ];
};
