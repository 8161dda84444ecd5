import { metrics } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getEntries,
  isCalledBy,
  memoisePerRecord,
} from './reading/entries.ts';
import { getTrueStateAt } from './reading/true-state.ts';

/** Groups the calls by `Reconcile` pass. */
const listPasses = memoisePerRecord((record) => {
  const callsByInvocation = new Map<string, Entry[]>();
  for (const call of getEntries(record, 'call')) {
    const invocation = getDetailString(call, 'invocation');
    if (invocation === '' || !isCalledBy(call, 'Reconcile')) continue;
    const calls = callsByInvocation.get(invocation);
    if (calls) calls.push(call);
    else callsByInvocation.set(invocation, [call]);
  }
  // An invocation that only sends a test page, or reads one item for another Region, is not a pass. It may also send a
  // Lambda invocation that an earlier failed pass left unfinished.
  const isAuxiliary = ({ name }: Entry): boolean => /^(sns:|dynamodb:GetItem$|lambda:Invoke$)/.test(name);
  return [...callsByInvocation.values()].filter((calls) => !calls.every(isAuxiliary));
});

/** The limit per datastore is 25 local calls plus 4 for each Region, with up to three attempts each. */
const getMaxCalls = ({ config: { datastores, regions } }: RunRecord): number =>
  Object.keys(datastores).length * (25 + 4 * regions.length) * 3;

/** `ParameterNotFound` also counts as a successful response. */
const isSuccessful = (call: Entry): boolean => /^(OK|ParameterNotFound)$/.test(getDetailString(call, 'outcome'));

/** Only successful reads count, because failed reads are retried. */
const isRead = (call: Entry): boolean =>
  /:(Get|Describe|List|BatchGet)/.test(call.name) && !isHourly(call) && isSuccessful(call);

/**
 * Only the readiness check makes these reads. It runs hourly and never during an outage, so no pass depends on them.
 */
const isHourly = (call: Entry): boolean =>
  /:(GetAccountSettings|GetTopicAttributes|ListResourceRecordSetProtections|DescribeUserGroups|DescribeUsers|DescribeCache(Parameters|Clusters))$/.test(
    call.name,
  ) ||
  (call.name === 'monitoring:DescribeAlarms' && JSON.stringify(call.detail?.input ?? '').includes('-primary-down')) ||
  (call.name === 'monitoring:GetMetricData' && JSON.stringify(call.detail?.input ?? '').includes(metrics.namespace)) ||
  (call.name === 'dynamodb:GetItem' && JSON.stringify(call.detail?.input ?? '').includes('note#rehearsed'));

/** Every five minutes, an invocation also reads the `checks-stopped` alarms of two Regions, and a note for each. */
const ALARM_FORWARDING_READS = 4;

const isAlarmForwarding = ({ detail }: Entry): boolean => /checks[- ]stopped/.test(JSON.stringify(detail?.input ?? ''));

const countReads = (calls: readonly Entry[]): number => {
  const reads = calls.filter(isRead);
  return reads.length - Math.min(reads.filter(isAlarmForwarding).length, ALARM_FORWARDING_READS);
};

/**
 * The number of reads per datastore that can vary between passes, depending on the lock, the intent and the published
 * record. Before each change, a pass reads the automation switch and the members that the record points to.
 */
const READ_TOLERANCE = 12;

/** A pass that pauses writes also reads the successor's cluster before, and the journal and the switch afterwards. */
const PAUSE_READS = 3;

/** Such a pass invokes `FenceCache` to inspect the nodes, and again to pause them. */
const countPauseReads = (calls: readonly Entry[]): number => {
  const invoked = calls.map(({ detail }) => String(asObject(detail?.input).FunctionName));
  const fences = invoked.filter((name) => name.includes('-FenceCache-'));
  return PAUSE_READS * new Set(fences.filter((name, index) => fences.indexOf(name) !== index)).size;
};

