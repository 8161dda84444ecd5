import { accessSync, constants, existsSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { OutageReport } from '../../../functions/contract/game-day.ts';
import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import { describeOutagePhases } from '../../../functions/game-day/outage-pages.ts';
import { resolveOperatorName } from '../../aws/operator-name.ts';
import { type ChangeOptions, openSession } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { withFileErrors } from '../../output/file-errors.ts';
import { readVersion } from '../../output/programs.ts';
import { assertInteractive, confirm } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import type { Line } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { readOutageLimit } from '../game-day/game-day-outage.ts';
import { formatTrialResults } from './answer-table.ts';
import { deriveTrialResults, longPauseLimit, longPauseMs } from './answers.ts';
import { type Findings, runPreflightChecks, runTrialSteps, type Trial } from './steps.ts';
import { watchGroup } from './watch-group.ts';

interface Options extends ChangeOptions {
  readonly to: string;
  readonly by?: string | undefined;
}

/** Runs both kinds of game day and reports what they revealed about AWS. Returns the exit status. */
export const runTrial = async (options: Options, requestedName: string): Promise<number> => {
  if (!options.dryRun) assertInteractive(options.yes);
  const file = resolveWritableFile(options.to);
  const trial = await openTrial(options, requestedName);
  const { session, name, datastore, home, standby } = trial;
  const findings: Findings = { runs: [] };
  terminal.printMessage(...formatWarningLines(trial));
  if (options.dryRun) {
    const isReady = await runPreflightChecks(trial, findings);
    if (options.output === 'json') terminal.printData({ isReady });
    else terminal.print('', isReady ? 'The trial would proceed. Nothing changed.' : 'The trial would stop here.');
    return isReady ? 0 : 1;
  }
  if (!options.yes) await confirm(`Continue only if ${name} can tolerate these write pauses.`, name);

  const watcher = watchGroup(session, { id: datastore.globalReplicationGroupId, regions: [home, standby] });
  try {
    await runTrialSteps(trial, { findings, watcher });
  } finally {
    await watcher.stop();
    const { readiness, runs, outage, verdicts } = findings;
    const answers = deriveTrialResults({ home, standby, readiness, runs, outage, samples: watcher.samples });
    reportResults({ answers, ...verdicts }, { file, isSandbox: options.sandbox === true, output: options.output });
  }
  return findings.verdicts?.gameDayWithOutage === 'passed' ? 0 : 1;
};

const openTrial = async (options: Options, requestedName: string): Promise<Trial> => {
  const session = await openSession(options);
  const [name, datastore] = resolveDatastore(session.config, requestedName);
  const [home, standby] = [datastore.gameDays?.home, getGameDayTarget(datastore)];
  if (home === undefined || standby === undefined)
    throw new UsageError(
      `${name} does not have gameDays in your configuration file: add the setting with an outageLimit and deploy`,
    );
  const limit = await readOutageLimit(session, { name, datastore, region: standby });
  const requestedBy = options.dryRun ? (options.by ?? '') : await resolveOperatorName(options.by);
  return { session, name, datastore, home, standby, limit, requestedBy, yes: options.yes };
};

/** The file is written only after 20 minutes, so an invalid path is rejected up front. */
const resolveWritableFile = (fileName: string): string => {
  const file = resolve(fileName);
  withFileErrors(file, () => {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory()) throw Object.assign(new Error('a folder'), { code: 'EISDIR' });
    accessSync(stats ? file : dirname(file), constants.W_OK);
  });
  return file;
};

const formatWarningLines = ({ name, home, standby, limit, datastore }: Trial): readonly Line[] => [
  `The trial moves ${name} from ${home} to ${standby} and back, twice.`,
  `It takes about ${limit >= longPauseLimit ? 30 : 20} minutes, and writes pause four times:`,
  '  three times for a promotion, which can take a minute or two',
  `  once for an outage of ${limit >= longPauseLimit ? longPauseMs / 1000 : datastore.policy.persistence} to ${limit} s, and the promotion after it`,
  ...(limit >= longPauseLimit
    ? []
    : [`To test a pause of ten minutes too, set gameDays.outageLimit to ${longPauseLimit} or more.`]),
  { text: 'Stopping a game day execution can lose writes. Ctrl-C stops only gdf.', style: 'warn' },
];

type Result = { readonly answers: ReturnType<typeof deriveTrialResults> } & Findings['verdicts'];

const reportResults = (
  { answers: results, gameDay, gameDayWithOutage, outage }: Result,
  { file, isSandbox, output }: { file: string; isSandbox: boolean; output: ChangeOptions['output'] },
): void => {
  const data = {
    version: 1,
    gdf: readVersion(),
    isSandbox,
    gameDay: gameDay ?? null,
    gameDayWithOutage: gameDayWithOutage ?? null,
    outage: outage ? pickShareableFields(outage) : null,
    answers: results,
  };
  if (output === 'json') terminal.printData(data);
  else
    terminal.print(
      '',
      ...(outage ? [describeOutagePhases(outage), ''] : []),
      ...formatTrialResults(results, isSandbox ? 'THIS SANDBOX' : 'THIS ACCOUNT'),
    );
  if (existsSync(file) && Object.values(results).every((value) => value === null))
    terminal.printMessage('', `The trial did not produce any results, so ${file} was not changed.`);
  else {
    writeFileSync(file, `${JSON.stringify(data, undefined, 2)}\n`);
    terminal.printMessage('', `Wrote ${file}. It does not contain account IDs, names or hosts. Nothing was uploaded.`);
  }
  terminal.printMessage(
    gameDayWithOutage === 'passed'
      ? { text: 'The trial passed.', style: 'good' }
      : { text: 'The trial did not pass. It stopped at the last step above.', style: 'warn' },
  );
};

/** Copies only these fields, so that anything that a later release adds to its report is not shared. */
const pickShareableFields = ({ end, isLossless, ...phases }: OutageReport) => ({
  end,
  isLossless,
  detectedMs: phases.detectedMs ?? null,
  decidedMs: phases.decidedMs ?? null,
  approvedMs: phases.approvedMs ?? null,
  promotedMs: phases.promotedMs ?? null,
  publishedMs: phases.publishedMs ?? null,
});
