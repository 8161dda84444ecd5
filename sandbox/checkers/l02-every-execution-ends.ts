import { isGdfDryRun } from '../../functions/contract/execution-name.ts';
import { gameDayRequester } from '../../functions/contract/request.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { isAlarmed, isByFunction, isOnTheOrchestrator, pagesBetween, wordsOf } from './reading/agreement.ts';
import { clock, datastoresOf, entriesOf, json, object, text } from './reading/entries.ts';
import { type Run, runBehind, runsOf } from './reading/executions.ts';
import { trueStateAt } from './reading/true-state.ts';

/** A run can wait twice for an approval and twice for a call to take effect. */
const longest = (record: RunRecord): number => {
  const waits = datastoresOf(record).map(({ datastore: { policy } }) => 2 * (policy.approval + policy.promotion));
  return Math.max(0, ...waits) * 1000 + bounds.runSlack;
};

const unfinished = (record: RunRecord, { started, region }: Run): string | undefined => {
  const { endedAt, settled } = record.truth;
  if (trueStateAt(record, endedAt).isDark(region)) return undefined;
  const overdue = endedAt - started.at > longest(record);
  return settled || overdue ? 'never ended' : undefined;
};

/** A page can arrive after its run has ended. */
const LATE_MS = 60_000;
const HOUR_MS = 3_600_000;

/** Whether SNS rejected a step's last attempt to send a page. */
const wasRefused = (record: RunRecord, run: Run): boolean => {
  const tried = entriesOf(record, 'call', 'sns:Publish').filter((call) => runBehind(record, call) === run);
  const lastOfEach = new Map(tried.map((call) => [text(call, 'invocation'), text(call, 'outcome')]));
  return [...lastOfEach.values()].some((outcome) => outcome !== 'OK');
};

/** Whether a page was sent, or a step attempted to send one. */
const wasTold = (record: RunRecord, run: Run): boolean => {
  const { started, ended, region } = run;
  const over = ended?.at ?? started.at;
  const window = { from: started.at, to: over + LATE_MS };
  // An alarm does not report what was done or what to do next, so it only counts if no function could send a page.
  const mute = ended?.name === 'TIMED_OUT' || (ended !== undefined && text(ended, 'error') === 'HelpFailed');
  const rung = () =>
    record.truth.alarmsAsked ||
    isAlarmed(record, { region, at: over }) ||
    pagesBetween(record, { from: started.at, to: over + bounds.alarm, region }).some(isOnTheOrchestrator);
  return wasRefused(record, run) || pagesBetween(record, { ...window, region }).some(isByFunction) || (mute && rung());
};

/** `Reconcile` starts a new run every minute, so the same error is only paged once an hour. */
const wasKnown = (record: RunRecord, { ended, region, trigger }: Run): boolean => {
  if (!ended || trigger !== 'automatic') return false;
  const lately = pagesBetween(record, { from: ended.at - HOUR_MS, to: ended.at, region }).filter(isByFunction);
  return lately.some((page) => wordsOf(page).includes(text(ended, 'error')));
};

/**
 * An invalid request or a gdf dry run shows the error in its result, and an operator who stopped a run already knows.
 */
const needsNoPage = ({ ended, name }: Run): boolean =>
  isGdfDryRun(name) ||
  ended?.name === 'ABORTED' ||
  /^(InvalidRequest|UnknownDatastore)$/.test(ended ? text(ended, 'error') : '');

const silent = (record: RunRecord, run: Run): string | undefined => {
  const { ended, started, region } = run;
  if (!ended || needsNoPage(run)) return undefined;
  if (ended.name !== 'SUCCEEDED')
    return wasTold(record, run) || wasKnown(record, run)
      ? undefined
      : `ended as ${ended.name} (${text(ended, 'error')}), but no page was sent`;
  const output = object(json(text(ended, 'output')));
  if (output.outcome !== 'held') return undefined;
  // Nobody waits for the result of an automatic run; L1 and L8 require a page about the outage itself. A game day
  // reports its runs at the end.
  if (run.trigger === 'automatic' || run.input.requestedBy === gameDayRequester) return undefined;
  if (!wasTold(record, run)) return 'was held, but no page was sent';
  const pages = pagesBetween(record, { from: started.at, to: ended.at + LATE_MS, region }).filter(isByFunction);
  // A request that was declined while the cache accepts writes is not offered again.
  if (output.heldBy === 'ApprovalDeclined' && pages.some((page) => wordsOf(page).includes('The cache accepts writes')))
    return undefined;
  const offers = object(output.overrideWith).override !== undefined;
  const shown = wasRefused(record, run) || pages.some((page) => overrideOrRemedy.test(wordsOf(page)));
  return offers && !shown ? 'was held, but no page includes the override JSON' : undefined;
};

/**
 * Matches the override, or the text of a page for a cache that is down or full, or for a run that another Region beat.
 */
const overrideOrRemedy = /"override"|so it cannot take over|A failover does not help|another Region was faster/;

export const l02: Checker = {
  id: 'L2',
  promise:
    'Every run terminates. Every failure is paged, hourly while it recurs, with what was done and what to do next. If your run is blocked, you get the reason and, if a failover can help, the override command.',
  check: (record) =>
    runsOf(record).flatMap((run) => {
      const wrong = run.ended ? silent(record, run) : unfinished(record, run);
      const at = run.ended?.at ?? record.truth.endedAt;
      const what = `the run ${run.name} in ${run.region}, started at ${clock(record, run.started.at)}, ${wrong}`;
      return wrong === undefined ? [] : [{ id: 'L2', at, what, entries: [run.ended ?? run.started] }];
    }),
};
