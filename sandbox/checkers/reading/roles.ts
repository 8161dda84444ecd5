import type { Guard } from '../../../functions/contract/request.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import {
  byGroup,
  datastoresOf,
  entriesOf,
  isOurs,
  memberRegions,
  memo,
  type Named,
  regionOfCluster,
  text,
} from './entries.ts';
import { type Run, runBehind, runOf } from './executions.ts';
import { incidentAt, type SeenIntent } from './journal.ts';

/** The true roles, regardless of any Region's view of them. */
export interface Roles {
  readonly since: number;
  /** The effect that brought these roles about. */
  readonly cause?: Entry;
  /** The Region whose member has the role PRIMARY. */
  readonly primary: string | undefined;
  /** Regions whose cluster takes writes: the primary, and an old one until it is demoted. */
  readonly takesWrites: ReadonlySet<string>;
  /** Regions whose cluster left its Global Datastore. */
  readonly separated: ReadonlySet<string>;
}

/** For each effect: the member of its detail that names the cluster, and how the effect changes the roles. */
const steps: Readonly<
  Record<string, readonly [member: string, step: (roles: Roles, region: string) => Partial<Roles>]>
> = {
  'elasticache:promoted': ['primary', (_, primary) => ({ primary })],
  'elasticache:writable': [
    'cluster',
    ({ takesWrites }, region) => ({ takesWrites: new Set([...takesWrites, region]) }),
  ],
  'elasticache:demoted': [
    'cluster',
    ({ takesWrites }, region) => ({ takesWrites: new Set([...takesWrites].filter((each) => each !== region)) }),
  ],
  'elasticache:separated': [
    'cluster',
    ({ takesWrites, separated }, region) => ({
      takesWrites: new Set([...takesWrites, region]),
      separated: new Set([...separated, region]),
    }),
  ],
};

const first = (primary: string | undefined): Roles => ({
  since: Number.NEGATIVE_INFINITY,
  primary,
  takesWrites: new Set(primary === undefined ? [] : [primary]),
  separated: new Set(),
});

const timelines = memo((record) => {
  const lines = new Map(datastoresOf(record).map(({ name }) => [name, [first(record.truth.primaries[name])]]));
  for (const entry of entriesOf(record, 'effect')) {
    const [member, step] = steps[entry.name] ?? [];
    const named = step && byGroup(record, text(entry, 'group'));
    const line = named && lines.get(named.name);
    const last = line?.at(-1);
    if (member === undefined || !named || !last) continue;
    const region = regionOfCluster(named, text(entry, member), entry.region) ?? entry.region ?? '';
    line?.push({ ...last, since: entry.at, cause: entry, ...step?.(last, region) });
  }
  return lines;
});

/** Every state of the roles, oldest first. */
export const rolesOf = (record: RunRecord, datastore: string): readonly Roles[] =>
  timelines(record).get(datastore) ?? [];

export const rolesAt = (record: RunRecord, datastore: string, at: number): Roles =>
  rolesOf(record, datastore).findLast(({ since }) => since <= at) ?? first(undefined);

/** Each state between two instants. */
export const rolesDuring = (
  record: RunRecord,
  datastore: string,
  { from, to }: { from: number; to: number },
): readonly Roles[] => {
  const line = rolesOf(record, datastore);
  return line.filter(({ since }, index) => since <= to && (line[index + 1]?.since ?? Number.POSITIVE_INFINITY) >= from);
};

/** Effects of one kind on a datastore's group. */
export const groupEffects = (record: RunRecord, datastore: string, name: string): readonly Entry[] =>
  entriesOf(record, 'effect', `elasticache:${name}`).filter(
    (entry) => byGroup(record, text(entry, 'group'))?.name === datastore,
  );

/** A call that ElastiCache accepted for a configured datastore, also if the answer was lost. */
interface Accepted {
  readonly entry: Entry;
  readonly at: number;
  readonly named: Named;
  /** The Region that called. */
  readonly region: string;
  readonly run: Run | undefined;
  /** The intent in the journal of that Region at the time. */
  readonly intent: SeenIntent | undefined;
}

const acceptedCalls = (record: RunRecord, name: string): readonly Accepted[] =>
  entriesOf(record, 'effect', `elasticache:${name}`).flatMap((entry) => {
    const named = byGroup(record, text(entry, 'group'));
    if (!named) return [];
    const { at, region = '' } = entry;
    const { intent } = incidentAt(record, { region, datastore: named.name, at });
    // If the function died during the call, only the intent names the run.
    const isByPeople = text(entry, 'principal') === 'administrator';
    const run = runBehind(record, entry) ?? (intent && !isByPeople ? runOf(record, region, intent.owner) : undefined);
    return [{ entry, at, named, region, run, intent }];
  });

