import type { Guard } from '../../../functions/contract/request.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import {
  type DatastoreEntry,
  findClusterRegion,
  findDatastoreByGroupId,
  getDetailString,
  getEntries,
  isFromOrchestrator,
  listDatastoreEntries,
  listEntryRegions,
  memoisePerRecord,
} from './entries.ts';
import { findCausingRun, findRunByOwner, type Run } from './executions.ts';
import { getIncidentAt, type RecordedIntent } from './journal.ts';

/** The actual roles, regardless of what any Region reports. */
export interface Roles {
  readonly since: number;
  /** The effect that produced these roles. */
  readonly cause?: Entry;
  /** The Region whose member has the PRIMARY role. */
  readonly primary: string | undefined;
  /** The Regions whose cluster accepts writes: the primary, plus an old primary until it is demoted. */
  readonly acceptsWrites: ReadonlySet<string>;
  /** The Regions whose cluster has left its Global Datastore. */
  readonly separated: ReadonlySet<string>;
}

/** Maps each effect to the detail member that identifies the cluster, and to the resulting role change. */
const roleChanges: Readonly<
  Record<string, readonly [member: string, step: (roles: Roles, region: string) => Partial<Roles>]>
> = {
  'elasticache:promoted': ['primary', (_, primary) => ({ primary })],
  'elasticache:writable': [
    'cluster',
    ({ acceptsWrites }, region) => ({ acceptsWrites: new Set([...acceptsWrites, region]) }),
  ],
  'elasticache:demoted': [
    'cluster',
    ({ acceptsWrites }, region) => ({
      acceptsWrites: new Set([...acceptsWrites].filter((candidate) => candidate !== region)),
    }),
  ],
  'elasticache:separated': [
    'cluster',
    ({ acceptsWrites, separated }, region) => ({
      acceptsWrites: new Set([...acceptsWrites, region]),
      separated: new Set([...separated, region]),
    }),
  ],
};

const createInitialRoles = (primary: string | undefined): Roles => ({
  since: Number.NEGATIVE_INFINITY,
  primary,
  acceptsWrites: new Set(primary === undefined ? [] : [primary]),
  separated: new Set(),
});

const buildTimelines = memoisePerRecord((record) => {
  const byDatastore = new Map(
    listDatastoreEntries(record).map(({ name }) => [name, [createInitialRoles(record.groundTruth.primaries[name])]]),
  );
  for (const entry of getEntries(record, 'effect')) {
    const [member, applyChange] = roleChanges[entry.name] ?? [];
    const datastoreEntry = applyChange && findDatastoreByGroupId(record, getDetailString(entry, 'group'));
    const timeline = datastoreEntry && byDatastore.get(datastoreEntry.name);
    const last = timeline?.at(-1);
    if (member === undefined || !datastoreEntry || !last) continue;
    const region =
      findClusterRegion(datastoreEntry, getDetailString(entry, member), entry.region) ?? entry.region ?? '';
    timeline?.push({ ...last, since: entry.at, cause: entry, ...applyChange?.(last, region) });
  }
  return byDatastore;
});

/** Returns the role history, oldest first. */
export const getRoleHistory = (record: RunRecord, datastore: string): readonly Roles[] =>
  buildTimelines(record).get(datastore) ?? [];

export const getRolesAt = (record: RunRecord, datastore: string, at: number): Roles =>
  getRoleHistory(record, datastore).findLast(({ since }) => since <= at) ?? createInitialRoles(undefined);

/** Lists the role states within a time range. */
export const listRolesDuring = (
  record: RunRecord,
  datastore: string,
  { from, to }: { from: number; to: number },
): readonly Roles[] => {
  const timeline = getRoleHistory(record, datastore);
  return timeline.filter(
    ({ since }, index) => since <= to && (timeline[index + 1]?.since ?? Number.POSITIVE_INFINITY) >= from,
  );
};

/** Lists the effects of one kind on a datastore's group. */
export const listGroupEffects = (record: RunRecord, datastore: string, name: string): readonly Entry[] =>
  getEntries(record, 'effect', `elasticache:${name}`).filter(
    (entry) => findDatastoreByGroupId(record, getDetailString(entry, 'group'))?.name === datastore,
  );

/** A call that ElastiCache accepted for a configured datastore, even if the response was lost. */
interface AcceptedCall {
  readonly entry: Entry;
  readonly at: number;
  readonly datastoreEntry: DatastoreEntry;
  /** The calling Region. */
  readonly region: string;
  readonly run: Run | undefined;
  /** The intent in that Region's journal at the time. */
  readonly intent: RecordedIntent | undefined;
}

const listAcceptedCalls = (record: RunRecord, name: string): readonly AcceptedCall[] =>
  getEntries(record, 'effect', `elasticache:${name}`).flatMap((entry) => {
    const datastoreEntry = findDatastoreByGroupId(record, getDetailString(entry, 'group'));
    if (!datastoreEntry) return [];
    const { at, region = '' } = entry;
    const { intent } = getIncidentAt(record, { region, datastore: datastoreEntry.name, at });
    // If the function crashed during the call, only the intent identifies the run.
    const isByOperator = getDetailString(entry, 'principal') === 'administrator';
    const run =
      findCausingRun(record, entry) ??
      (intent && !isByOperator ? findRunByOwner(record, region, intent.owner) : undefined);
    return [{ entry, at, datastoreEntry, region, run, intent }];
  });

