import { isGdfDryRun } from '../../functions/contract/execution-name.ts';
import { gameDayRequester } from '../../functions/contract/request.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import {
  getPageText,
  isFunctionPage,
  isOrchestratorAlarmPage,
  isOrchestratorInAlarm,
  listPagesBetween,
} from './reading/consistency.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getEntries,
  listDatastoreEntries,
  parseJsonOrUndefined,
} from './reading/entries.ts';
import { findCausingRun, listRecordedRuns, type Run } from './reading/executions.ts';
import { getTrueStateAt } from './reading/true-state.ts';

/** A run can wait twice for an approval and twice for a call to take effect. */
const getMaxRunMs = (record: RunRecord): number => {
  const waits = listDatastoreEntries(record).map(
    ({ datastore: { policy } }) => 2 * (policy.approval + policy.promotion),
  );
  return Math.max(0, ...waits) * 1000 + bounds.runSlack;
};

const checkUnfinishedRun = (record: RunRecord, { started, region }: Run): string | undefined => {
  const { endedAt, settled } = record.groundTruth;
  if (getTrueStateAt(record, endedAt).isUnreachable(region)) return undefined;
  const isOverdue = endedAt - started.at > getMaxRunMs(record);
  return settled || isOverdue ? 'never ended' : undefined;
};

/** A page can arrive after its run has ended. */
const PAGE_DELAY_MS = 60_000;
const HOUR_MS = 3_600_000;

/** Whether SNS rejected a step's last attempt to send a page. */
const wasPageRejected = (record: RunRecord, run: Run): boolean => {
  const attempts = getEntries(record, 'call', 'sns:Publish').filter((call) => findCausingRun(record, call) === run);
  const lastOutcomes = new Map(
    attempts.map((call) => [getDetailString(call, 'invocation'), getDetailString(call, 'outcome')]),
  );
  return [...lastOutcomes.values()].some((outcome) => outcome !== 'OK');
};

/** Whether a page was sent, or a step attempted to send one. */
const wasReported = (record: RunRecord, run: Run): boolean => {
  const { started, ended, region } = run;
  const endTime = ended?.at ?? started.at;
  const window = { from: started.at, to: endTime + PAGE_DELAY_MS };
  // An alarm does not report what was done or what to do next, so it only counts if no function could send a page.
  const couldNotPage =
    ended?.name === 'TIMED_OUT' || (ended !== undefined && getDetailString(ended, 'error') === 'HelpFailed');
  const didAlarmFire = () =>
    record.groundTruth.alarmsOnDemand ||
    isOrchestratorInAlarm(record, { region, at: endTime }) ||
    listPagesBetween(record, { from: started.at, to: endTime + bounds.alarm, region }).some(isOrchestratorAlarmPage);
  return (
    wasPageRejected(record, run) ||
    listPagesBetween(record, { ...window, region }).some(isFunctionPage) ||
    (couldNotPage && didAlarmFire())
  );
};

/** `Reconcile` starts a new run every minute, so the same error is only paged once an hour. */
const wasReportedRecently = (record: RunRecord, { ended, region, trigger }: Run): boolean => {
  if (!ended || trigger !== 'automatic') return false;
  const recentPages = listPagesBetween(record, { from: ended.at - HOUR_MS, to: ended.at, region }).filter(
    isFunctionPage,
  );
  return recentPages.some((page) => getPageText(page).includes(getDetailString(ended, 'error')));
};

/**
 * No page is needed for an invalid request or a gdf dry run, whose result shows the error, or for a run that an
 * operator stopped.
 */
const isExemptFromPaging = ({ ended, name }: Run): boolean =>
  isGdfDryRun(name) ||
  ended?.name === 'ABORTED' ||
  /^(InvalidRequest|UnknownDatastore)$/.test(ended ? getDetailString(ended, 'error') : '');

const checkEndedRun = (record: RunRecord, run: Run): string | undefined => {
  const { ended, started, region } = run;
  if (!ended || isExemptFromPaging(run)) return undefined;
  if (ended.name !== 'SUCCEEDED')
    return wasReported(record, run) || wasReportedRecently(record, run)
      ? undefined
      : `ended as ${ended.name} (${getDetailString(ended, 'error')}), but no page was sent`;
  const output = asObject(parseJsonOrUndefined(getDetailString(ended, 'output')));
  if (output.outcome !== 'held') return undefined;
  // Nobody waits for the result of an automatic run; L1 and L8 require a page about the outage itself. A game day
  // reports its runs at the end.
  if (run.trigger === 'automatic' || run.input.requestedBy === gameDayRequester) return undefined;
  if (!wasReported(record, run)) return 'was held, but no page was sent';
  const pages = listPagesBetween(record, { from: started.at, to: ended.at + PAGE_DELAY_MS, region }).filter(
    isFunctionPage,
  );
  // A request that was declined while the cache accepts writes is not offered again.
  if (
    output.heldBy === 'ApprovalDeclined' &&
    pages.some((page) => getPageText(page).includes('The cache accepts writes'))
  )
    return undefined;
  const hasOverride = asObject(output.overrideWith).override !== undefined;
  const wasOverrideReported =
    wasPageRejected(record, run) || pages.some((page) => overrideOrRemedyPattern.test(getPageText(page)));
  return hasOverride && !wasOverrideReported ? 'was held, but no page includes the override JSON' : undefined;
};

/**
 * Matches the override, or the page for a cache that is down or full, or the page for a run that lost a race with
 * another Region.
 */
const overrideOrRemedyPattern = /"override"|so it cannot take over|A failover does not help|another Region was faster/;

export const l02: Checker = {
  id: 'L2',
  guarantee:
    'Every run terminates. Every failure is paged, hourly while it recurs, with what was done and what to do next. If your run is blocked, you get the reason and, if a failover can help, the override command.',
  check: (record) =>
    listRecordedRuns(record).flatMap((run) => {
      const problem = run.ended ? checkEndedRun(record, run) : checkUnfinishedRun(record, run);
      const at = run.ended?.at ?? record.groundTruth.endedAt;
      const message = `the run ${run.name} in ${run.region}, started at ${formatRunTime(record, run.started.at)}, ${problem}`;
      return problem === undefined ? [] : [{ id: 'L2', at, message, entries: [run.ended ?? run.started] }];
    }),
};
