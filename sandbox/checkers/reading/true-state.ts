import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import {
  asObject,
  findClusterRegion,
  getDetailString,
  getEntries,
  listDatastoreEntries,
  memoisePerRecord,
} from './entries.ts';
import { listSimulatedOutages } from './pauses.ts';

type Path = 'api' | 'cache' | 'replication' | 'clients';

/** The actual health of the system at a point in time, regardless of what was observed. */
export interface TrueState {
  readonly isUnreachable: (region: string) => boolean;
  /**
   * Whether both requests and responses get through. A link with 30% packet loss or a second of added latency counts as
   * cut.
   */
  readonly canReach: (from: string, to: string, path: Path) => boolean;
  /** Like `canReach`, but a degraded link counts as working. */
  readonly isConnected: (from: string, to: string, path: Path) => boolean;
  /** Whether at least one of a member's shards responds, and no game day has paused it to stage an outage. */
  readonly isServing: (region: string, datastore: string) => boolean;
  /** Whether all of a member's shards respond. */
  readonly areAllShardsUp: (region: string, datastore: string) => boolean;
  /** Whether data is replicating from one member to another. */
  readonly replicates: (from: string, to: string, datastore: string) => boolean;
  readonly areClientsFailing: (datastore: string) => boolean;
  readonly isApiUp: (region: string) => boolean;
  /** Whether a Region can reach the Route 53 control plane. */
  readonly reachesRoute53: (from: string) => boolean;
}

/**
 * The active faults from a point in time, as tags: `dark REGION`, `api REGION`, `clients DATASTORE`, `route53 up`, one
 * of `cut`, `lost` and `bad` with `FROM>TO|PATH`, or one of `down`, `partly`, `paused` and `stopped` with
 * `REGION|DATASTORE`. `*` is a wildcard.
 */
interface FaultState {
  readonly since: number;
  readonly words: readonly string[];
}
type TagUpdate = (tags: readonly string[], fault: Entry) => readonly string[];

const addTags = (tags: readonly string[], ...newTags: readonly string[]): readonly string[] => [
  ...tags,
  ...newTags.filter((tag) => !tags.includes(tag)),
];
const removeTags = (tags: readonly string[], ...removed: readonly string[]): readonly string[] =>
  tags.filter((tag) => !removed.includes(tag));
const removeOneTag = (tags: readonly string[], removed: string): readonly string[] => {
  const index = tags.indexOf(removed);
  return index < 0 ? tags : tags.toSpliced(index, 1);
};

/** Returns a fault's Region, from its detail or else from the entry. */
export const getFaultRegion = (fault: Entry): string => getDetailString(fault, 'region') || fault.region || '';
const getDatastore = (fault: Entry): string => getDetailString(fault, 'datastore') || '*';
const getMemberKey = (fault: Entry): string => `${getFaultRegion(fault)}|${getDatastore(fault)}`;

const getPaths = ({ detail }: Entry): readonly string[] => {
  const value = detail?.traffic ?? detail?.path ?? 'all';
  return Array.isArray(value) ? value.map(String) : [value === 'all' ? '*' : String(value)];
};
const listBidirectionalCuts = (fault: Entry): readonly string[] => {
  const [a, b] = [getDetailString(fault, 'a'), getDetailString(fault, 'b')];
  return getPaths(fault).flatMap((path) => [`cut ${a}>${b}|${path}`, `cut ${b}>${a}|${path}`]);
};

/** Lists the directions that a fault breaks. Empty if it only degrades them slightly. */
const listBrokenDirections = (fault: Entry): readonly string[] => {
  const linkState = fault.detail?.way ?? 'cut';
  const { lossRate = 0, latencyMs = 0 } = asObject(linkState);
  if (linkState !== 'cut' && Number(lossRate) < 0.3 && Number(latencyMs) < 1000) return [];
  const kind = linkState === 'cut' ? 'lost' : 'bad';
  return getPaths(fault).map(
    (path) => `${kind} ${getDetailString(fault, 'from')}>${getDetailString(fault, 'to')}|${path}`,
  );
};
/** Several faults can break the same direction, and each is repaired separately, so the list has one tag per fault. */
const breakLinks: TagUpdate = (tags, fault) => [...tags, ...listBrokenDirections(fault)];
const repairLinks: TagUpdate = (tags, fault) => listBrokenDirections(fault).reduce(removeOneTag, tags);

const isLinkTagFor = (region: string) => (tag: string) => {
  const [kind = '', from, to] = tag.split(/[ >|]/);
  return /^(cut|lost|bad)$/.test(kind) && (from === region || to === region);
};

