import { DeleteParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { parameters } from '../../functions/aws/parameters.ts';
import { ignoreError } from '../../functions/aws/responses.ts';
import { deploymentNames, describeDeployment } from '../../functions/contract/deployment.ts';
import type { Switch } from '../../functions/contract/operator-parameters.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult, Parameter } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { resolveDatastore, selectMemberRegions } from '../datastores.ts';
import { isUndeployed, readDeployed } from '../deployed.ts';
import { explainFailure } from '../failure.ts';
import { gdf } from '../programs.ts';
import { type ChangeOptions, openSession, type Session } from '../session.ts';
import { interruptible, terminal } from '../terminal.ts';
import { columns, type Piece, timeText } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { readPauseWarnings } from './pause-warnings.ts';
import { type DisplayedAutomation, getDisplayedAutomation, outlastsPause, switchText } from './switch-text.ts';

/** A change to a datastore's automation switch. If `to` is undefined, the switch is deleted. */
interface SwitchChange {
  readonly name: string;
  readonly to: Switch | undefined;
}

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
  const { name, to } = change;
  const selected = resolveDatastore(session.config, name);
  const regions = selectMemberRegions(selected, options.region);
  // Regions wait for each other only when necessary, because a pause may need to stop a run within seconds.
  const readings = regions.map((region) => startReading(session, { region, name }));
  if (to?.until !== undefined) await assertNoSwitchOutlastsPause(session, { readings, name, until: to.until });
  const applyAll = () => Promise.all(readings.map((reading) => applyInRegion(session, reading, { ...options, to })));
  const results = options.dryRun
    ? await applyAll()
    : await interruptible(
        `The automation switch may already have changed in some Regions. Check with: ${gdf} status ${name}${session.flags}`,
        applyAll,
      );
  if (options.output === 'json') terminal.printData(results);
  else terminal.print(...columns(results.flatMap((each) => toRows(each, { ...options, to }))));
  await warnIfUndeployed(session, { readings, name });
  const missed = results.flatMap(({ region, isDone }) => (isDone ? [] : region));
  if (options.dryRun) terminal.say('This was a dry run. Nothing changed.');
  else if (missed.length > 0) terminal.say(`Run the same command again when ${missed.join(' and ')} can be reached.`);
  const status = missed.length === 0 ? 0 : 1;
  const paused = regions.filter((region) => !missed.includes(region));
  if (!to || paused.length === 0) return status;
  const regionOption = options.region === undefined ? '' : ` --region ${options.region}`;
  const resume = options.dryRun ? undefined : `${gdf} resume ${name}${regionOption}${session.flags}`;
  const { lines, strandsClients } = await readPauseWarnings(session, selected, { paused, resume });
  (options.output === 'text' ? terminal.print : terminal.say)(...lines);
  if (strandsClients) return 1;
  if (resume && to.until === undefined && options.output === 'text') {
    terminal.print(`To end the pause: ${resume}`);
    if (results.some(({ replaces }) => replaces))
      terminal.print('Resuming does not restore the previous switch setting.');
  }
  return status;
};

type SwitchRead = ReturnType<typeof startReading>;

const startReading = (session: Session, { region, name }: { readonly region: Region; readonly name: string }) => {
  const parameter = deploymentNames(session.config).switchParameter(name);
  const port = parameters(session.world(region));
  const read = (): Promise<CallResult<Parameter | undefined>> =>
    session.withTimeout(region, port.read(region, parameter));
  const deployed = readDeployed(session, region, name);
  const configured = deployed.then((result) => valueIfAnswered(result)?.automation);
  return { region, parameter, read, before: read(), configured, deployed };
};

/**
 * Pausing before the first deployment is allowed. However, if the datastore belongs to another deployment, its
 * automation keeps running.
 */
const warnIfUndeployed = async (
  { config }: Session,
  { readings, name }: { readonly readings: readonly SwitchRead[]; readonly name: string },
): Promise<void> => {
  for (const { region, deployed } of readings)
    if (isUndeployed(await deployed))
      terminal.say({
        text: `This switch has no effect in ${region}: ${describeDeployment(config.name)} does not include ${name} there.`,
        style: 'warn',
      });
};

