import { Incident, ProbeMemory, ReconcileMemory } from '../../functions/contract/journal.ts';
import { names } from '../../functions/contract/names.ts';
import { getRecordValues, normaliseName } from '../../sandbox/aws/services/route53/record-set.ts';
import type { Entry, History } from '../../sandbox/history.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import { clustersIn } from './clusters.ts';
import type { StageExecution, StageViews } from './stage.ts';
import { publishedIn, subjectIn } from './subject.ts';

/** The true state of the world, which no injected fault can hide. Scenarios wait for it, and the verdict reads it. */
export const viewsOf = (world: SimulatedWorld, datastore: string): StageViews => {
  const { config, dynamodb, network, services, redis } = world;
  const { dns = 'none' } = subjectIn(world, datastore) ?? {};
  const { at: cluster, hostOf, withHost } = clustersIn(world, datastore);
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
    acceptsWrites: (site) => redis.truth.acceptsWrites(cluster(site)),
    serves: (site) =>
      !network.isUnreachable(cluster(site).region) && redis.truth.serves(cluster(site), world.passwords.get(datastore)),
    isPaused: (region) => redis.truth.isPaused(cluster(region)),
    isUnreachable: (region) => network.isUnreachable(region),
    isPartitioned: () => {
      const alive = config.regions.filter((region) => !network.isUnreachable(region));
      const kinds = ['api', 'replication', 'clients'] as const;
      return alive.some((from) => alive.some((to) => kinds.some((kind) => !network.reaches(from, to, kind))));
    },
    holds: (site, key) => redis.truth.has(cluster(site), key),
    host: hostOf,
    clusterAt: withHost,
  };
};

/** The first value of a record set, as DNS servers answer it. */
export const recordOf = ({ services }: SimulatedWorld, name: string, type: 'CNAME' | 'TXT'): string | undefined => {
  const sets = services.route53.published().flatMap((zone) => zone.sets);
  const set = sets.find((each) => each.Name === normaliseName(name) && each.Type === type);
  return set && getRecordValues(set)[0];
};

interface Index {
  readonly executions: Map<string, StageExecution>;
  readonly pages: Entry[];
  read: number;
}

/** The data read from each history so far. A history only grows, so no entry is read twice. */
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