export interface Promotion extends Accepted {
  /** The Region to promote. */
  readonly to: string;
  /** The true primary at that time. */
  readonly from: string | undefined;
  /**
   * `people`: no function called. `approved`: an automatic run that people approved. `manual`: a run that people
   * started.
   */
  readonly by: 'automatic' | 'approved' | 'manual' | 'people';
}

const causeOfPromotion = ({ entry, run }: Accepted): Promotion['by'] => {
  if (!isOurs(entry)) return 'people';
  if (!run) return 'automatic';
  if (run.trigger === 'manual') return 'manual';
  return run.approvedAt !== undefined && run.approvedAt <= entry.at ? 'approved' : 'automatic';
};

/** In a world without delays, a call may have its effect in the same millisecond. So the order of the history decides. */
const primaryBefore = (record: RunRecord, { entry, named }: Accepted): string | undefined => {
  const effects = entriesOf(record, 'effect');
  const position = effects.indexOf(entry);
  return rolesOf(record, named.name).findLast(({ cause }) => !cause || effects.indexOf(cause) < position)?.primary;
};

/** Every accepted promotion, in their order. */
export const promotionsOf: (record: RunRecord) => readonly Promotion[] = memo((record) =>
  acceptedCalls(record, 'promotion-accepted').map((accepted) => {
    const { entry, named, region } = accepted;
    const to = regionOfCluster(named, text(entry, 'target'), region) ?? region;
    return { ...accepted, to, from: primaryBefore(record, accepted), by: causeOfPromotion(accepted) };
  }),
);

/** Promotions that no person decided. */
export const automaticPromotions = (record: RunRecord): readonly Promotion[] =>
  promotionsOf(record).filter(({ by }) => by === 'automatic');

/** Promotions that a function called, whoever decided them. */
export const promotionsOfRuns = (record: RunRecord): readonly Promotion[] =>
  promotionsOf(record).filter(({ by }) => by !== 'people');

/** How a promotion came about, to follow "was promoted". */
export const howPromoted = ({ by }: Promotion): string =>
  ({ automatic: 'automatically', approved: 'after an approval', manual: 'on request', people: 'by hand' })[by];

/** Whether the person who started the run overrode a guard. */
export const isOverridden = ({ by, run }: Promotion, guard: Guard): boolean =>
  by === 'manual' && [run?.input.override].flat().includes(guard);

/** Whether people approved this promotion, and the request asked them to waive a guard. */
export const isApprovedDespite = (record: RunRecord, { run, region, named, at }: Promotion, guard: Guard): boolean => {
  const { owner, waives } = incidentAt(record, { region, datastore: named.name, at }).asked;
  const isApproved = run?.approvedAt !== undefined && run.approvedAt <= at;
  return isApproved && runOf(record, region, owner) === run && [waives].flat().includes(guard);
};

/** Whether a promotion's target became primary, or took writes, before the next promotion was accepted. */
export const tookEffect = (record: RunRecord, { at, entry, named }: Promotion): boolean => {
  const target = text(entry, 'target');
  const next = promotionsOf(record).find((each) => each.named.name === named.name && each.at > at);
  const until = next?.at ?? Number.POSITIVE_INFINITY;
  const came = (name: string, member: string): boolean =>
    groupEffects(record, named.name, name).some(
      (effect) => effect.at >= at && effect.at <= until && text(effect, member) === target,
    );
  return came('promoted', 'primary') || came('writable', 'cluster');
};

/**
 * Whether a Region's cache was ahead of ElastiCache's API at any time of a window: it took writes after a function's
 * call, in a group of two members, and the change had not ended otherwise.
 */
export const wasAhead = (
  record: RunRecord,
  { datastore, region }: { datastore: string; region: string },
  window: { from: number; to: number },
): boolean => {
  const call = promotionsOf(record).findLast(
    ({ named, at, by, to }) => named.name === datastore && at <= window.to && (by !== 'people' || to !== region),
  );
  if (call?.to !== region || call.by === 'people') return false;
  const { separated } = rolesAt(record, datastore, call.at);
  if (memberRegions(call.named).filter((each) => !separated.has(each)).length > 2) return false;
  const hasEnded = groupEffects(record, datastore, 'promotion-forgotten').some(
    ({ at }) => at > call.at && at < window.from,
  );
  return !hasEnded && rolesDuring(record, datastore, window).some(({ takesWrites }) => takesWrites.has(region));
};

/** A Region that left its Global Datastore because a function called for it. */
export type Separation = Accepted;

export const separationsOf = (record: RunRecord): readonly Separation[] =>
  acceptedCalls(record, 'separation-accepted').filter(({ entry }) => isOurs(entry));
