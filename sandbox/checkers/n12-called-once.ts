import type { Entry } from '../history.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { byGroup, clock, entriesOf, isOurs, object, text } from './reading/entries.ts';
import { nameIn, runOfInvocation } from './reading/executions.ts';
import { incidentAt, type SeenIntent, said } from './reading/journal.ts';
import { regionOf } from './reading/true-state.ts';

const kinds = [
  {
    name: 'elasticache:FailoverGlobalReplicationGroup',
    noted: ({ kind }: SeenIntent) => kind === 'promote' || kind === 'switchover',
  },
  {
    name: 'elasticache:DisassociateGlobalReplicationGroup',
    noted: (intent: SeenIntent) => intent.separateCalledAt !== undefined,
  },
];

/**
 * Whether the journal was deleted after a call that had no effect. The next run cannot know about that call, and no
 * effect is repeated.
 */
const isForgotten = (record: RunRecord, earlier: Entry, call: Entry): boolean =>
  entriesOf(record, 'fault', 'dynamodb:Forgotten').some(
    (entry) => regionOf(entry) === call.region && entry.at >= earlier.at && entry.at <= call.at,
  ) && !entriesOf(record, 'effect').some((effect) => text(effect, 'requestId') === text(earlier, 'requestId'));

const flaw = (
  record: RunRecord,
  call: Entry,
  {
    intent,
    noted,
    seen,
  }: { intent: SeenIntent | undefined; noted: (intent: SeenIntent) => boolean; seen: Map<string, Entry> },
): string | undefined => {
  if (!intent || !noted(intent)) return "the call is not recorded in the Region's journal";
  const run = runOfInvocation(record, text(call, 'invocation'));
  if (run && nameIn(intent.owner) !== run.name) return `the recorded intent belongs to ${intent.owner}`;
  const key = `${call.region} ${call.name} ${JSON.stringify(object(call.detail?.input))} ${said(intent.epoch)}`;
  const earlier = seen.get(key);
  if (earlier && !isForgotten(record, earlier, call))
    return `it had already been called in epoch ${said(intent.epoch)}`;
  seen.set(key, call);
  return undefined;
};

const violationsOf = (record: RunRecord, { name, noted }: (typeof kinds)[number]): readonly Violation[] => {
  const seen = new Map<string, Entry>();
  return entriesOf(record, 'call', name).flatMap((call) => {
    const named = byGroup(record, String(object(call.detail?.input).GlobalReplicationGroupId));
    if (!isOurs(call) || !named) return [];
    const at = Number(call.detail?.sentAt ?? call.at);
    const { region = '' } = call;
    const { intent } = incidentAt(record, { region, datastore: named.name, at });
    const wrong = flaw(record, call, { intent, noted, seen });
    const what = `${name} was called for ${named.name} in ${region} at ${clock(record, at)}, but ${wrong}`;
    return wrong === undefined ? [] : [{ id: 'N12', at, what, entries: [call] }];
  });
};

export const n12: Checker = {
  id: 'N12',
  promise:
    'A promotion is requested at most once per epoch. If the response is lost, the run reads the result from ElastiCache instead of repeating the call.',
  check: (record) => kinds.flatMap((kind) => violationsOf(record, kind)),
};