/** A waiting pass polls for 45 s, with a 5 s pause before each read. */
const polling = { pauseMs: 5000, reads: 9 };

/**
 * Removes the trailing polling reads from a pass. A wait can end with a trigger from another Region, followed by
 * another wait.
 */
const withoutPolling = (calls: readonly Entry[]): readonly Entry[] => {
  const polls = calls.filter((call, index) => call.at - (calls[index - 1]?.at ?? call.at) >= polling.pauseMs);
  const pollingCalls = polls.slice(-polling.reads);
  return calls.filter((call) => !pollingCalls.includes(call));
};

/** Invocations that failed or never ended, and may therefore have read less than a complete pass. */
const findIncompleteInvocations = memoisePerRecord((record) => {
  const incompleteInvocations = new Set<string>();
  for (const entry of getEntries(record, 'function')) {
    const phase = getDetailString(entry, 'phase');
    if (phase === 'start') incompleteInvocations.add(getDetailString(entry, 'requestId'));
    if (phase === 'end' && entry.detail?.functionError === undefined)
      incompleteInvocations.delete(getDetailString(entry, 'requestId'));
  }
  return incompleteInvocations;
});

/**
 * Calls lost to a network partition are not in the record, so a pass only shows all its reads if the network was
 * healthy.
 */
const wasNetworkHealthy = (record: RunRecord, at: number): boolean => {
  const { canReach } = getTrueStateAt(record, at);
  const { regions } = record.config;
  return regions.every((from) => regions.every((to) => canReach(from, to, 'api')));
};

/** A run in another Region starts a pass for its own datastore only, which is not a valid baseline for a full pass. */
const coversAllDatastores = ({ config }: RunRecord, calls: readonly Entry[]): boolean => {
  const { length } = Object.keys(config.datastores);
  const groups = new Set(calls.flatMap(({ detail }) => asObject(detail?.input).GlobalReplicationGroupId ?? []));
  return length < 2 || groups.size >= length;
};

/**
 * Every pass makes all of these reads. A failed pass can leave calls unsent, and its frozen process sends them during
 * the next invocation. If that invocation only responds to another Region, it is not a valid baseline.
 */
const requiredReads = [
  'elasticache:DescribeGlobalReplicationGroups',
  'elasticache:DescribeReplicationGroups',
  'ssm:GetParameters',
];
const readsAllSources = (calls: readonly Entry[]): boolean =>
  requiredReads.every((operation) => calls.some(({ name }) => name === operation));

export const l05: Checker = {
  id: 'L5',
  guarantee:
    '`Reconcile` repairs what it is allowed to, and pages you about the rest. It makes a bounded number of AWS calls per invocation, even during an outage.',
  check: (record) => {
    const incompleteInvocations = findIncompleteInvocations(record);
    const successfulPasses = listPasses(record).filter(
      (calls) =>
        calls.every(isSuccessful) &&
        !calls.some((call) => incompleteInvocations.has(getDetailString(call, 'invocation'))),
    );
    const completePasses = successfulPasses
      .filter(readsAllSources)
      .filter((calls) => calls[0] && wasNetworkHealthy(record, calls[0].at) && coversAllDatastores(record, calls));
    const baselineReads = Math.min(...completePasses.map(countReads));
    const limit = Math.min(
      baselineReads + READ_TOLERANCE * Object.keys(record.config.datastores).length,
      getMaxCalls(record),
    );
    return listPasses(record).flatMap((calls) => {
      const [first] = calls;
      const reads = countReads(withoutPolling(calls)) - countPauseReads(calls);
      if (!first || (reads <= limit && calls.length <= getMaxCalls(record))) return [];
      const message = `a Reconcile pass in ${first.region} at ${formatRunTime(record, first.at)} made ${calls.length} calls, including ${reads} successful reads; the limits are ${getMaxCalls(record)} and ${limit}`;
      return [{ id: 'L5', at: first.at, message, entries: [first] }];
    });
  },
};
