import type { Epoch } from '../../../functions/contract/epoch.ts';
import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { asObject, getDetailString, getEntries, memoisePerRecord } from './entries.ts';
import { findRunByOwner } from './executions.ts';

/**
 * Negative if `a` is older. Compares the counter, then the Region name. This deliberately does not use the product's
 * function, because it checks the product.
 */
export const compareEpochs = (a: Epoch, b: Epoch): number => {
  if (a.counter !== b.counter) return a.counter < b.counter ? -1 : 1;
  if (a.region === b.region) return 0;
  return a.region < b.region ? -1 : 1;
};

export const sameEpoch = (a: Epoch | undefined, b: Epoch | undefined): boolean =>
  a !== undefined && b !== undefined && compareEpochs(a, b) === 0;

export const formatRecordedEpoch = (epoch: Epoch | undefined): string =>
  epoch ? `${epoch.counter} ${epoch.region}` : 'none';

const parseEpoch = (value: unknown): Epoch | undefined => {
  const { counter, region } = asObject(value);
  return counter !== undefined && typeof region === 'string' ? { counter: Number(counter), region } : undefined;
};

export interface RecordedLock {
  readonly owner: string;
  readonly since: string;
  readonly isPreemptible: boolean;
}

export interface RecordedIntent {
  readonly epoch: Epoch | undefined;
  readonly owner: string;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly calledAt: string;
  readonly lossBoundMs: number | undefined;
  readonly verifiedAt: string | undefined;
  readonly separateCalledAt: string | undefined;
}

/** The journal's `incident` item, which runs compete for with conditional writes. */
export interface RecordedIncident {
  readonly lock: RecordedLock | undefined;
  readonly intent: RecordedIntent | undefined;
  readonly epoch: Epoch | undefined;
  /** The last approval request: the requesting run, and the guards that it asked the approver to waive. */
  readonly asked: { readonly owner: string; readonly waives: unknown };
}

/** A change to the `incident` item. */
export interface IncidentChange {
  readonly entry: Entry;
  readonly at: number;
  readonly region: string;
  readonly datastore: string;
  readonly before: RecordedIncident;
  readonly after: RecordedIncident;
}

const toOptionalString = (value: unknown): string | undefined => (value === undefined ? undefined : String(value));

const parseLock = (value: unknown): RecordedLock | undefined => {
  const { owner, since, yielding: preemptible } = asObject(value);
  if (owner === undefined) return undefined;
  return { owner: String(owner), since: String(since ?? ''), isPreemptible: preemptible === true };
};

const parseIntent = (value: unknown): RecordedIntent | undefined => {
  const intent = asObject(value);
  if (intent.owner === undefined) return undefined;
  return {
    epoch: parseEpoch(intent.epoch),
    owner: String(intent.owner),
    from: String(intent.from ?? ''),
    to: String(intent.to ?? ''),
    kind: String(intent.kind ?? ''),
    calledAt: String(intent.calledAt ?? ''),
    lossBoundMs: intent.lossBoundMs === undefined ? undefined : Number(intent.lossBoundMs),
    verifiedAt: toOptionalString(intent.verifiedAt),
    separateCalledAt: toOptionalString(intent.separateCalledAt),
  };
};

const parseIncident = (value: unknown): RecordedIncident => {
  const { claim: lock, intent, epoch, approval } = asObject(value);
  const { owner = '', asked: request } = asObject(approval);
  return {
    lock: parseLock(lock),
    intent: parseIntent(intent),
    epoch: parseEpoch(epoch),
    asked: { owner: String(owner), waives: asObject(request).waives },
  };
};

/** Lists every incident change in all Regions' journals, in order. */
export const listIncidentChanges: (record: RunRecord) => readonly IncidentChange[] = memoisePerRecord((record) =>
  getEntries(record, 'effect').flatMap((entry) => {
    const key = asObject(entry.detail?.key);
    if (!entry.name.startsWith('dynamodb:') || key.item !== 'incident') return [];
    const { at, region = '', detail } = entry;
    const change = { entry, at, region, datastore: String(key.datastore) };
    return [{ ...change, before: parseIncident(detail?.before), after: parseIncident(detail?.after) }];
  }),
);

/** Returns the incident in a Region's journal at the given time, including changes in the same millisecond. */
export const getIncidentAt = (
  record: RunRecord,
  { region, datastore, at }: { region: string; datastore: string; at: number },
): RecordedIncident =>
  listIncidentChanges(record).findLast(
    (change) => change.region === region && change.datastore === datastore && change.at <= at,
  )?.after ?? parseIncident(undefined);

/** A change that wrote a new intent. */
export type IntentChange = IncidentChange & { readonly intent: RecordedIntent };

export const listAcceptedIntents = (record: RunRecord): readonly IntentChange[] =>
  listIncidentChanges(record).flatMap((change) => {
    const [previousIntent, intent] = [change.before.intent, change.after.intent];
    const isNew = intent && (previousIntent?.owner !== intent.owner || previousIntent.calledAt !== intent.calledAt);
    return isNew ? [{ ...change, intent }] : [];
  });

const indexEndTimes = memoisePerRecord((record) => {
  const ended = getEntries(record, 'function').filter((entry) =>
    /^(end|dropped|killed)$/.test(getDetailString(entry, 'phase')),
  );
  return new Map(ended.map((entry) => [getDetailString(entry, 'requestId'), entry.at]));
});

/** Whether a lock's owner was still running at the given time. `unknown` if the owner is not in the record. */
export const getOwnerStateAt = (
  record: RunRecord,
  { region, lock, at }: { region: string; lock: RecordedLock; at: number },
): 'alive' | 'dead' | 'unknown' => {
  const { owner, since } = lock;
  if (owner.startsWith('reconcile/')) {
    const ended = indexEndTimes(record).get(owner.slice('reconcile/'.length));
    if (ended !== undefined && ended <= at) return 'dead';
    return at - Date.parse(since) >= bounds.invocationGrace ? 'dead' : 'alive';
  }
  const run = findRunByOwner(record, region, owner);
  if (!run) return 'unknown';
  // A later redrive of the same execution has its own lock.
  const redrives = Number(owner.split('#')[1] ?? 0);
  const lastTransition = run.transitions.findLast((transition) => transition.at <= at);
  return lastTransition !== undefined && (!lastTransition.running || lastTransition.redrives > redrives)
    ? 'dead'
    : 'alive';
};
