import type { Entry } from '../history.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  asObject,
  detailText,
  findDatastoreByGroupId,
  formatRunTime,
  getEntries,
  isFromProduct,
} from './reading/entries.ts';
import { extractRunName, findRunByInvocation } from './reading/executions.ts';
import { epochToText, incidentAt, type RecordedIntent } from './reading/journal.ts';
import { getFaultRegion } from './reading/true-state.ts';

const kinds = [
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
const wasJournalDeleted = (record: RunRecord, earlier: Entry, call: Entry): boolean =>
  getEntries(record, 'fault', 'dynamodb:Forgotten').some(
    (entry) => getFaultRegion(entry) === call.region && entry.at >= earlier.at && entry.at <= call.at,
  ) &&
  !getEntries(record, 'effect').some((effect) => detailText(effect, 'requestId') === detailText(earlier, 'requestId'));

const findProblem = (
  record: RunRecord,
  call: Entry,
  {
    intent,
    noted,
    seen,
  }: { intent: RecordedIntent | undefined; noted: (intent: RecordedIntent) => boolean; seen: Map<string, Entry> },
): string | undefined => {
  if (!intent || !noted(intent)) return "the call is not recorded in the Region's journal";
  const run = findRunByInvocation(record, detailText(call, 'invocation'));
  if (run && extractRunName(intent.owner) !== run.name) return `the recorded intent belongs to ${intent.owner}`;
  const key = `${call.region} ${call.name} ${JSON.stringify(asObject(call.detail?.input))} ${epochToText(intent.epoch)}`;
  const earlier = seen.get(key);
  if (earlier && !wasJournalDeleted(record, earlier, call))
    return `it had already been called in epoch ${epochToText(intent.epoch)}`;
  seen.set(key, call);
  return undefined;
};

const findViolations = (record: RunRecord, { name, noted }: (typeof kinds)[number]): readonly Violation[] => {
  const seen = new Map<string, Entry>();
  return getEntries(record, 'call', name).flatMap((call) => {
    const named = findDatastoreByGroupId(record, String(asObject(call.detail?.input).GlobalReplicationGroupId));
    if (!isFromProduct(call) || !named) return [];
    const at = Number(call.detail?.sentAt ?? call.at);
    const { region = '' } = call;
    const { intent } = incidentAt(record, { region, datastore: named.name, at });
    const problem = findProblem(record, call, { intent, noted, seen });
    const what = `${name} was called for ${named.name} in ${region} at ${formatRunTime(record, at)}, but ${problem}`;
    return problem === undefined ? [] : [{ id: 'N12', at, what, entries: [call] }];
  });
};

export const n12: Checker = {
  id: 'N12',
  promise:
    'A promotion is requested at most once per epoch. If the response is lost, the run reads the result from ElastiCache instead of repeating the call.',
  check: (record) => kinds.flatMap((kind) => findViolations(record, kind)),
};
