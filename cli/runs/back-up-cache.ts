import * as z from 'zod';
import { parameters } from '../../functions/aws/parameters.ts';
import { backupPage } from '../../functions/backups/take/backup-page.ts';
import { chooseBackupRegion } from '../../functions/backups/take/backup-source.ts';
import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import { BackupReport, BackupState, Progress } from '../../functions/contract/backup-run.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { readPublishedIn } from '../../functions/state/io/read-published.ts';
import { readParameters, regionInUse } from '../caches/read-cache.ts';
import { pause } from '../concurrency.ts';
import { resolveCache } from '../datastores.ts';
import { requireOneOf } from '../require-one-of.ts';
import { type ChangeOptions, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { printRunResult } from './dry-run-then-run.ts';
import { type FinishedRun, failedPage, runWorkflow, type Workflow } from './run-workflow.ts';

const BackupProgress = z.object({ snapshot: Progress.optional(), export: Progress.optional() });

/** The workflow that backs up a cache. */
export const backupWorkflow: Workflow = {
  machine: names.backup,
  detailOf: ({ kind, state, payload }) => {
    const { snapshot, export: exported } = parseKnownParts(BackupProgress, payload) ?? {};
    return kind === 'entered' ? undefined : { TakeSnapshot: snapshot, ExportSnapshot: exported }[state]?.detail;
  },
  resultOf: ({ end }) => (parseKnownParts(BackupReport, end.output)?.outcome === 'complete' ? 'done' : 'failed'),
  verdictOf: ({ end }) => {
    const report = parseKnownParts(BackupReport, end.output);
    if (!report) return undefined;
    const { outcome, region, reason } = report;
    if (outcome === 'failed') return `The backup in ${region} failed.`;
    if (outcome === 'doubtful') return `The backup in ${region} is suspect.`;
    return outcome === 'complete' ? `${reason}.` : `No backup was created in ${region}: ${reason}.`;
  },
  pageOf: async (session, run) => {
    const report = parseKnownParts(BackupReport, run.end.output);
    return report ? backupPage(report, run.arn) : failedPage(session, run, 'Backups');
  },
};

/** Backs up a cache. Returns the exit status. */
export const backUpCache = async (
  options: ChangeOptions & { readonly accept?: true | undefined },
  cacheName: string | undefined,
): Promise<number> => {
  const session = await openSession(options);
  const selected = resolveCache(session.config, cacheName);
  const [cache, { home, replicationGroups }] = selected;
  const backupRegion = await readBackupRegion(session, selected);
  const chosen = options.region ?? backupRegion ?? home;
  const region = requireOneOf(`Region of ${cache}`, chosen, Object.keys(replicationGroups));
  const request = { cache, accept: options.accept };
  if (backupRegion !== undefined && backupRegion !== region)
    terminal.say({ text: `Backups of ${cache} are currently taken only in ${backupRegion}.`, style: 'warn' });
  if (options.dryRun) {
    if (session.output === 'json') terminal.printData({ region, request });
    else terminal.print(`Would back up ${cache} in ${region}${options.accept ? ' and accept its size' : ''}.`);
    return 0;
  }
  const ended = await runBackup(session, { workflow: backupWorkflow, region, request }, terminal.say);
  const report = parseKnownParts(BackupReport, ended.output);
  // Only a failed or suspect backup has a page.
  if (session.output === 'json' || !report || ['failed', 'doubtful'].includes(report.outcome))
    return printRunResult(session, ended);
  terminal.print(ended.verdict);
  return ended.result === 'done' ? 0 : 1;
};

/**
 * Creates a backup that is no older than this call. All runs that start in the same minute share one backup, whose
 * snapshot may be older or taken from a replica. In that case, a second run starts in a later minute. Only timestamps
 * from AWS are compared.
 */
export const runBackup = async (
  session: Session,
  run: Parameters<typeof runWorkflow>[1],
  say: (text: string) => void,
): Promise<FinishedRun> => {
  const first = await runWorkflow(session, run);
  const report = parseKnownParts(BackupReport, first.output);
  if (report?.dataFrom === undefined) return first;
  const { backup, manifest } = getBackupState(first);
  const startedAt = Date.parse(backup?.execution.startedAt ?? report.closedAt);
  if (Date.parse(report.dataFrom) >= startedAt && !(run.workflow.isFresh && manifest?.fromReplica)) return first;
  say(`Another run had already started ${report.backup}, so it may be missing the last writes. Taking a new backup.`);
  const nextMinute = startedAt - (startedAt % minuteMs) + minuteMs;
  await pause(session, Math.max(0, nextMinute - Date.parse(report.closedAt)) + clockSkewMs);
  return runWorkflow(session, run);
};

/** The maximum clock skew between Lambda and Step Functions. */
const clockSkewMs = 1000;

export const getBackupState = ({ state }: FinishedRun): Partial<BackupState> =>
  parseKnownParts(BackupState.pick({ backup: true, manifest: true }), state) ?? {};

/** Finds the Region that creates the backups. For a datastore's copy, this depends on the datastore's parameters. */
const readBackupRegion = async (
  session: Session,
  [name, cache]: readonly [string, BackedUpCache],
): Promise<Region | undefined> => {
  const datastoreName = findBackedUpDatastore(session.config, cache) ?? '';
  const datastore = session.config.datastores[datastoreName];
  if (!datastore) return regionInUse(await readParameters(session, [name, cache]));
  const members = await Promise.all(
    Object.keys(datastore.replicationGroups).map(async (region) => {
      const read = readPublishedIn({ parameters: parameters(session.world(region)) }, { region, name: datastoreName });
      return { region, published: await session.withTimeout(region, read) };
    }),
  );
  const primary = regionInUse(members);
  const silent = members.flatMap(({ region, published }) => (published.outcome === 'dark' ? region : []));
  return primary && chooseBackupRegion({ cache, datastore, primary, silent });
};
