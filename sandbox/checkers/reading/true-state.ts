import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import { datastoresOf, entriesOf, memo, object, regionOfCluster, text } from './entries.ts';
import { stagedOutagesOf } from './pauses.ts';

type Path = 'api' | 'cache' | 'replication' | 'clients';

/** The actual health of the system at a point in time, regardless of what was observed. */
export interface TrueState {
  readonly isDark: (region: string) => boolean;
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
interface Broken {
  readonly since: number;
  readonly words: readonly string[];
}
type Change = (words: readonly string[], fault: Entry) => readonly string[];

const plus = (words: readonly string[], ...more: readonly string[]): readonly string[] => [
  ...words,
  ...more.filter((word) => !words.includes(word)),
];
const minus = (words: readonly string[], ...gone: readonly string[]): readonly string[] =>
  words.filter((word) => !gone.includes(word));
const minusOne = (words: readonly string[], gone: string): readonly string[] => {
  const index = words.indexOf(gone);
  return index < 0 ? words : words.toSpliced(index, 1);
};

/** Returns a fault's Region, from its detail or else from the entry. */
export const regionOf = (fault: Entry): string => text(fault, 'region') || fault.region || '';
const datastoreIn = (fault: Entry): string => text(fault, 'datastore') || '*';
const memberIn = (fault: Entry): string => `${regionOf(fault)}|${datastoreIn(fault)}`;

const pathsOf = ({ detail }: Entry): readonly string[] => {
  const named = detail?.traffic ?? detail?.path ?? 'all';
  return Array.isArray(named) ? named.map(String) : [named === 'all' ? '*' : String(named)];
};
const bothWays = (fault: Entry): readonly string[] => {
  const [a, b] = [text(fault, 'a'), text(fault, 'b')];
  return pathsOf(fault).flatMap((path) => [`cut ${a}>${b}|${path}`, `cut ${b}>${a}|${path}`]);
};

/** Lists the directions that a fault breaks. Empty if it only degrades them slightly. */
const oneWay = (fault: Entry): readonly string[] => {
  const way = fault.detail?.way ?? 'cut';
  const { lossRate = 0, latencyMs = 0 } = object(way);
  if (way !== 'cut' && Number(lossRate) < 0.3 && Number(latencyMs) < 1000) return [];
  const kind = way === 'cut' ? 'lost' : 'bad';
  return pathsOf(fault).map((path) => `${kind} ${text(fault, 'from')}>${text(fault, 'to')}|${path}`);
};
/** Several faults can break the same direction, and each is repaired separately, so the list has one tag per fault. */
const breaks: Change = (words, fault) => [...words, ...oneWay(fault)];
const repairs: Change = (words, fault) => oneWay(fault).reduce(minusOne, words);

const isLinkOf = (region: string) => (word: string) => {
  const [kind = '', from, to] = word.split(/[ >|]/);
  return /^(cut|lost|bad)$/.test(kind) && (from === region || to === region);
};

const adds =
  (kind: string, of: (fault: Entry) => string): Change =>
  (words, fault) =>
    plus(words, `${kind} ${of(fault)}`);
const removes =
  (kind: string, of: (fault: Entry) => string): Change =>
  (words, fault) =>
    minus(words, `${kind} ${of(fault)}`);

/** `down`: none of the member's shards respond. `partly`: some of them respond. */
const serving =
  (state: 'down' | 'partly' | 'up'): Change =>
  (words, fault) => {
    const rest = minus(words, `down ${memberIn(fault)}`, `partly ${memberIn(fault)}`);
    return state === 'up' ? rest : [...rest, `${state} ${memberIn(fault)}`];
  };
const route53: Change = (words, { name }) => [...words.filter((word) => !word.startsWith('route53')), name];

/** The effect of each fault, keyed by its name in `sandbox/history.ts`. */
const changes: Readonly<Record<string, Change>> = {
  blackout: adds('dark', regionOf),
  heal: (words, fault) => {
    const isLink = isLinkOf(regionOf(fault));
    return minus(words, `dark ${regionOf(fault)}`).filter((word) => !isLink(word));
  },
  cut: (words, fault) => plus(words, ...bothWays(fault)),
  mend: (words, fault) => {
    const ends = bothWays(fault);
    return words.filter(
      (word) => !ends.some((end) => word === end || (end.endsWith('*') && word.startsWith(end.slice(0, -1)))),
    );
  },
  'cut-one-way': breaks,
  'mend-one-way': repairs,
  impaired: breaks,
  repaired: repairs,
  'route53 up': route53,
  'route53 down': route53,
  'route53 shares-fate': route53,
  'redis:down': serving('down'),
  'redis:frozen': serving('down'),
  'redis:up': serving('up'),
  'redis:partial': serving('partly'),
  'redis:slowed': (words, fault) => serving(Number(fault.detail?.ms) >= 1000 ? 'down' : 'up')(words, fault),
  'outage:staged': adds('paused', memberIn),
  'outage:over': removes('paused', memberIn),
  'replication:stopped': adds('stopped', memberIn),
  'replication:flowing': removes('stopped', memberIn),
  'clients:failing': adds('clients', datastoreIn),
  'clients:fine': removes('clients', datastoreIn),
  'api:dark': adds('api', regionOf),
  'api:up': removes('api', regionOf),
};

/**
 * Returns the datastore whose servers a fault affects. The fault specifies either the datastore or one of its clusters.
 * For any other cluster, such as a restore test's, returns the cluster id. Undefined means all datastores.
 */
export const datastoreOfFault = (record: RunRecord, fault: Entry): string | undefined => {
  const cluster = text(fault, 'cluster');
  const owner = datastoresOf(record).find((named) => regionOfCluster(named, cluster) !== undefined);
  return text(fault, 'datastore') || owner?.name || cluster || undefined;
};

const nothingBroken: Broken = { since: Number.NEGATIVE_INFINITY, words: [] };

const timeline = memo((record): readonly Broken[] => {
  const line = [nothingBroken];
  const staged = stagedOutagesOf(record).flatMap(({ region, datastore, from, to }): Entry[] => [
    { at: from, kind: 'fault', name: 'outage:staged', detail: { region, datastore } },
    { at: to, kind: 'fault', name: 'outage:over', detail: { region, datastore } },
  ]);
  for (const fault of [...entriesOf(record, 'fault'), ...staged].toSorted((a, b) => a.at - b.at)) {
    const datastore = datastoreOfFault(record, fault);
    const complete = datastore === undefined ? fault : { ...fault, detail: { ...fault.detail, datastore } };
    const words = changes[fault.name]?.(line.at(-1)?.words ?? [], complete);
    if (words) line.push({ since: fault.at, words });
  }
  return line;
});

const trueStateOf = ({ words }: Broken): TrueState => {
  const has = (...wanted: readonly string[]): boolean => wanted.some((word) => words.includes(word));
  const isDark = (region: string): boolean => has(`dark ${region}`);
  const ofMember = (kind: string, region: string, datastore: string): boolean =>
    has(`${kind} ${region}|${datastore}`, `${kind} ${region}|*`);
  const isBroken = (kinds: readonly string[], from: string, to: string, path: string): boolean =>
    kinds.some((kind) => has(`${kind} ${from}>${to}|${path}`, `${kind} ${from}>${to}|*`));
  const works =
    (...kinds: readonly string[]) =>
    (a: string, b: string, path: string): boolean =>
      a === b || (!isBroken(kinds, a, b, path) && !isBroken(kinds, b, a, path));
  const [isGood, isThere] = [works('cut', 'lost', 'bad'), works('cut', 'lost')];
  const reaches = (from: string, to: string, path: Path): boolean =>
    !isDark(from) && !isDark(to) && isGood(from, to, path);
  const serves = (region: string, datastore: string): boolean =>
    !isDark(region) && !ofMember('down', region, datastore) && !ofMember('paused', region, datastore);
  return {
    isDark,
    reaches,
    hears: (from, to, path) => !isDark(from) && !isDark(to) && isThere(from, to, path),
    serves,
    isWhole: (region, datastore) => serves(region, datastore) && !ofMember('partly', region, datastore),
    replicates: (from, to, datastore) =>
      serves(from, datastore) &&
      serves(to, datastore) &&
      reaches(to, from, 'replication') &&
      !ofMember('stopped', to, datastore),
    clientsFail: (datastore) => has(`clients ${datastore}`, 'clients *'),
    apiUp: (region) => !isDark(region) && !has(`api ${region}`),
    // The Route 53 control plane is in us-east-1 and fails with that Region, unless a fault specifies otherwise.
    reachesRoute53: (from) =>
      !isDark(from) &&
      isGood(from, 'route53', 'api') &&
      (has('route53 up') || (!has('route53 down') && !isDark('us-east-1'))),
  };
};

export const trueStateAt = (record: RunRecord, at: number): TrueState =>
  trueStateOf(timeline(record).findLast(({ since }) => since <= at) ?? nothingBroken);

/** Lists the states within a time range. */
export const trueStatesDuring = (
  record: RunRecord,
  { from, to }: { readonly from: number; readonly to: number },
): readonly TrueState[] => {
  const line = timeline(record);
  return line
    .filter(({ since }, index) => since <= to && (line[index + 1]?.since ?? Number.POSITIVE_INFINITY) >= from)
    .map(trueStateOf);
};

/**
 * Lists the uninterrupted intervals in which `predicate` was true. If it was still true at the end, the last interval
 * ends with the run.
 */
export const intervalsOf = (
  record: RunRecord,
  holds: (trueState: TrueState) => boolean,
): readonly { readonly from: number; readonly to: number }[] => {
  const found: { from: number; to: number }[] = [];
  const line = timeline(record);
  for (const [index, broken] of line.entries()) {
    if (!holds(trueStateOf(broken))) continue;
    const from = Math.max(broken.since, record.truth.startedAt);
    const to = line[index + 1]?.since ?? record.truth.endedAt;
    const last = found.at(-1);
    if (last && last.to === from) last.to = to;
    else found.push({ from, to });
  }
  return found;
};

const skewsOf = (record: RunRecord, region: string | undefined): readonly number[] =>
  entriesOf(record, 'fault', 'skew')
    .filter((fault) => regionOf(fault) === region)
    .map(({ detail }) => Number(detail?.ms));

/** Returns the furthest that a Region's clock ran ahead during this run, in milliseconds. */
export const clockAhead = (record: RunRecord, region: string | undefined): number =>
  Math.max(0, ...skewsOf(record, region));

/** Returns the furthest that a Region's clock ran behind during this run, in milliseconds. */
export const clockBehind = (record: RunRecord, region: string | undefined): number =>
  Math.max(0, ...skewsOf(record, region).map((ms) => -ms));