const withTag =
  (kind: string, getTarget: (fault: Entry) => string): TagUpdate =>
  (tags, fault) =>
    addTags(tags, `${kind} ${getTarget(fault)}`);
const withoutTag =
  (kind: string, getTarget: (fault: Entry) => string): TagUpdate =>
  (tags, fault) =>
    removeTags(tags, `${kind} ${getTarget(fault)}`);

/** `down`: none of the member's shards respond. `partly`: some of them respond. */
const setAvailability =
  (state: 'down' | 'partly' | 'up'): TagUpdate =>
  (tags, fault) => {
    const rest = removeTags(tags, `down ${getMemberKey(fault)}`, `partly ${getMemberKey(fault)}`);
    return state === 'up' ? rest : [...rest, `${state} ${getMemberKey(fault)}`];
  };
const setRoute53State: TagUpdate = (tags, { name }) => [...tags.filter((tag) => !tag.startsWith('route53')), name];

/** The effect of each fault, keyed by its name in `sandbox/history.ts`. */
const changes: Readonly<Record<string, TagUpdate>> = {
  blackout: withTag('dark', getFaultRegion),
  heal: (tags, fault) => {
    const isLink = isLinkTagFor(getFaultRegion(fault));
    return removeTags(tags, `dark ${getFaultRegion(fault)}`).filter((tag) => !isLink(tag));
  },
  cut: (tags, fault) => addTags(tags, ...listBidirectionalCuts(fault)),
  mend: (tags, fault) => {
    const cutTags = listBidirectionalCuts(fault);
    return tags.filter(
      (tag) =>
        !cutTags.some((cutTag) => tag === cutTag || (cutTag.endsWith('*') && tag.startsWith(cutTag.slice(0, -1)))),
    );
  },
  'cut-one-way': breakLinks,
  'mend-one-way': repairLinks,
  impaired: breakLinks,
  repaired: repairLinks,
  'route53 up': setRoute53State,
  'route53 down': setRoute53State,
  'route53 shares-fate': setRoute53State,
  'redis:down': setAvailability('down'),
  'redis:frozen': setAvailability('down'),
  'redis:up': setAvailability('up'),
  'redis:partial': setAvailability('partly'),
  'redis:slowed': (tags, fault) => setAvailability(Number(fault.detail?.ms) >= 1000 ? 'down' : 'up')(tags, fault),
  'outage:staged': withTag('paused', getMemberKey),
  'outage:over': withoutTag('paused', getMemberKey),
  'replication:stopped': withTag('stopped', getMemberKey),
  'replication:flowing': withoutTag('stopped', getMemberKey),
  'clients:failing': withTag('clients', getDatastore),
  'clients:fine': withoutTag('clients', getDatastore),
  'api:dark': withTag('api', getFaultRegion),
  'api:up': withoutTag('api', getFaultRegion),
};

/**
 * Returns the datastore whose servers a fault affects. The fault specifies either the datastore or one of its clusters.
 * For any other cluster, such as a restore test's, returns the cluster id. Undefined means all datastores.
 */
export const getFaultDatastore = (record: RunRecord, fault: Entry): string | undefined => {
  const cluster = getDetailString(fault, 'cluster');
  const owner = listDatastoreEntries(record).find((value) => findClusterRegion(value, cluster) !== undefined);
  return getDetailString(fault, 'datastore') || owner?.name || cluster || undefined;
};

const noFaults: FaultState = { since: Number.NEGATIVE_INFINITY, words: [] };

const buildFaultTimeline = memoisePerRecord((record): readonly FaultState[] => {
  const states = [noFaults];
  const simulatedOutages = listSimulatedOutages(record).flatMap(({ region, datastore, from, to }): Entry[] => [
    { at: from, kind: 'fault', name: 'outage:staged', detail: { region, datastore } },
    { at: to, kind: 'fault', name: 'outage:over', detail: { region, datastore } },
  ]);
  for (const fault of [...getEntries(record, 'fault'), ...simulatedOutages].toSorted((a, b) => a.at - b.at)) {
    const datastore = getFaultDatastore(record, fault);
    const resolvedFault = datastore === undefined ? fault : { ...fault, detail: { ...fault.detail, datastore } };
    const tags = changes[fault.name]?.(states.at(-1)?.words ?? [], resolvedFault);
    if (tags) states.push({ since: fault.at, words: tags });
  }
  return states;
});

