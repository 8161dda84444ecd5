import { Decision, Evidence } from '../../../functions/contract/evidence.ts';
import { automaticRequesters } from '../../../functions/contract/request.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import { entriesOf, json, memo, object, text } from './entries.ts';

/** A workflow execution, with the request that started it and its outcome. */
export interface Run {
  readonly name: string;
  readonly region: string;
  readonly started: Entry;
  /** The entry for the most recent end, if the execution has ended. */
  readonly ended: Entry | undefined;
  /** Each start, end and redrive, oldest first. */
  readonly turns: readonly { readonly at: number; readonly running: boolean; readonly redrives: number }[];
  /** The parsed input. Empty if the input is not an object. */
  readonly input: Readonly<Record<string, unknown>>;
  readonly mode: string;
  /** `automatic` if a function requested the run, and `manual` if an operator did. */
  readonly trigger: 'automatic' | 'manual';
  /** When the promotion was last approved. */
  readonly approvedAt: number | undefined;
  /** When the separation was last approved. */
  readonly separationApprovedAt: number | undefined;
}

const keyOf = (region: string | undefined, name: string): string => `${region}/${name}`;

/** A redriven execution keeps its name and input. */
export const isRedrive = (entry: Entry): boolean => entry.detail?.redrives !== undefined;

/**
 * The workflow waits for approval in these states. Leaving through the catcher means that the request was declined or
 * timed out.
 */
const isYes = (state: Entry): boolean =>
  /^Request(Approval|Separation)$/.test(state.name) && text(state, 'at') === 'exited' && text(state, 'caught') === '';

const table = memo((record) => {
  const runs = new Map<string, Run>();
  const ends = new Map<string, Entry>();
  const yeses = new Map<string, number>();
  const turns = new Map<string, Run['turns'][number][]>();
  for (const entry of entriesOf(record, 'execution')) {
    const key = keyOf(entry.region, text(entry, 'execution'));
    const running = entry.name === 'RUNNING';
    const known = turns.get(key) ?? [];
    const redrives = isRedrive(entry) ? Number(entry.detail?.redrives) : (known.at(-1)?.redrives ?? 0);
    turns.set(key, [...known, { at: entry.at, running, redrives }]);
    if (!running) ends.set(key, entry);
  }
  for (const state of entriesOf(record, 'state'))
    if (isYes(state)) yeses.set(`${keyOf(state.region, text(state, 'execution'))} ${state.name}`, state.at);
  for (const started of entriesOf(record, 'execution', 'RUNNING')) {
    const name = text(started, 'execution');
    const key = keyOf(started.region, name);
    if (isRedrive(started)) continue;
    const input = object(json(text(started, 'input')));
    runs.set(key, {
      name,
      region: started.region ?? '',
      started,
      ended: ends.get(key),
      turns: turns.get(key) ?? [],
      input,
      mode: input.dryRun === true ? 'dry-run' : String(input.mode ?? 'failover'),
      trigger: automaticRequesters.includes(String(input.requestedBy ?? '')) ? 'automatic' : 'manual',
      approvedAt: yeses.get(`${key} RequestApproval`),
      separationApprovedAt: yeses.get(`${key} RequestSeparation`),
    });
  }
  return runs;
});

/** Lists all executions in start order. */
export const runsOf = (record: RunRecord): readonly Run[] => [...table(record).values()];

/** Extracts the execution name from an ARN, or from a claim owner, which appends `#` and the redrive count. */
export const nameIn = (owner: string): string => owner.split(':').at(-1)?.split('#')[0] ?? owner;

/** Finds an execution by name, ARN or claim owner. */
export const runOf = (record: RunRecord, region: string | undefined, owner: string): Run | undefined =>
  table(record).get(keyOf(region, nameIn(owner)));

const invocations = memo((record) => {
  const found = new Map<string, Run>();
  for (const entry of entriesOf(record, 'function')) {
    const requestId = text(entry, 'requestId');
    const run = runOf(record, entry.region, text(entry, 'execution'));
    if (requestId !== '' && run) found.set(requestId, run);
  }
  return found;
});

/** Finds the execution that invoked a function. */
export const runOfInvocation = (record: RunRecord, invocation: string): Run | undefined =>
  invocations(record).get(invocation);

const calls = memo((record) => new Map(entriesOf(record, 'call').map((call) => [text(call, 'requestId'), call])));

/** Finds the call that caused an effect. */
export const causeOf = (record: RunRecord, effect: Entry): Entry | undefined => {
  const requestId = text(effect, 'requestId');
  return requestId === '' ? undefined : calls(record).get(requestId);
};

/** Finds the execution that made a call or caused an effect, if the record shows it. */
export const runBehind = (record: RunRecord, entry: Entry): Run | undefined => {
  const call = entry.kind === 'effect' ? causeOf(record, entry) : entry;
  return call && runOfInvocation(record, text(call, 'invocation'));
};

/** A decision that a function returned to the workflow, together with its evidence. */
export interface Decided {
  readonly entry: Entry;
  readonly at: number;
  readonly region: string;
  readonly run: Run | undefined;
  readonly decision: Decision;
  readonly evidence: Evidence;
  /** The request id of the invocation that made the decision. */
  readonly invocation: string;
}

/** Lists every decision that matches the contract's schema. */
export const decisionsOf: (record: RunRecord) => readonly Decided[] = memo((record) =>
  entriesOf(record, 'decision').flatMap((entry) => {
    const decision = Decision.safeParse(entry.detail?.decision);
    const evidence = Evidence.safeParse(entry.detail?.evidence);
    if (!decision.success || !evidence.success) return [];
    const { at, region = '' } = entry;
    const run = runOf(record, region, text(entry, 'execution'));
    const invocation = text(entry, 'requestId');
    return [{ entry, at, region, run, decision: decision.data, evidence: evidence.data, invocation }];
  }),
);

/** Lists the decisions to promote without requesting approval. */
export const automaticDecisions = (record: RunRecord): readonly Decided[] =>
  decisionsOf(record).filter(
    ({ decision, evidence }) => decision.action === 'promote' && evidence.trigger === 'automatic',
  );
