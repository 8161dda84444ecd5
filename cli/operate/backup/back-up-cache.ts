import * as z from 'zod';
import { parameters } from '../../../functions/aws/parameters.ts';
import { buildBackupPage } from '../../../functions/backups/take/backup-page.ts';
import { chooseBackupRegion } from '../../../functions/backups/take/backup-source.ts';
import { withFailureAdvice } from '../../../functions/backups/take/failure-advice.ts';
import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import { BackupReport, BackupState, Progress } from '../../../functions/contract/backup-run.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { readRegionParameter } from '../../../functions/state/io/read-published.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { findActiveRegionName, readParameters } from '../../inspect/cache/read-cache.ts';
import { buildFailedRunPage, type FinishedRun, runWorkflow, type Workflow } from '../../runs/run-workflow.ts';

const BackupProgress = z.object({ snapshot: Progress.optional(), export: Progress.optional() });

/** The workflow that backs up a cache. */
export const backupWorkflow: Workflow = {
  stateMachine: names.backup,
  describeStep: ({ kind, state, payload }) => {
    const { snapshot, export: exportProgress } = parseLenient(BackupProgress, payload) ?? {};
    return kind === 'entered' ? undefined : { TakeSnapshot: snapshot, ExportSnapshot: exportProgress }[state]?.detail;
  },
  getResult: ({ end }) => (parseLenient(BackupReport, end.output)?.outcome === 'complete' ? 'done' : 'failed'),
  getSummary: ({ end }) => {
    const report = parseLenient(BackupReport, end.output);
    if (!report) return undefined;
    const { outcome, region, reason } = report;
    if (outcome === 'failed') return `The backup in ${region} failed.`;
    if (outcome === 'doubtful') return `The backup in ${region} is suspect.`;
    return outcome === 'complete' ? `${reason}.` : `No backup was created in ${region}: ${reason}.`;
  },
  buildPage: async (session, run) => {
    const report = parseLenient(BackupReport, run.end.output);
    if (!report) return buildFailedRunPage(session, run, 'Backups');
    const state = parseLenient(BackupState, run.state) ?? {};
    return withFailureAdvice(buildBackupPage(report, { config: session.config, execution: run.arn }), {
      state,
      config: session.config,
    });
  },
};

/**
 * Creates a backup that is no older than this call. All runs that start in the same minute share one backup, whose
 * snapshot may be older or taken from a replica. In that case, a second run starts in a later minute. Only timestamps
 * from AWS are compared.
 */
export const runBackup = async (
  session: Session,
  run: Parameters<typeof runWorkflow>[1],
  log: (text: string) => void,
): Promise<FinishedRun> => {
  const firstRun = await runWorkflow(session, run);
  const report = parseLenient(BackupReport, firstRun.output);
  if (report?.dataFrom === undefined) return firstRun;
  const { backup, manifest } = getBackupState(firstRun);
  const startedAt = backup?.baselineAt
    ? Date.parse(backup.baselineAt) - clockSkewMs
    : Date.parse(backup?.execution.startedAt ?? report.closedAt);
  if (Date.parse(report.dataFrom) >= startedAt && !(run.workflow.isFresh && manifest?.fromReplica)) return firstRun;
  log(`Another run had already started ${report.backup}, so it may be missing the last writes. Taking a new backup.`);
  const nextMinute = startedAt - (startedAt % minuteMs) + minuteMs;
  await pause(session, Math.max(0, nextMinute - Date.parse(report.closedAt)) + clockSkewMs);
  return runWorkflow(session, run);
};

/** The maximum clock skew between Lambda and Step Functions. */
const clockSkewMs = 1000;

export const getBackupState = ({ state }: FinishedRun): Partial<BackupState> =>
  parseLenient(BackupState.pick({ backup: true, manifest: true }), state) ?? {};

/** Finds the Region that creates the backups. For a datastore's copy, this depends on the datastore's parameters. */
export const readBackupRegion = async (
  session: Session,
  [name, cache]: readonly [string, BackedUpCache],
): Promise<Region | undefined> => {
  const datastoreName = findBackedUpDatastore(session.config, cache) ?? '';
  const datastore = session.config.datastores[datastoreName];
  if (!datastore) return findActiveRegionName(await readParameters(session, [name, cache]));
  const members = await Promise.all(
    Object.keys(datastore.replicationGroups).map(async (region) => {
      const read = readRegionParameter(
        { parameters: parameters(session.world(region)) },
        { region, name: datastoreName },
      );
      return { region, published: await session.withTimeout(region, read) };
    }),
  );
  const primary = findActiveRegionName(members);
  const unreachableRegions = members.flatMap(({ region, published }) => (published.outcome === 'dark' ? region : []));
  return primary && chooseBackupRegion({ cache, datastore, primary, unresponsiveRegions: unreachableRegions });
};