const assertNoSwitchOutlastsPause = async (
  { flags }: Session,
  {
    readings,
    name,
    until,
  }: { readonly readings: readonly SwitchRead[]; readonly name: string; readonly until: string },
): Promise<void> => {
  const found = await Promise.all(
    readings.map(async ({ region, before, configured }) => {
      const read = await before;
      const parameter = valueIfAnswered(read);
      const wouldBeLost = parameter && outlastsPause({ read, configured: await configured }, until);
      return wouldBeLost ? `  ${region}  ${switchText(parameter, Date.now())}` : [];
    }),
  );
  if (found.flat().length === 0) return;
  throw new UsageError(
    [
      'nothing changed. This pause would replace a switch setting that lasts longer, so automation would be less restricted afterwards than it is now:',
      ...found.flat(),
      `To pause, omit --until. If that setting is no longer needed, delete it first: ${gdf} resume ${name}${flags}`,
    ].join('\n'),
  );
};

type SwitchRequest = Pick<ChangeOptions, 'dryRun'> & Pick<SwitchChange, 'to'>;

const applyInRegion = async (
  session: Session,
  reading: SwitchRead,
  { to, dryRun }: SwitchRequest,
): Promise<SwitchResult> => {
  const { region } = reading;
  const failed = (says: string): SwitchResult => ({ region, isDone: false, says, inForce: undefined });
  const describeFailure = ({ outcome, detail }: { readonly outcome: string; readonly detail: string }): string =>
    outcome === 'dark' ? 'no response' : explainFailure(detail, session.place(region));
  const before = await reading.before;
  // A pause with an end time must not replace a switch that could not be read.
  if (before.outcome !== 'answered' && (dryRun || to?.until !== undefined))
    return failed(`not changed, because the switch could not be read: ${describeFailure(before)}`);
  const read = dryRun ? asIfWritten(to) : await writeAndRead(session, reading, to);
  if (read.outcome !== 'answered') return failed(`the change could not be confirmed: ${describeFailure(read)}`);
  const now = Date.now();
  const inForce = getDisplayedAutomation({ configured: await reading.configured, read }, now);
  if (read.value?.value !== (to && JSON.stringify(to)))
    return { ...failed(`someone else changed the switch at the same time`), inForce };
  const old = valueIfAnswered(before);
  const replaces =
    before.outcome === 'answered' ? old && switchText(old, now) : 'unknown, because it could not be read';
  return { region, isDone: true, says: describeAutomation(inForce, { to, dryRun, now }), inForce, replaces };
};

const asIfWritten = (to: Switch | undefined): CallResult<Parameter | undefined> => ({
  outcome: 'answered',
  value: to && { value: JSON.stringify(to), version: 0 },
});

const writeAndRead = async (
  session: Session,
  { region, parameter, read }: SwitchRead,
  to: Switch | undefined,
): Promise<CallResult<Parameter | undefined>> => {
  const remove = () =>
    ignoreError(
      'ParameterNotFound',
      session.connect(SSMClient, region).send(new DeleteParameterCommand({ Name: parameter })),
    );
  const write = async () => (to ? parameters(session.world(region)).write(parameter, JSON.stringify(to)) : remove());
  const written = await callWithTimeout(session, region, write);
  return written.outcome === 'answered' ? read() : written;
};

const describeAutomation = (
  { automation }: DisplayedAutomation,
  { to, dryRun, now }: SwitchRequest & { readonly now: number },
): string => {
  const prefix = `automation ${dryRun ? 'would be' : 'is'}`;
  if (!to) return automation === 'unknown' ? `${prefix} as deployed` : `${prefix} ${automation}, as deployed`;
  return `${prefix} off${to.until === undefined ? '' : ` until ${timeText(to.until, now)}`}, set by ${to.by}`;
};

const toRows = (
  { region, isDone, says, replaces }: SwitchResult,
  { to, dryRun }: SwitchRequest,
): readonly (readonly Piece[])[] => {
  const verb = dryRun ? `would ${to ? 'replace' : 'delete'}` : to ? 'replaced' : 'deleted';
  const note = isDone && !to && replaces === undefined ? ' (there was no switch)' : '';
  return [
    [region, { text: says + note, style: isDone ? 'good' : 'bad' }],
    ...(replaces === undefined ? [] : [['', { text: `${verb} the switch: ${replaces}`, style: 'warn' as const }]]),
  ];
};