const toTrueState = ({ words: tags }: FaultState): TrueState => {
  const hasTag = (...candidates: readonly string[]): boolean => candidates.some((tag) => tags.includes(tag));
  const isUnreachable = (region: string): boolean => hasTag(`dark ${region}`);
  const hasMemberFault = (kind: string, region: string, datastore: string): boolean =>
    hasTag(`${kind} ${region}|${datastore}`, `${kind} ${region}|*`);
  const isBroken = (kinds: readonly string[], from: string, to: string, path: string): boolean =>
    kinds.some((kind) => hasTag(`${kind} ${from}>${to}|${path}`, `${kind} ${from}>${to}|*`));
  const createLinkTest =
    (...kinds: readonly string[]) =>
    (a: string, b: string, path: string): boolean =>
      a === b || (!isBroken(kinds, a, b, path) && !isBroken(kinds, b, a, path));
  const [isHealthy, isConnected] = [createLinkTest('cut', 'lost', 'bad'), createLinkTest('cut', 'lost')];
  const canReach = (from: string, to: string, path: Path): boolean =>
    !isUnreachable(from) && !isUnreachable(to) && isHealthy(from, to, path);
  const isServing = (region: string, datastore: string): boolean =>
    !isUnreachable(region) &&
    !hasMemberFault('down', region, datastore) &&
    !hasMemberFault('paused', region, datastore);
  return {
    isUnreachable,
    canReach,
    isConnected: (from, to, path) => !isUnreachable(from) && !isUnreachable(to) && isConnected(from, to, path),
    isServing,
    areAllShardsUp: (region, datastore) => isServing(region, datastore) && !hasMemberFault('partly', region, datastore),
    replicates: (from, to, datastore) =>
      isServing(from, datastore) &&
      isServing(to, datastore) &&
      canReach(to, from, 'replication') &&
      !hasMemberFault('stopped', to, datastore),
    areClientsFailing: (datastore) => hasTag(`clients ${datastore}`, 'clients *'),
    isApiUp: (region) => !isUnreachable(region) && !hasTag(`api ${region}`),
    // The Route 53 control plane is in us-east-1 and fails with that Region, unless a fault specifies otherwise.
    reachesRoute53: (from) =>
      !isUnreachable(from) &&
      isHealthy(from, 'route53', 'api') &&
      (hasTag('route53 up') || (!hasTag('route53 down') && !isUnreachable('us-east-1'))),
  };
};

export const getTrueStateAt = (record: RunRecord, at: number): TrueState =>
  toTrueState(buildFaultTimeline(record).findLast(({ since }) => since <= at) ?? noFaults);

/** Lists the states within a time range. */
export const listTrueStatesDuring = (
  record: RunRecord,
  { from, to }: { readonly from: number; readonly to: number },
): readonly TrueState[] => {
  const states = buildFaultTimeline(record);
  return states
    .filter(({ since }, index) => since <= to && (states[index + 1]?.since ?? Number.POSITIVE_INFINITY) >= from)
    .map(toTrueState);
};

/**
 * Lists the uninterrupted intervals in which `predicate` was true. If it was still true at the end, the last interval
 * ends with the run.
 */
export const findIntervals = (
  record: RunRecord,
  predicate: (trueState: TrueState) => boolean,
): readonly { readonly from: number; readonly to: number }[] => {
  const intervals: { from: number; to: number }[] = [];
  const states = buildFaultTimeline(record);
  for (const [index, faultState] of states.entries()) {
    if (!predicate(toTrueState(faultState))) continue;
    const from = Math.max(faultState.since, record.groundTruth.startedAt);
    const to = states[index + 1]?.since ?? record.groundTruth.endedAt;
    const last = intervals.at(-1);
    if (last && last.to === from) last.to = to;
    else intervals.push({ from, to });
  }
  return intervals;
};

const listSkews = (record: RunRecord, region: string | undefined): readonly number[] =>
  getEntries(record, 'fault', 'skew')
    .filter((fault) => getFaultRegion(fault) === region)
    .map(({ detail }) => Number(detail?.ms));

/** Returns the furthest that a Region's clock ran ahead during this run, in milliseconds. */
export const getMaxClockLead = (record: RunRecord, region: string | undefined): number =>
  Math.max(0, ...listSkews(record, region));

/** Returns the furthest that a Region's clock ran behind during this run, in milliseconds. */
export const getMaxClockLag = (record: RunRecord, region: string | undefined): number =>
  Math.max(0, ...listSkews(record, region).map((ms) => -ms));
