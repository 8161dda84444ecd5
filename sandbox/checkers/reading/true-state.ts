import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import { asObject, detailText, findClusterRegion, getEntries, listDatastoreEntries, memo } from './entries.ts';
import { listStagedOutages } from './pauses.ts';

type Path = 'api' | 'cache' | 'replication' | 'clients';

/** The actual health of the system at a point in time, regardless of what was observed. */
export interface TrueState {
  readonly isUnreachable: (region: string) => boolean;
  /**
   * Whether both requests and responses get through. A link with 30% packet loss or a second of added latency counts as
   * cut.
   */
  readonly reaches: (from: string, to: string, path: Path) => boolean;
  /** Like `reaches`, but a degraded link counts as working. */
  readonly hears: (from: string, to: string, path: Path) => boolean;
  /** Whether at least one of a member's shards responds, and no game day has paused it to stage an outage. */
  readonly serves: (region: string, datastore: string) => boolean;
  /** Whether all of a member's shards respond. */
  readonly isWhole: (region: string, datastore: string) => boolean;
  /** Whether data is replicating from one member to another. */
  readonly replicates: (from: string, to: string, datastore: string) => boolean;
  readonly clientsFail: (datastore: string) => boolean;
  readonly apiUp: (region: string) => boolean;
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
type Change = (words: readonly string[], fault: Entry) => readonly string[];

const addTags = (words: readonly string[], ...added: readonly string[]): readonly string[] => [
  ...words,
  ...added.filter((tag) => !words.includes(tag)),
];
const removeTags = (words: readonly string[], ...removed: readonly string[]): readonly string[] =>
  words.filter((tag) => !removed.includes(tag));
const removeOneTag = (words: readonly string[], removed: string): readonly string[] => {
  const index = words.indexOf(removed);
  return index < 0 ? words : words.toSpliced(index, 1);
};

/** Returns a fault's Region, from its detail or else from the entry. */
export const getFaultRegion = (fault: Entry): string => detailText(fault, 'region') || fault.region || '';
const getDatastore = (fault: Entry): string => detailText(fault, 'datastore') || '*';
const getMemberKey = (fault: Entry): string => `${getFaultRegion(fault)}|${getDatastore(fault)}`;

const getPaths = ({ detail }: Entry): readonly string[] => {
  const specified = detail?.traffic ?? detail?.path ?? 'all';
  return Array.isArray(specified) ? specified.map(String) : [specified === 'all' ? '*' : String(specified)];
};
const bothWays = (fault: Entry): readonly string[] => {
  const [a, b] = [detailText(fault, 'a'), detailText(fault, 'b')];
  return getPaths(fault).flatMap((path) => [`cut ${a}>${b}|${path}`, `cut ${b}>${a}|${path}`]);
};

/** Lists the directions that a fault breaks. Empty if it only degrades them slightly. */
const oneWay = (fault: Entry): readonly string[] => {
  const way = fault.detail?.way ?? 'cut';
  const { lossRate = 0, latencyMs = 0 } = asObject(way);
  if (way !== 'cut' && Number(lossRate) < 0.3 && Number(latencyMs) < 1000) return [];
  const kind = way === 'cut' ? 'lost' : 'bad';
  return getPaths(fault).map((path) => `${kind} ${detailText(fault, 'from')}>${detailText(fault, 'to')}|${path}`);
};
/** Several faults can break the same direction, and each is repaired separately, so the list has one tag per fault. */
const breaks: Change = (words, fault) => [...words, ...oneWay(fault)];
const repairs: Change = (words, fault) => oneWay(fault).reduce(removeOneTag, words);

const isLinkTagFor = (region: string) => (tag: string) => {
  const [kind = '', from, to] = tag.split(/[ >|]/);
  return /^(cut|lost|bad)$/.test(kind) && (from === region || to === region);
};

const adds =
  (kind: string, getSubject: (fault: Entry) => string): Change =>
  (words, fault) =>
    addTags(words, `${kind} ${getSubject(fault)}`);
const removes =
  (kind: string, getSubject: (fault: Entry) => string): Change =>
  (words, fault) =>
    removeTags(words, `${kind} ${getSubject(fault)}`);

/** `down`: none of the member's shards respond. `partly`: some of them respond. */
const setAvailability =
  (state: 'down' | 'partly' | 'up'): Change =>
  (words, fault) => {
    const rest = removeTags(words, `down ${getMemberKey(fault)}`, `partly ${getMemberKey(fault)}`);
    return state === 'up' ? rest : [...rest, `${state} ${getMemberKey(fault)}`];
  };
const route53: Change = (words, { name }) => [...words.filter((tag) => !tag.startsWith('route53')), name];

/** The effect of each fault, keyed by its name in `sandbox/history.ts`. */
const changes: Readonly<Record<string, Change>> = {
  blackout: adds('dark', getFaultRegion),
  heal: (words, fault) => {
    const isLink = isLinkTagFor(getFaultRegion(fault));
    return removeTags(words, `dark ${getFaultRegion(fault)}`).filter((tag) => !isLink(tag));
  },
  cut: (words, fault) => addTags(words, ...bothWays(fault)),
  mend: (words, fault) => {
    const ends = bothWays(fault);
    return words.filter(
      (tag) => !ends.some((end) => tag === end || (end.endsWith('*') && tag.startsWith(end.slice(0, -1)))),
    );
  },
  'cut-one-way': breaks,
  'mend-one-way': repairs,
  impaired: breaks,
  repaired: repairs,
  'route53 up': route53,
  'route53 down': route53,
  'route53 shares-fate': route53,
  'redis:down': setAvailability('down'),
  'redis:frozen': setAvailability('down'),
  'redis:up': setAvailability('up'),
  'redis:partial': setAvailability('partly'),
  'redis:slowed': (words, fault) => setAvailability(Number(fault.detail?.ms) >= 1000 ? 'down' : 'up')(words, fault),
  'outage:staged': adds('paused', getMemberKey),
  'outage:over': removes('paused', getMemberKey),
  'replication:stopped': adds('stopped', getMemberKey),
  'replication:flowing': removes('stopped', getMemberKey),
  'clients:failing': adds('clients', getDatastore),
  'clients:fine': removes('clients', getDatastore),
  'api:dark': adds('api', getFaultRegion),
  'api:up': removes('api', getFaultRegion),
};

/**
 * Returns the datastore whose servers a fault affects. The fault specifies either the datastore or one of its clusters.
 * For any other cluster, such as a restore test's, returns the cluster id. Undefined means all datastores.
 */
export const getFaultDatastore = (record: RunRecord, fault: Entry): string | undefined => {
  const cluster = detailText(fault, 'cluster');
  const owner = listDatastoreEntries(record).find((specified) => findClusterRegion(specified, cluster) !== undefined);
  return detailText(fault, 'datastore') || owner?.name || cluster || undefined;
};

const noFaults: FaultState = { since: Number.NEGATIVE_INFINITY, words: [] };

const timeline = memo((record): readonly FaultState[] => {
  const states = [noFaults];
  const staged = listStagedOutages(record).flatMap(({ region, datastore, from, to }): Entry[] => [
    { at: from, kind: 'fault', name: 'outage:staged', detail: { region, datastore } },
    { at: to, kind: 'fault', name: 'outage:over', detail: { region, datastore } },
  ]);
  for (const fault of [...getEntries(record, 'fault'), ...staged].toSorted((a, b) => a.at - b.at)) {
    const datastore = getFaultDatastore(record, fault);
    const complete = datastore === undefined ? fault : { ...fault, detail: { ...fault.detail, datastore } };
    const words = changes[fault.name]?.(states.at(-1)?.words ?? [], complete);
    if (words) states.push({ since: fault.at, words });
  }
  return states;
});

const toTrueState = ({ words }: FaultState): TrueState => {
  const has = (...candidates: readonly string[]): boolean => candidates.some((tag) => words.includes(tag));
  const isUnreachable = (region: string): boolean => has(`dark ${region}`);
  const hasMemberFault = (kind: string, region: string, datastore: string): boolean =>
    has(`${kind} ${region}|${datastore}`, `${kind} ${region}|*`);
  const isBroken = (kinds: readonly string[], from: string, to: string, path: string): boolean =>
    kinds.some((kind) => has(`${kind} ${from}>${to}|${path}`, `${kind} ${from}>${to}|*`));
  const works =
    (...kinds: readonly string[]) =>
    (a: string, b: string, path: string): boolean =>
      a === b || (!isBroken(kinds, a, b, path) && !isBroken(kinds, b, a, path));
  const [isHealthy, isConnected] = [works('cut', 'lost', 'bad'), works('cut', 'lost')];
  const reaches = (from: string, to: string, path: Path): boolean =>
    !isUnreachable(from) && !isUnreachable(to) && isHealthy(from, to, path);
  const serves = (region: string, datastore: string): boolean =>
    !isUnreachable(region) &&
    !hasMemberFault('down', region, datastore) &&
    !hasMemberFault('paused', region, datastore);
  return {
    isUnreachable,
    reaches,
    hears: (from, to, path) => !isUnreachable(from) && !isUnreachable(to) && isConnected(from, to, path),
    serves,
    isWhole: (region, datastore) => serves(region, datastore) && !hasMemberFault('partly', region, datastore),
    replicates: (from, to, datastore) =>
      serves(from, datastore) &&
      serves(to, datastore) &&
      reaches(to, from, 'replication') &&
      !hasMemberFault('stopped', to, datastore),
    clientsFail: (datastore) => has(`clients ${datastore}`, 'clients *'),
    apiUp: (region) => !isUnreachable(region) && !has(`api ${region}`),
    // The Route 53 control plane is in us-east-1 and fails with that Region, unless a fault specifies otherwise.
    reachesRoute53: (from) =>
      !isUnreachable(from) &&
      isHealthy(from, 'route53', 'api') &&
      (has('route53 up') || (!has('route53 down') && !isUnreachable('us-east-1'))),
  };
};

export const trueStateAt = (record: RunRecord, at: number): TrueState =>
  toTrueState(timeline(record).findLast(({ since }) => since <= at) ?? noFaults);

/** Lists the states within a time range. */
export const trueStatesDuring = (
  record: RunRecord,
  { from, to }: { readonly from: number; readonly to: number },
): readonly TrueState[] => {
  const states = timeline(record);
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
  const found: { from: number; to: number }[] = [];
  const states = timeline(record);
  for (const [index, faultState] of states.entries()) {
    if (!predicate(toTrueState(faultState))) continue;
    const from = Math.max(faultState.since, record.truth.startedAt);
    const to = states[index + 1]?.since ?? record.truth.endedAt;
    const last = found.at(-1);
    if (last && last.to === from) last.to = to;
    else found.push({ from, to });
  }
  return found;
};

const listSkews = (record: RunRecord, region: string | undefined): readonly number[] =>
  getEntries(record, 'fault', 'skew')
    .filter((fault) => getFaultRegion(fault) === region)
    .map(({ detail }) => Number(detail?.ms));

/** Returns the furthest that a Region's clock ran ahead during this run, in milliseconds. */
export const clockAhead = (record: RunRecord, region: string | undefined): number =>
  Math.max(0, ...listSkews(record, region));

/** Returns the furthest that a Region's clock ran behind during this run, in milliseconds. */
export const clockBehind = (record: RunRecord, region: string | undefined): number =>
  Math.max(0, ...listSkews(record, region).map((ms) => -ms));
