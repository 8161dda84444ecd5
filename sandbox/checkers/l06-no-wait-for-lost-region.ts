import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { detailText, formatRunTime, getEntries } from './reading/entries.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/** The steps from the alarm to the end of a run. */
const criticalPath =
  /OpenIncident|AssessHealth|PromoteRegion|SwitchOver|CheckPromotion|PublishParameters|UpdateDns|VerifyCutover|CloseIncident|ReceiveAlarm/;

/** Returns the duration that ended at `until`, excluding any time by which a test advanced the clock. */
const getElapsedMs = (record: RunRecord, { ms, until }: { ms: number; until: number }): number =>
  getEntries(record, 'fault', 'clock:set-forward').reduce(
    (remaining, jump) => (jump.at > until - ms && jump.at <= until ? remaining - Number(jump.detail?.ms) : remaining),
    ms,
  );

const findLongWaits = (record: RunRecord): readonly Violation[] =>
  getEntries(record, 'given-up').flatMap((entry) => {
    const waitedMs = getElapsedMs(record, { ms: Number(entry.detail?.waitedMs), until: entry.at });
    const isCrossRegion = detailText(entry, 'from') !== entry.region;
    if (!isCrossRegion || !criticalPath.test(detailText(entry, 'function')) || waitedMs <= bounds.crossRegionCall)
      return [];
    const what = `${detailText(entry, 'function')} waited ${waitedMs} ms for ${entry.name} in ${entry.region}, until ${formatRunTime(record, entry.at)}`;
    return [{ id: 'L6', at: entry.at, what, entries: [entry] }];
  });

const findUnreachableRegion = (record: RunRecord, entry: Entry): string | undefined => {
  const window = { from: entry.at - Number(entry.detail?.durationMs), to: entry.at };
  const trueState = trueStatesDuring(record, window);
  if (trueState.some(({ isUnreachable }) => isUnreachable(entry.region ?? ''))) return undefined;
  return record.config.regions.find((region) => trueState.every(({ isUnreachable }) => isUnreachable(region)));
};

/** Whether a local call hung, in which case the unreachable Region did not cause the delay. */
const waitedLocally = (record: RunRecord, step: Entry): boolean =>
  getEntries(record, 'call').some(
    (call) =>
      detailText(call, 'invocation') === detailText(step, 'requestId') &&
      call.region === step.region &&
      /^(NeverAnswered|Unreachable|ConnectionReset)/.test(detailText(call, 'outcome')),
  );

const findSlowSteps = (record: RunRecord): readonly Violation[] =>
  getEntries(record, 'function').flatMap((entry) => {
    if (detailText(entry, 'phase') !== 'end' || !criticalPath.test(entry.name) || entry.name.includes('Reconcile'))
      return [];
    const durationMs = getElapsedMs(record, { ms: Number(entry.detail?.durationMs), until: entry.at });
    if (!(durationMs > bounds.step)) return [];
    const unreachable = findUnreachableRegion(record, entry);
    if (unreachable === undefined || waitedLocally(record, entry)) return [];
    const what = `${entry.name} in ${entry.region} took ${durationMs} ms until ${formatRunTime(record, entry.at)} while ${unreachable} was unreachable; the limit is ${bounds.step} ms`;
    return [{ id: 'L6', at: entry.at, what, entries: [entry] }];
  });

export const l06: Checker = {
  id: 'L6',
  promise: 'No call on the critical path waits for a failed Region beyond a short timeout.',
  check: (record) => [...findLongWaits(record), ...findSlowSteps(record)],
};
