import { DeleteParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { unless } from '../../functions/aws/given.ts';
import { parameters } from '../../functions/aws/parameters.ts';
import { deploymentText, namesIn } from '../../functions/contract/deployment.ts';
import type { Switch } from '../../functions/contract/operator-parameters.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult, Parameter } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { askInTime } from '../aws/reach-aws.ts';
import { membersNamed, theDatastore } from '../datastores.ts';
import { isUndeployed, readDeployed } from '../deployed.ts';
import { explain } from '../failure.ts';
import { gdf } from '../programs.ts';
import { type ChangeOptions, openSession, type Session } from '../session.ts';
import { interruptible, terminal } from '../terminal.ts';
import { columns, type Piece, timeText } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { readPauseWarnings } from './pause-warnings.ts';
import { automationKnown, type Known, outlasts, switchText } from './switch-text.ts';

/** A change to a datastore's automation switch. If `to` is undefined, the switch is deleted. */
interface Change {
  readonly name: string;
  readonly to: Switch | undefined;
}

interface Turned {
  readonly region: Region;
  /** In a dry run, this means that there are no known blockers. */
  readonly isDone: boolean;
  readonly says: string;
  readonly inForce: Known | undefined;
  /** The previous switch setting. */
  readonly replaces?: string | undefined;
}

/**
 * Writes or deletes a datastore's automation switch in every member Region, and reads it back. Returns the exit status,
 * which is 1 if the change is not in effect in every Region, or if a pause prevents clients from following a promotion
 * in progress. Throws `UsageError` if automation would be less restricted after the pause than it is now.
 */
export const turnSwitch = async (options: ChangeOptions, change: Change): Promise<number> => {
  const session = await openSession(options);
  const { name, to } = change;
  const named = theDatastore(session.config, name);
  const regions = membersNamed(named, options.region);
  // Regions wait for each other only when necessary, because a pause may need to stop a run within seconds.
  const readings = regions.map((region) => startReading(session, { region, name }));
  if (to?.until !== undefined) await refuseLostSwitches(session, { readings, name, until: to.until });
  const turn = () => Promise.all(readings.map((reading) => turnIn(session, reading, { ...options, to })));
  const turned = options.dryRun
    ? await turn()
    : await interruptible(
        `The automation switch may already have changed in some Regions. Check with: ${gdf} status ${name}${session.flags}`,
        turn,
      );
  if (options.output === 'json') terminal.printData(turned);
  else terminal.print(...columns(turned.flatMap((each) => rowsOf(each, { ...options, to }))));
  await warnIfUndeployed(session, { readings, name });
  const missed = turned.flatMap(({ region, isDone }) => (isDone ? [] : region));
  if (options.dryRun) terminal.say('This was a dry run. Nothing changed.');
  else if (missed.length > 0) terminal.say(`Run the same command again when ${missed.join(' and ')} can be reached.`);
  const status = missed.length === 0 ? 0 : 1;
  const paused = regions.filter((region) => !missed.includes(region));
  if (!to || paused.length === 0) return status;
  const only = options.region === undefined ? '' : ` --region ${options.region}`;
  const resume = options.dryRun ? undefined : `${gdf} resume ${name}${only}${session.flags}`;
  const { lines, strandsClients } = await readPauseWarnings(session, named, { paused, resume });
  (options.output === 'text' ? terminal.print : terminal.say)(...lines);
  if (strandsClients) return 1;
  if (resume && to.until === undefined && options.output === 'text') {
    terminal.print(`To end the pause: ${resume}`);
    if (turned.some(({ replaces }) => replaces))
      terminal.print('Resuming does not restore the previous switch setting.');
  }
  return status;
};

type Reading = ReturnType<typeof startReading>;

const startReading = (session: Session, { region, name }: { readonly region: Region; readonly name: string }) => {
  const parameter = namesIn(session.config).switchParameter(name);
  const port = parameters(session.world(region));
  const read = (): Promise<CallResult<Parameter | undefined>> => session.inTime(region, port.read(region, parameter));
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
  { readings, name }: { readonly readings: readonly Reading[]; readonly name: string },
): Promise<void> => {
  for (const { region, deployed } of readings)
    if (isUndeployed(await deployed))
      terminal.say({
        text: `This switch has no effect in ${region}: ${deploymentText(config.name)} does not include ${name} there.`,
        style: 'warn',
      });
};

const refuseLostSwitches = async (
  { flags }: Session,
  { readings, name, until }: { readonly readings: readonly Reading[]; readonly name: string; readonly until: string },
): Promise<void> => {
  const found = await Promise.all(
    readings.map(async ({ region, before, configured }) => {
      const read = await before;
      const parameter = valueIfAnswered(read);
      const isLost = parameter && outlasts({ read, configured: await configured }, until);
      return isLost ? `  ${region}  ${switchText(parameter, Date.now())}` : [];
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

type Wanted = Pick<ChangeOptions, 'dryRun'> & Pick<Change, 'to'>;

const turnIn = async (session: Session, reading: Reading, { to, dryRun }: Wanted): Promise<Turned> => {
  const { region } = reading;
  const failed = (says: string): Turned => ({ region, isDone: false, says, inForce: undefined });
  const why = ({ outcome, detail }: { readonly outcome: string; readonly detail: string }): string =>
    outcome === 'dark' ? 'no response' : explain(detail, session.place(region));
  const before = await reading.before;
  // A pause with an end time must not replace a switch that could not be read.
  if (before.outcome !== 'answered' && (dryRun || to?.until !== undefined))
    return failed(`not changed, because the switch could not be read: ${why(before)}`);
  const read = dryRun ? asIfWritten(to) : await writeAndRead(session, reading, to);
  if (read.outcome !== 'answered') return failed(`the change could not be confirmed: ${why(read)}`);
  const now = Date.now();
  const inForce = automationKnown({ configured: await reading.configured, read }, now);
  if (read.value?.value !== (to && JSON.stringify(to)))
    return { ...failed(`someone else changed the switch at the same time`), inForce };
  const old = valueIfAnswered(before);
  const replaces =
    before.outcome === 'answered' ? old && switchText(old, now) : 'unknown, because it could not be read';
  return { region, isDone: true, says: saying(inForce, { to, dryRun, now }), inForce, replaces };
};

const asIfWritten = (to: Switch | undefined): CallResult<Parameter | undefined> => ({
  outcome: 'answered',
  value: to && { value: JSON.stringify(to), version: 0 },
});

const writeAndRead = async (
  session: Session,
  { region, parameter, read }: Reading,
  to: Switch | undefined,
): Promise<CallResult<Parameter | undefined>> => {
  const remove = () =>
    unless(
      'ParameterNotFound',
      session.connect(SSMClient, region).send(new DeleteParameterCommand({ Name: parameter })),
    );
  const write = async () => (to ? parameters(session.world(region)).write(parameter, JSON.stringify(to)) : remove());
  const written = await askInTime(session, region, write);
  return written.outcome === 'answered' ? read() : written;
};

const saying = ({ automation }: Known, { to, dryRun, now }: Wanted & { readonly now: number }): string => {
  const begin = `automation ${dryRun ? 'would be' : 'is'}`;
  if (!to) return automation === 'unknown' ? `${begin} as deployed` : `${begin} ${automation}, as deployed`;
  return `${begin} off${to.until === undefined ? '' : ` until ${timeText(to.until, now)}`}, set by ${to.by}`;
};

const rowsOf = ({ region, isDone, says, replaces }: Turned, { to, dryRun }: Wanted): readonly (readonly Piece[])[] => {
  const verb = dryRun ? `would ${to ? 'replace' : 'delete'}` : to ? 'replaced' : 'deleted';
  const note = isDone && !to && replaces === undefined ? ' (there was no switch)' : '';
  return [
    [region, { text: says + note, style: isDone ? 'good' : 'bad' }],
    ...(replaces === undefined ? [] : [['', { text: `${verb} the switch: ${replaces}`, style: 'warn' as const }]]),
  ];
};
