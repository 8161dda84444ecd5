import { Decision, Evidence } from '../../../functions/contract/evidence.ts';
import { automaticRequesters } from '../../../functions/contract/request.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import { asObject, getDetailString, getEntries, memoisePerRecord, parseJsonOrUndefined } from './entries.ts';

/** A workflow execution, with the request that started it and its outcome. */
export interface Run {
  readonly name: string;
  readonly region: string;
  readonly started: Entry;
  /** The entry for the most recent end, if the execution has ended. */
  readonly ended: Entry | undefined;
  /** Each start, end and redrive, oldest first. */
  readonly transitions: readonly { readonly at: number; readonly running: boolean; readonly redrives: number }[];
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

const toKey = (region: string | undefined, name: string): string => `${region}/${name}`;

/** A redriven execution keeps its name and input. */
export const isRedrive = (entry: Entry): boolean => entry.detail?.redrives !== undefined;

/**
 * The workflow waits for approval in these states. Leaving through the catcher means that the request was declined or
 * timed out.
 */
const isApproval = (state: Entry): boolean =>
  /^Request(Approval|Separation)$/.test(state.name) &&
  getDetailString(state, 'at') === 'exited' &&
  getDetailString(state, 'caught') === '';

const indexRuns = memoisePerRecord((record) => {
  const runs = new Map<string, Run>();
  const ends = new Map<string, Entry>();
  const approvals = new Map<string, number>();
  const transitions = new Map<string, Run['transitions'][number][]>();
  for (const entry of getEntries(record, 'execution')) {
    const key = toKey(entry.region, getDetailString(entry, 'execution'));
    const isRunning = entry.name === 'RUNNING';
    const previous = transitions.get(key) ?? [];
    const redrives = isRedrive(entry) ? Number(entry.detail?.redrives) : (previous.at(-1)?.redrives ?? 0);
    transitions.set(key, [...previous, { at: entry.at, running: isRunning, redrives }]);
    if (!isRunning) ends.set(key, entry);
  }
  for (const state of getEntries(record, 'state'))
    if (isApproval(state))
      approvals.set(`${toKey(state.region, getDetailString(state, 'execution'))} ${state.name}`, state.at);
  for (const started of getEntries(record, 'execution', 'RUNNING')) {
    const name = getDetailString(started, 'execution');
    const key = toKey(started.region, name);
    if (isRedrive(started)) continue;
    const input = asObject(parseJsonOrUndefined(getDetailString(started, 'input')));
    runs.set(key, {
      name,
      region: started.region ?? '',
      started,
      ended: ends.get(key),
      transitions: transitions.get(key) ?? [],
      input,
      mode: input.dryRun === true ? 'dry-run' : String(input.mode ?? 'failover'),
      trigger: automaticRequesters.includes(String(input.requestedBy ?? '')) ? 'automatic' : 'manual',
      approvedAt: approvals.get(`${key} RequestApproval`),
      separationApprovedAt: approvals.get(`${key} RequestSeparation`),
    });
  }
  return runs;
});

/** Lists all executions in start order. */
export const listRecordedRuns = (record: RunRecord): readonly Run[] => [...indexRuns(record).values()];

/** Extracts the execution name from an ARN or a lock owner. A lock owner ends with `#` and the redrive count. */
export const extractRunName = (owner: string): string => owner.split(':').at(-1)?.split('#')[0] ?? owner;

/** Finds an execution by name, ARN or lock owner. */
export const findRunByOwner = (record: RunRecord, region: string | undefined, owner: string): Run | undefined =>
  indexRuns(record).get(toKey(region, extractRunName(owner)));

const indexRunsByInvocation = memoisePerRecord((record) => {
  const runsByRequestId = new Map<string, Run>();
  for (const entry of getEntries(record, 'function')) {
    const requestId = getDetailString(entry, 'requestId');
    const run = findRunByOwner(record, entry.region, getDetailString(entry, 'execution'));
    if (requestId !== '' && run) runsByRequestId.set(requestId, run);
  }
  return runsByRequestId;
});

/** Finds the execution that invoked a function. */
export const findRunByInvocation = (record: RunRecord, invocation: string): Run | undefined =>
  indexRunsByInvocation(record).get(invocation);

const indexCallsByRequestId = memoisePerRecord(
  (record) => new Map(getEntries(record, 'call').map((call) => [getDetailString(call, 'requestId'), call])),
);

/** Finds the call that caused an effect. */
export const findCausingCall = (record: RunRecord, effect: Entry): Entry | undefined => {
  const requestId = getDetailString(effect, 'requestId');
  return requestId === '' ? undefined : indexCallsByRequestId(record).get(requestId);
};

/** Finds the execution that made a call or caused an effect, if the record shows it. */
export const findCausingRun = (record: RunRecord, entry: Entry): Run | undefined => {
  const call = entry.kind === 'effect' ? findCausingCall(record, entry) : entry;
  return call && findRunByInvocation(record, getDetailString(call, 'invocation'));
};

/** A decision that a function returned to the workflow, together with its evidence. */
export interface RecordedDecision {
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
export const listRecordedDecisions: (record: RunRecord) => readonly RecordedDecision[] = memoisePerRecord((record) =>
  getEntries(record, 'decision').flatMap((entry) => {
    const decision = Decision.safeParse(entry.detail?.decision);
    const evidence = Evidence.safeParse(entry.detail?.evidence);
    if (!decision.success || !evidence.success) return [];
    const { at, region = '' } = entry;
    const run = findRunByOwner(record, region, getDetailString(entry, 'execution'));
    const invocation = getDetailString(entry, 'requestId');
    return [{ entry, at, region, run, decision: decision.data, evidence: evidence.data, invocation }];
  }),
);

/** Lists the decisions to promote without requesting approval. */
export const listAutomaticDecisions = (record: RunRecord): readonly RecordedDecision[] =>
  listRecordedDecisions(record).filter(
    ({ decision, evidence }) => decision.action === 'promote' && evidence.trigger === 'automatic',
  );