export interface Promotion extends AcceptedCall {
  /** The Region to promote. */
  readonly to: string;
  /** The actual primary at that time. */
  readonly from: string | undefined;
  /**
   * `people`: the call did not come from a function. `approved`: an automatic run that an operator approved. `manual`:
   * a run that an operator started.
   */
  readonly initiator: 'automatic' | 'approved' | 'manual' | 'people';
}

const getPromotionTrigger = ({ entry, run }: AcceptedCall): Promotion['initiator'] => {
  if (!isFromOrchestrator(entry)) return 'people';
  if (!run) return 'automatic';
  if (run.trigger === 'manual') return 'manual';
  return run.approvedAt !== undefined && run.approvedAt <= entry.at ? 'approved' : 'automatic';
};

/** Without delays, a call can take effect in the same millisecond, so this relies on the order of the history. */
const getPrimaryBefore = (record: RunRecord, { entry, datastoreEntry }: AcceptedCall): string | undefined => {
  const effects = getEntries(record, 'effect');
  const position = effects.indexOf(entry);
  return getRoleHistory(record, datastoreEntry.name).findLast(
    ({ cause }) => !cause || effects.indexOf(cause) < position,
  )?.primary;
};

/** Lists every accepted promotion, in order. */
export const listPromotions: (record: RunRecord) => readonly Promotion[] = memoisePerRecord((record) =>
  listAcceptedCalls(record, 'promotion-accepted').map((acceptedCall) => {
    const { entry, datastoreEntry, region } = acceptedCall;
    const to = findClusterRegion(datastoreEntry, getDetailString(entry, 'target'), region) ?? region;
    return {
      ...acceptedCall,
      to,
      from: getPrimaryBefore(record, acceptedCall),
      initiator: getPromotionTrigger(acceptedCall),
    };
  }),
);

/** Lists the promotions that did not involve an operator. */
export const listAutomaticPromotions = (record: RunRecord): readonly Promotion[] =>
  listPromotions(record).filter(({ initiator: trigger }) => trigger === 'automatic');

/** Lists the promotions that a function requested, regardless of who made the decision. */
export const listRunPromotions = (record: RunRecord): readonly Promotion[] =>
  listPromotions(record).filter(({ initiator: trigger }) => trigger !== 'people');

/** Describes what triggered a promotion, as a phrase that follows "was promoted". */
export const describePromotionTrigger = ({ initiator: trigger }: Promotion): string =>
  ({ automatic: 'automatically', approved: 'after an approval', manual: 'on request', people: 'manually' })[trigger];

/** Whether the operator who started the run overrode a guard. */
export const isOverridden = ({ initiator: trigger, run }: Promotion, guard: Guard): boolean =>
  trigger === 'manual' && [run?.input.override].flat().includes(guard);

/** Whether this promotion was approved, and the approval request included waiving a guard. */
export const wasWaivedByApprover = (
  record: RunRecord,
  { run, region, datastoreEntry, at }: Promotion,
  guard: Guard,
): boolean => {
  const { owner, waives } = getIncidentAt(record, { region, datastore: datastoreEntry.name, at }).asked;
  const isApproved = run?.approvedAt !== undefined && run.approvedAt <= at;
  return isApproved && findRunByOwner(record, region, owner) === run && [waives].flat().includes(guard);
};

/** Whether a promotion's target became primary or writable before the next promotion was accepted. */
export const tookEffect = (record: RunRecord, { at, entry, datastoreEntry }: Promotion): boolean => {
  const target = getDetailString(entry, 'target');
  const next = listPromotions(record).find(
    (candidate) => candidate.datastoreEntry.name === datastoreEntry.name && candidate.at > at,
  );
  const until = next?.at ?? Number.POSITIVE_INFINITY;
  const hasEffect = (name: string, member: string): boolean =>
    listGroupEffects(record, datastoreEntry.name, name).some(
      (effect) => effect.at >= at && effect.at <= until && getDetailString(effect, member) === target,
    );
  return hasEffect('promoted', 'primary') || hasEffect('writable', 'cluster');
};

/**
 * Whether a Region's cache was ahead of the ElastiCache API at any point in a window. That is the case if it accepted
 * writes after a function's call, the group has two members, and the promotion had not been abandoned.
 */
export const wasAheadOfApi = (
  record: RunRecord,
  { datastore, region }: { datastore: string; region: string },
  window: { from: number; to: number },
): boolean => {
  const call = listPromotions(record).findLast(
    ({ datastoreEntry, at, initiator: trigger, to }) =>
      datastoreEntry.name === datastore && at <= window.to && (trigger !== 'people' || to !== region),
  );
  if (call?.to !== region || call.initiator === 'people') return false;
  const { separated } = getRolesAt(record, datastore, call.at);
  if (listEntryRegions(call.datastoreEntry).filter((candidate) => !separated.has(candidate)).length > 2) return false;
  const hasEnded = listGroupEffects(record, datastore, 'promotion-forgotten').some(
    ({ at }) => at > call.at && at < window.from,
  );
  return !hasEnded && listRolesDuring(record, datastore, window).some(({ acceptsWrites }) => acceptsWrites.has(region));
};

/** A separation that a function requested. */
export type Separation = AcceptedCall;

export const listSeparations = (record: RunRecord): readonly Separation[] =>
  listAcceptedCalls(record, 'separation-accepted').filter(({ entry }) => isFromOrchestrator(entry));
