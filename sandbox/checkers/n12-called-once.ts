import type { Entry } from '../history.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  asObject,
  findDatastoreByGroupId,
  formatRunTime,
  getDetailString,
  getEntries,
  isFromOrchestrator,
} from './reading/entries.ts';
import { extractRunName, findRunByInvocation } from './reading/executions.ts';
import { formatRecordedEpoch, getIncidentAt, type RecordedIntent } from './reading/journal.ts';
import { getFaultRegion } from './reading/true-state.ts';

const callKinds = [
  {
    name: 'elasticache:FailoverGlobalReplicationGroup',
    noted: ({ kind }: RecordedIntent) => kind === 'promote' || kind === 'switchover',
  },
  {
    name: 'elasticache:DisassociateGlobalReplicationGroup',
    noted: (intent: RecordedIntent) => intent.separateCalledAt !== undefined,
  },
];

/**
 * Whether the journal was deleted after a call that had no effect. The next run cannot know about that call, and no
 * effect is repeated.
 */
const wasJournalDeleted = (record: RunRecord, earlierCall: Entry, call: Entry): boolean =>
  getEntries(record, 'fault', 'dynamodb:Forgotten').some(
    (entry) => getFaultRegion(entry) === call.region && entry.at >= earlierCall.at && entry.at <= call.at,
  ) &&
  !getEntries(record, 'effect').some(
    (effect) => getDetailString(effect, 'requestId') === getDetailString(earlierCall, 'requestId'),
  );

const findProblem = (
  record: RunRecord,
  call: Entry,
  {
    intent,
    isRecorded,
    seen: previousCalls,
  }: { intent: RecordedIntent | undefined; isRecorded: (intent: RecordedIntent) => boolean; seen: Map<string, Entry> },
): string | undefined => {
  if (!intent || !isRecorded(intent)) return "the call is not recorded in the Region's journal";
  const run = findRunByInvocation(record, getDetailString(call, 'invocation'));
  if (run && extractRunName(intent.owner) !== run.name) return `the recorded intent belongs to ${intent.owner}`;
  const key = `${call.region} ${call.name} ${JSON.stringify(asObject(call.detail?.input))} ${formatRecordedEpoch(intent.epoch)}`;
  const earlierCall = previousCalls.get(key);
  if (earlierCall && !wasJournalDeleted(record, earlierCall, call))
    return `it had already been called in epoch ${formatRecordedEpoch(intent.epoch)}`;
  previousCalls.set(key, call);
  return undefined;
};

const findViolations = (
  record: RunRecord,
  { name, noted: isRecorded }: (typeof callKinds)[number],
): readonly Violation[] => {
  const previousCalls = new Map<string, Entry>();
  return getEntries(record, 'call', name).flatMap((call) => {
    const datastoreEntry = findDatastoreByGroupId(
      record,
      String(asObject(call.detail?.input).GlobalReplicationGroupId),
    );
    if (!isFromOrchestrator(call) || !datastoreEntry) return [];
    const at = Number(call.detail?.sentAt ?? call.at);
    const { region = '' } = call;
    const { intent } = getIncidentAt(record, { region, datastore: datastoreEntry.name, at });
    const problem = findProblem(record, call, { intent, isRecorded, seen: previousCalls });
    const message = `${name} was called for ${datastoreEntry.name} in ${region} at ${formatRunTime(record, at)}, but ${problem}`;
    return problem === undefined ? [] : [{ id: 'N12', at, message, entries: [call] }];
  });
};

export const n12: Checker = {
  id: 'N12',
  guarantee:
    'A promotion is requested at most once per epoch. If the response is lost, the run reads the result from ElastiCache instead of repeating the call.',
  check: (record) => callKinds.flatMap((kind) => findViolations(record, kind)),
};
