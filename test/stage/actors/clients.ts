import type { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { AcknowledgedWrite } from '../../../sandbox/checkers.ts';
import { sleep } from '../../../sandbox/clock.ts';
import { callAsAdministrator } from '../../../sandbox/world/administrator.ts';
import { clientErrors } from '../../../sandbox/world/datastores.ts';
import type { SimulatedWorld } from '../../simulation/world.ts';
import type { Pace } from '../stage.ts';
import { publishedIn } from '../subject.ts';

const usualPace: Pace = { writeEveryMs: 2_000, lookEveryMs: 5_000 };
/** How often a client reports its errors. */
const COUNT_EVERY_MS = 10_000;

/** An acknowledged write, with the Region of the client and the Region of the cluster that took it. */
type Acknowledged = Omit<AcknowledgedWrite, 'isPreserved'>;

export interface Clients {
  readonly datastore: string;
  /** Makes the clients report errors, whatever they really see. */
  complaining: boolean;
  /** Acknowledged writes by tag, oldest first. A tag is unique across datastores. */
  readonly acknowledged: ReadonlyMap<string, Acknowledged>;
  readonly start: () => void;
  /** Makes the clients forget the epochs that they have seen. */
  readonly restart: () => void;
  readonly stop: () => void;
}

/**
 * One application client in every member Region, which keeps writing tagged keys to the primary. The first, third, …
 * client reads the parameters of all Regions and follows the highest epoch. The others follow the DNS record and look
 * it up once per TTL.
 *
 * The client alarm counts errors only while no client is served, wherever it runs. If one broken link could raise the
 * alarm, that link would count as two confirmations.
 */
export const createClients = (
  world: SimulatedWorld,
  datastore: string,
  { writeEveryMs, lookEveryMs } = usualPace,
): Clients => {
  const { config, clock, network } = world;
  const acknowledged = new Map<string, Acknowledged>();
  const restarts: (() => void)[] = [];
  let stopped = false;
  const failed = new Map<string, number>();
  const servedAt = new Map<string, number>();
  const isServed = (alarm: { readonly region: string }): boolean =>
    [...servedAt].some(([from, at]) => network.reaches(from, alarm.region) && at > clock.now() - COUNT_EVERY_MS);

  const every = async (ms: number, offset: number, work: () => Promise<void>): Promise<void> => {
    await sleep(clock, offset);
    while (!stopped) {
      await work();
      await sleep(clock, ms);
    }
  };

  const clientIn = (region: string, index: number): void => {
    const client = world.redis.clientFrom(region);
    const open = (): Source => (index % 2 === 0 ? parameters : record)(world, { region, datastore });
    let source = open();
    restarts.push(() => {
      source = open();
    });
    let count = 0;
    void every(lookEveryMs, 500 * index, () => source.look());
    void every(writeEveryMs, 500 * index + 100, async () => {
      const target = source.target();
      if (!target || network.isUnreachable(region)) return;
      const tag = `write:${datastore}:${region}:${count++}`;
      const result = await client.write(tag, target);
      if (result.outcome === 'acknowledged') {
        const { cluster, shard } = result;
        acknowledged.set(tag, { datastore, at: clock.now(), from: region, acceptedBy: cluster.region, shard });
        servedAt.set(region, clock.now());
      } else failed.set(region, (failed.get(region) ?? 0) + 1);
    });
    void every(COUNT_EVERY_MS, 500 * index + 200, async () => {
      const met = failed.get(region) ?? 0;
      failed.set(region, 0);
      for (const alarm of config.datastores[datastore]?.clientAlarms ?? []) {
        const errors = clients.complaining ? met + 5 : isServed(alarm) ? 0 : met;
        if (network.reaches(region, alarm.region)) await countErrors(world, alarm.region, { datastore, errors });
      }
    });
  };

  const clients: Clients = {
    datastore,
    complaining: false,
    acknowledged,
    start: () => {
      for (const [index, region] of config.regions.entries()) clientIn(region, index);
    },
    restart: () => {
      for (const restart of restarts) restart();
    },
    stop: () => {
      stopped = true;
    },
  };
  return clients;
};

const countErrors = async (
  { services, config }: SimulatedWorld,
  region: string,
  { datastore, errors }: { datastore: string; errors: number },
): Promise<void> => {
  const { Namespace, ...metric } = clientErrors(datastore);
  const input = { Namespace, MetricData: [{ ...metric, Value: errors, Unit: 'Count', StorageResolution: 1 }] };
  await callAsAdministrator(services.cloudwatch.service, 'PutMetricData', { input, region, account: config.account });
};

interface Source {
  readonly look: () => Promise<void>;
  readonly target: () => { host: string; port: number } | undefined;
}

/** Follows the record with the highest epoch that the client has read so far, from any Region that it reaches. */
const parameters = (world: SimulatedWorld, { region, datastore }: { region: string; datastore: string }): Source => {
  const { config, services, network } = world;
  let newest: PublishedEndpoint | undefined;
  return {
    look: async () => {
      for (const store of config.regions) {
        if (!network.reaches(region, store)) continue;
        const text = services.ssm.value(store, `/failover/${datastore}/endpoint`);
        const published = text === undefined ? undefined : publishedIn(text);
        if (published && (!newest || isNewer(published, newest))) newest = published;
      }
    },
    target: () => {
      const host = newest?.configuration ?? newest?.primary;
      return newest && host !== undefined ? { host, port: newest.port } : undefined;
    },
  };
};

/** Follows the DNS record, or the name in front of it. The client looks it up as often as the TTL says. */
const record = (world: SimulatedWorld, { datastore }: { region: string; datastore: string }): Source => {
  const { dns } = world.config.datastores[datastore] ?? {};
  let host: string | undefined;
  return {
    look: async () => {
      if (dns === undefined || dns === 'none') return;
      const lookUp = async (name: string) => (await world.names.cname(name, 'outside').catch(() => []))[0];
      const first = dns.takeover ? await lookUp(dns.takeover.name) : dns.record;
      host = (first === dns.record ? await lookUp(first) : first) ?? host;
    },
    target: () => (host === undefined ? undefined : { host, port: 6379 }),
  };
};

/** Epochs are compared as pairs: the counter first, then the Region's name. */
const isNewer = ({ epoch: a }: PublishedEndpoint, { epoch: b }: PublishedEndpoint): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.region > b.region);
