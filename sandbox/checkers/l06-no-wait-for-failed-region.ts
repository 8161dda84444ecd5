import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, getDetailString, getEntries } from './reading/entries.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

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
    const isCrossRegion = getDetailString(entry, 'from') !== entry.region;
    if (!isCrossRegion || !criticalPath.test(getDetailString(entry, 'function')) || waitedMs <= bounds.crossRegionCall)
      return [];
    const message = `${getDetailString(entry, 'function')} waited ${waitedMs} ms for ${entry.name} in ${entry.region}, until ${formatRunTime(record, entry.at)}`;
    return [{ id: 'L6', at: entry.at, message, entries: [entry] }];
  });

const findUnreachableRegion = (record: RunRecord, entry: Entry): string | undefined => {
  const window = { from: entry.at - Number(entry.detail?.durationMs), to: entry.at };
  const trueStates = listTrueStatesDuring(record, window);
  if (trueStates.some(({ isUnreachable }) => isUnreachable(entry.region ?? ''))) return undefined;
  return record.config.regions.find((region) => trueStates.every(({ isUnreachable }) => isUnreachable(region)));
};

/** Whether a local call hung, in which case the unreachable Region did not cause the delay. */
const hasHungLocalCall = (record: RunRecord, step: Entry): boolean =>
  getEntries(record, 'call').some(
    (call) =>
      getDetailString(call, 'invocation') === getDetailString(step, 'requestId') &&
      call.region === step.region &&
      /^(NeverAnswered|Unreachable|ConnectionReset)/.test(getDetailString(call, 'outcome')),
  );

const findSlowSteps = (record: RunRecord): readonly Violation[] =>
  getEntries(record, 'function').flatMap((entry) => {
    if (getDetailString(entry, 'phase') !== 'end' || !criticalPath.test(entry.name) || entry.name.includes('Reconcile'))
      return [];
    const durationMs = getElapsedMs(record, { ms: Number(entry.detail?.durationMs), until: entry.at });
    if (!(durationMs > bounds.step)) return [];
    const unreachableRegion = findUnreachableRegion(record, entry);
    if (unreachableRegion === undefined || hasHungLocalCall(record, entry)) return [];
    const message = `${entry.name} in ${entry.region} took ${durationMs} ms until ${formatRunTime(record, entry.at)} while ${unreachableRegion} was unreachable; the limit is ${bounds.step} ms`;
    return [{ id: 'L6', at: entry.at, message, entries: [entry] }];
  });

export const l06: Checker = {
  id: 'L6',
  guarantee: 'No call on the critical path waits for a failed Region beyond a short timeout.',
  check: (record) => [...findLongWaits(record), ...findSlowSteps(record)],
};
