import { Incident, ProbeMemory, ReconcileMemory } from '../../functions/contract/journal.ts';
import { names } from '../../functions/contract/names.ts';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { normaliseName, valuesOf } from '../../sandbox/aws/services/route53/record-set.ts';
import type { Entry, History } from '../../sandbox/history.ts';
import { hostsOf } from '../simulation/populate.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import type { StageExecution, StageViews } from './stage.ts';

/** The true state of the world, which no injected fault can hide. Scenarios wait for it, and the verdict reads it. */
export const viewsOf = (world: SimulatedWorld, datastore: string): StageViews => {
  const { config, dynamodb, network, services, redis } = world;
  const { replicationGroups = {}, dns = 'none' } = subjectIn(world, datastore) ?? {};
  const cluster = (region: string) => ({ region, id: replicationGroups[region] ?? '' });
  const hosts = hostsOf(world, datastore);
  const item = (region: string, name: string): Record<string, unknown> | undefined => {
    const { item: _, ...members } = dynamodb.item(region, { datastore, item: name }) ?? {};
    return Object.keys(members).length > 0 ? members : undefined;
  };
  return {
    published: (region) => {
      const text = services.ssm.value(region, names.endpointParameter(datastore));
      return text === undefined ? undefined : publishedIn(text);
    },
    announced: (region) => redis.truth.get(cluster(region), 'failover:primary'),
    record: () => (dns === 'none' ? undefined : recordOf(world, dns.record, 'CNAME')?.replace(/\.$/, '')),
    incident: (region) => Incident.parse(item(region, 'incident') ?? { datastore }),
    probe: (region) => ProbeMemory.safeParse(item(region, 'probe')).data,
    reconcile: (region) => ReconcileMemory.safeParse(item(region, 'reconcile')).data,
    pages: (region) => indexOf(world).pages.filter((page) => region === undefined || page.region === region),
    executions: (region) => executionsOf(world, region),
    writer: () => services.elasticache.writer(config.datastores[datastore]?.globalReplicationGroupId ?? '')?.region,
    takesWrites: (region) => redis.truth.takesWrites(cluster(region)),
    serves: (region) => !network.isDark(region) && redis.truth.serves(cluster(region), world.passwords.get(datastore)),
    isPaused: (region) => redis.truth.isPaused(cluster(region)),
    isDark: (region) => network.isDark(region),
    isPartitioned: () => {
      const alive = config.regions.filter((region) => !network.isDark(region));
      const kinds = ['api', 'replication', 'clients'] as const;
      return alive.some((from) => alive.some((to) => kinds.some((kind) => !network.reaches(from, to, kind))));
    },
    holds: (region, key) => redis.truth.has(cluster(region), key),
    host: (region) => hosts[region]?.configuration ?? hosts[region]?.primary ?? '',
  };
};

/** The configuration of a datastore, or of a cache under `backups`. */
export const subjectIn = ({ config }: Pick<SimulatedWorld, 'config'>, name: string) =>
  config.datastores[name] ?? config.backups?.[name];

/** The first value of a record set, as DNS servers answer it. */
export const recordOf = ({ services }: SimulatedWorld, name: string, type: 'CNAME' | 'TXT'): string | undefined => {
  const sets = services.route53.published().flatMap((zone) => zone.sets);
  const set = sets.find((each) => each.Name === normaliseName(name) && each.Type === type);
  return set && valuesOf(set)[0];
};

interface Index {
  readonly executions: Map<string, StageExecution>;
  readonly pages: Entry[];
  read: number;
}

/** What was read from each history so far. A history only grows, so no entry is read twice. */
const indexes = new WeakMap<History, Index>();

/** All executions and pages of a history up to now. */
const indexOf = ({ history, config }: Pick<SimulatedWorld, 'history' | 'config'>): Index => {
  const index: Index = indexes.get(history) ?? { executions: new Map(), pages: [], read: 0 };
  indexes.set(history, index);
  for (const entry of history.entries.slice(index.read)) {
    const { kind, name: status, region = '', detail } = entry;
    if (kind === 'page') index.pages.push(entry);
    if (kind !== 'execution') continue;
    const name = String(detail?.execution);
    const arn = `arn:aws:states:${region}:${config.account}:execution:${detail?.stateMachine}:${name}`;
    // The `name` of an `execution` entry is the status of that execution.
    index.executions.set(arn, { arn, name, region, status: status as StageExecution['status'] });
  }
  index.read = history.entries.length;
  return index;
};

/** Every execution, or those of one Region, by their entries in the history, oldest first. */
export const executionsOf = (world: SimulatedWorld, wanted?: string): readonly StageExecution[] =>
  [...indexOf(world).executions.values()].filter(({ region }) => wanted === undefined || region === wanted);

/** A cache of parsed values, because a scenario that waits reads the same value again and again. */
const recent = new Map<string, PublishedEndpoint | undefined>();
const MOST_RECENT = 100;

/** Parses a published record. Returns undefined if the text is not a valid record. */
export const publishedIn = (text: string): PublishedEndpoint | undefined => {
  if (recent.has(text)) return recent.get(text);
  if (recent.size >= MOST_RECENT) recent.clear();
  const { data } = PublishedEndpoint.safeParse(parseJson(text));
  recent.set(text, data);
  return data;
};

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};
