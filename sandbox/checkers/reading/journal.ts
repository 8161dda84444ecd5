import type { Epoch } from '../../../functions/contract/epoch.ts';
import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { entriesOf, memo, object, text } from './entries.ts';
import { runOf } from './executions.ts';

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

export const said = (epoch: Epoch | undefined): string => (epoch ? `${epoch.counter} ${epoch.region}` : 'none');

const epochIn = (value: unknown): Epoch | undefined => {
  const { counter, region } = object(value);
  return counter !== undefined && typeof region === 'string' ? { counter: Number(counter), region } : undefined;
};

export interface SeenClaim {
  readonly owner: string;
  readonly since: string;
  readonly yielding: boolean;
}

export interface SeenIntent {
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
export interface SeenIncident {
  readonly claim: SeenClaim | undefined;
  readonly intent: SeenIntent | undefined;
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
  readonly before: SeenIncident;
  readonly after: SeenIncident;
}

const optional = (value: unknown): string | undefined => (value === undefined ? undefined : String(value));

const claimIn = (value: unknown): SeenClaim | undefined => {
  const { owner, since, yielding } = object(value);
  if (owner === undefined) return undefined;
  return { owner: String(owner), since: String(since ?? ''), yielding: yielding === true };
};

const intentIn = (value: unknown): SeenIntent | undefined => {
  const intent = object(value);
  if (intent.owner === undefined) return undefined;
  return {
    epoch: epochIn(intent.epoch),
    owner: String(intent.owner),
    from: String(intent.from ?? ''),
    to: String(intent.to ?? ''),
    kind: String(intent.kind ?? ''),
    calledAt: String(intent.calledAt ?? ''),
    lossBoundMs: intent.lossBoundMs === undefined ? undefined : Number(intent.lossBoundMs),
    verifiedAt: optional(intent.verifiedAt),
    separateCalledAt: optional(intent.separateCalledAt),
  };
};

const incidentIn = (value: unknown): SeenIncident => {
  const { claim, intent, epoch, approval } = object(value);
  const { owner = '', asked } = object(approval);
  return {
    claim: claimIn(claim),
    intent: intentIn(intent),
    epoch: epochIn(epoch),
    asked: { owner: String(owner), waives: object(asked).waives },
  };
};

/** Lists every incident change in all Regions' journals, in order. */
export const incidentChanges: (record: RunRecord) => readonly IncidentChange[] = memo((record) =>
  entriesOf(record, 'effect').flatMap((entry) => {
    const key = object(entry.detail?.key);
    if (!entry.name.startsWith('dynamodb:') || key.item !== 'incident') return [];
    const { at, region = '', detail } = entry;
    const change = { entry, at, region, datastore: String(key.datastore) };
    return [{ ...change, before: incidentIn(detail?.before), after: incidentIn(detail?.after) }];
  }),
);

/** Returns the incident in a Region's journal at the given time, including changes in the same millisecond. */
export const incidentAt = (
  record: RunRecord,
  { region, datastore, at }: { region: string; datastore: string; at: number },
): SeenIncident =>
  incidentChanges(record).findLast(
    (change) => change.region === region && change.datastore === datastore && change.at <= at,
  )?.after ?? incidentIn(undefined);

/** A change that wrote a new intent. */
export type Accepted = IncidentChange & { readonly intent: SeenIntent };

export const acceptedIntents = (record: RunRecord): readonly Accepted[] =>
  incidentChanges(record).flatMap((change) => {
    const [old, intent] = [change.before.intent, change.after.intent];
    const isNew = intent && (old?.owner !== intent.owner || old.calledAt !== intent.calledAt);
    return isNew ? [{ ...change, intent }] : [];
  });

const ends = memo((record) => {
  const ended = entriesOf(record, 'function').filter((entry) => /^(end|dropped|killed)$/.test(text(entry, 'phase')));
  return new Map(ended.map((entry) => [text(entry, 'requestId'), entry.at]));
});

/** Whether a claim's owner was still running at the given time. `unknown` if the owner is not in the record. */
export const ownerAt = (
  record: RunRecord,
  { region, claim, at }: { region: string; claim: SeenClaim; at: number },
): 'alive' | 'dead' | 'unknown' => {
  const { owner, since } = claim;
  if (owner.startsWith('reconcile/')) {
    const ended = ends(record).get(owner.slice('reconcile/'.length));
    if (ended !== undefined && ended <= at) return 'dead';
    return at - Date.parse(since) >= bounds.afterlife ? 'dead' : 'alive';
  }
  const run = runOf(record, region, owner);
  if (!run) return 'unknown';
  // A later redrive of the same execution has its own claim.
  const redrives = Number(owner.split('#')[1] ?? 0);
  const last = run.turns.findLast((turn) => turn.at <= at);
  return last !== undefined && (!last.running || last.redrives > redrives) ? 'dead' : 'alive';
};
