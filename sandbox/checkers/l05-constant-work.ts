import { metrics } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import { clock, entriesOf, isBy, memo, object, text } from './reading/entries.ts';
import { trueStateAt } from './reading/true-state.ts';

/** The calls of each turn of `Reconcile`. */
const turns = memo((record) => {
  const found = new Map<string, Entry[]>();
  for (const call of entriesOf(record, 'call')) {
    const invocation = text(call, 'invocation');
    if (invocation === '' || !isBy(call, 'Reconcile')) continue;
    const calls = found.get(invocation);
    if (calls) calls.push(call);
    else found.set(invocation, [call]);
  }
  // An invocation that only sends a test page, or reads one item for another Region, is no turn. It may also make an
  // invocation of its own, which a failed turn before it had left unfinished.
  const isAside = ({ name }: Entry): boolean => /^(sns:|dynamodb:GetItem$|lambda:Invoke$)/.test(name);
  return [...found.values()].filter((calls) => !calls.every(isAside));
});

/** Per datastore: 25 calls in the turn's own Region and 4 for each Region, each tried up to three times. */
const most = ({ config: { datastores, regions } }: RunRecord): number =>
  Object.keys(datastores).length * (25 + 4 * regions.length) * 3;

/** `ParameterNotFound` is an answer too. */
const isFine = (call: Entry): boolean => /^(OK|ParameterNotFound)$/.test(text(call, 'outcome'));

/** Only reads that were answered count: failed ones are repeated. */
const isRead = (call: Entry): boolean =>
  /:(Get|Describe|List|BatchGet)/.test(call.name) && !isHourly(call) && isFine(call);

/** Only the check of readiness reads these: once an hour and never in an outage, so no turn depends on them. */
const isHourly = (call: Entry): boolean =>
  /:(GetAccountSettings|GetTopicAttributes|ListResourceRecordSetProtections|DescribeUserGroups|DescribeUsers|DescribeCache(Parameters|Clusters))$/.test(
    call.name,
  ) ||
  (call.name === 'monitoring:DescribeAlarms' && JSON.stringify(call.detail?.input ?? '').includes('-primary-down')) ||
  (call.name === 'monitoring:GetMetricData' && JSON.stringify(call.detail?.input ?? '').includes(metrics.namespace)) ||
  (call.name === 'dynamodb:GetItem' && JSON.stringify(call.detail?.input ?? '').includes('note#rehearsed'));

/**
 * Reads per datastore that may differ between turns. They depend on the claim, the intent and the record: the switch
 * before each change, and members that a record may name.
 */
const SPREAD = 12;

/** A turn that waits repeats one read for 45 s, with a pause of 5 s before each. */
const waiting = { pauseMs: 5000, reads: 9 };

/** The calls of a turn without the last reads that only wait. A wait may end with a nudge, and another wait. */
const withoutWaiting = (calls: readonly Entry[]): readonly Entry[] => {
  const polls = calls.filter((call, index) => call.at - (calls[index - 1]?.at ?? call.at) >= waiting.pauseMs);
  const excused = polls.slice(-waiting.reads);
  return calls.filter((call) => !excused.includes(call));
};

/** Invocations that failed or never ended: they may have read less than a complete turn. */
const cutShort = memo((record) => {
  const short = new Set<string>();
  for (const entry of entriesOf(record, 'function')) {
    const phase = text(entry, 'phase');
    if (phase === 'start') short.add(text(entry, 'requestId'));
    if (phase === 'end' && entry.detail?.functionError === undefined) short.delete(text(entry, 'requestId'));
  }
  return short;
});

/** A call that a broken link lost is not in the record, so only a turn over working links shows all reads. */
const hadGoodLinks = (record: RunRecord, at: number): boolean => {
  const { reaches } = trueStateAt(record, at);
  const { regions } = record.config;
  return regions.every((from) => regions.every((to) => reaches(from, to, 'api')));
};

/** A run of another Region starts a turn for its own datastore alone. That is no measure for a turn over all. */
const isOverAll = ({ config }: RunRecord, calls: readonly Entry[]): boolean => {
  const { length } = Object.keys(config.datastores);
  const groups = new Set(calls.flatMap(({ detail }) => object(detail?.input).GlobalReplicationGroupId ?? []));
  return length < 2 || groups.size >= length;
};

/**
 * Every turn reads all of these. A failed turn may leave some calls unsent, and its frozen process sends them during the
 * next invocation. If that one only answers another Region, it is no measure for a turn.
 */
const sources = [
  'elasticache:DescribeGlobalReplicationGroups',
  'elasticache:DescribeReplicationGroups',
  'ssm:GetParameters',
];
const readsAllSources = (calls: readonly Entry[]): boolean =>
  sources.every((source) => calls.some(({ name }) => name === source));

export const l05: Checker = {
  id: 'L5',
  promise:
    '`Reconcile` repairs what it is allowed to, and pages you about the rest. The number of its calls to AWS in one invocation is bounded, also in an outage.',
  check: (record) => {
    const short = cutShort(record);
    const quiet = turns(record).filter(
      (calls) => calls.every(isFine) && !calls.some((call) => short.has(text(call, 'invocation'))),
    );
    const whole = quiet
      .filter(readsAllSources)
      .filter((calls) => calls[0] && hadGoodLinks(record, calls[0].at) && isOverAll(record, calls));
    const least = Math.min(...whole.map((calls) => calls.filter(isRead).length));
    const limit = Math.min(least + SPREAD * Object.keys(record.config.datastores).length, most(record));
    return turns(record).flatMap((calls) => {
      const [first] = calls;
      const reads = withoutWaiting(calls).filter(isRead).length;
      if (!first || (reads <= limit && calls.length <= most(record))) return [];
      const what = `a turn of Reconcile in ${first.region} at ${clock(record, first.at)} made ${calls.length} calls, ${reads} of them reads that were answered; at most ${most(record)} and ${limit} are its work`;
      return [{ id: 'L5', at: first.at, what, entries: [first] }];
    });
  },
};
