import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { clock, entriesOf, text } from './reading/entries.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/** The steps from the alarm to the end of a run. */
const path =
  /OpenIncident|AssessHealth|PromoteRegion|SwitchOver|CheckPromotion|PublishParameters|UpdateDns|VerifyCutover|CloseIncident|ReceiveAlarm/;

/** Returns the duration that ended at `until`, excluding any time by which a test advanced the clock. */
const tookMs = (record: RunRecord, { ms, until }: { ms: number; until: number }): number =>
  entriesOf(record, 'fault', 'clock:set-forward').reduce(
    (left, jump) => (jump.at > until - ms && jump.at <= until ? left - Number(jump.detail?.ms) : left),
    ms,
  );

const waits = (record: RunRecord): readonly Violation[] =>
  entriesOf(record, 'given-up').flatMap((entry) => {
    const waitedMs = tookMs(record, { ms: Number(entry.detail?.waitedMs), until: entry.at });
    const elsewhere = text(entry, 'from') !== entry.region;
    if (!elsewhere || !path.test(text(entry, 'function')) || waitedMs <= bounds.callElsewhere) return [];
    const what = `${text(entry, 'function')} waited ${waitedMs} ms for ${entry.name} in ${entry.region}, until ${clock(record, entry.at)}`;
    return [{ id: 'L6', at: entry.at, what, entries: [entry] }];
  });

const otherDark = (record: RunRecord, entry: Entry): string | undefined => {
  const window = { from: entry.at - Number(entry.detail?.durationMs), to: entry.at };
  const trueState = trueStatesDuring(record, window);
  if (trueState.some(({ isDark }) => isDark(entry.region ?? ''))) return undefined;
  return record.config.regions.find((region) => trueState.every(({ isDark }) => isDark(region)));
};

/** Whether a local call hung, in which case the unreachable Region did not cause the delay. */
const waitedAtHome = (record: RunRecord, step: Entry): boolean =>
  entriesOf(record, 'call').some(
    (call) =>
      text(call, 'invocation') === text(step, 'requestId') &&
      call.region === step.region &&
      /^(NeverAnswered|Unreachable|ConnectionReset)/.test(text(call, 'outcome')),
  );

const steps = (record: RunRecord): readonly Violation[] =>
  entriesOf(record, 'function').flatMap((entry) => {
    if (text(entry, 'phase') !== 'end' || !path.test(entry.name) || entry.name.includes('Reconcile')) return [];
    const durationMs = tookMs(record, { ms: Number(entry.detail?.durationMs), until: entry.at });
    if (!(durationMs > bounds.step)) return [];
    const dark = otherDark(record, entry);
    if (dark === undefined || waitedAtHome(record, entry)) return [];
    const what = `${entry.name} in ${entry.region} took ${durationMs} ms until ${clock(record, entry.at)} while ${dark} was unreachable; the limit is ${bounds.step} ms`;
    return [{ id: 'L6', at: entry.at, what, entries: [entry] }];
  });

export const l06: Checker = {
  id: 'L6',
  promise: 'No call on the critical path waits for a failed Region beyond a short timeout.',
  check: (record) => [...waits(record), ...steps(record)],
};
