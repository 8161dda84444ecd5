import type { Place } from '../../../sandbox/aws/service.ts';
import type { Clock } from '../../../sandbox/clock.ts';
import type { LinkFault, Network } from '../../../sandbox/network.ts';

/** The places that a partition can affect. The first member Region has the primary. */
export interface Places {
  readonly members: readonly [Place, ...Place[]];
  readonly witness: Place;
  /** The places of applications. `outside` is one of them. */
  readonly clients: readonly Place[];
  /** Route 53's control plane. */
  readonly route53: Place;
}

/** A network partition: which directions are impaired, for which traffic, and when. */
export interface Partition {
  /** Kebab case, unique. */
  readonly name: string;
  /** One sentence: who no longer reaches whom. */
  readonly about: string;
  readonly faults: (places: Places) => readonly LinkFault[];
  /** The partition ends by itself after this time. Without this value it lasts until it is ended. */
  readonly forMs?: number;
  /** The partition comes and goes, beginning with `onMs` of impairment. */
  readonly flaps?: { readonly onMs: number; readonly offMs: number };
}

/**
 * One partition per line: its name, the links, their impairment, and a description. `a > b` is one direction, `a <> b`
 * is both, and `a` alone means the traffic inside these Regions. `loss` is a share from 0 to 1, `slow` is in
 * milliseconds. The words after that name the affected traffic; without them all traffic is affected.
 */
const table = `
primary-isolated               | primary <> all                 | cut                   | The primary Region reaches nobody and nobody reaches it; inside, all goes on.
secondaries-isolated           | secondaries <> all             | cut                   | Every secondary Region is alone; the primary, the witness and the world are together.
witness-isolated               | witness <> all                 | cut                   | The witness Region reaches nobody and nobody reaches it.
members-cut                    | primary <> secondaries         | cut                   | Only the links between the primary and the secondary Regions are lost: each blames the other.
witness-from-primary           | witness <> primary             | cut                   | The witness does not reach the primary Region; the members reach each other.
witness-from-secondaries       | witness <> secondaries         | cut                   | The secondaries cannot ask the witness; everything else is fine.
primary-alone-with-its-clients | primary <> aws                 | cut                   | The primary Region is cut from every Region and from Route 53, but clients from outside still reach it.
islands                        | regions > regions              | cut                   | Every link between Regions is lost: each is an island, which the world outside reaches.
route53-from-everywhere        | route53 <> all                 | cut                   | Nobody reaches Route 53's control plane.
primary-mute                   | primary > all                  | cut                   | Nothing leaves the primary Region; what is sent to it arrives and is done.
primary-deaf                   | all > primary                  | cut                   | Nothing gets into the primary Region; what it sends arrives.
secondaries-mute               | secondaries > all              | cut                   | Nothing leaves the secondary Regions.
secondaries-deaf               | all > secondaries              | cut                   | Nothing gets into the secondary Regions.
witness-mute                   | witness > all                  | cut                   | The witness is asked, looks, and its word is lost.
primary-to-secondaries         | primary > secondaries          | cut                   | From the primary to the secondary Regions nothing arrives; the other direction works.
secondaries-to-primary         | secondaries > primary          | cut                   | From the secondary Regions to the primary nothing arrives; the other direction works.
ring                           | ring                           | cut                   | Each Region hears only the next one in a ring: everybody hears somebody, and no two agree on whom.
members-lossy-5                | primary <> secondaries         | loss 0.05             | One in twenty packets between the primary and the secondary Regions is lost.
members-lossy-30               | primary <> secondaries         | loss 0.3              | Three in ten packets between the primary and the secondary Regions are lost.
primary-lossy-30               | primary <> all                 | loss 0.3              | Three in ten packets into and out of the primary Region are lost.
everything-lossy-5             | regions > regions              | loss 0.05             | One in twenty packets between any two Regions is lost.
from-primary-lossy-30          | primary > all                  | loss 0.3              | Three in ten packets that leave the primary Region are lost; what gets in, gets in.
members-slow-2s                | primary <> secondaries         | slow 2000             | Every packet between the primary and the secondary Regions takes two seconds.
primary-slow-2s                | primary <> all                 | slow 2000             | Every packet into and out of the primary Region takes two seconds.
witness-slow-2s                | witness <> all                 | slow 2000             | Every packet to and from the witness takes two seconds.
replication-only               | primary <> secondaries         | cut replication       | Only the replication between the members is cut: clients, APIs and probes are fine.
replication-lossy-30           | primary <> secondaries         | loss 0.3 replication  | Three in ten packets of the replication are lost, and nothing else.
replication-slow-2s            | primary <> secondaries         | slow 2000 replication | Only the replication lags, by two seconds each way.
cache-path-only                | primary <> secondaries         | cut cache             | The secondaries' probes cannot reach the primary's cache; data arrives and clients are fine.
vpc-peering-only               | primary <> secondaries         | cut cache clients     | The peering of the members' VPCs is lost: no probe and no client gets across, replication and APIs do.
api-path-only                  | primary <> all, primary        | cut api               | Nobody reaches the primary Region's APIs; its caches serve, and data arrives.
api-between-members            | primary <> secondaries         | cut api               | The members cannot reach each other's APIs; the witness reaches both.
client-path-only               | primary <> all, primary        | cut clients           | Clients everywhere lose the primary's cache; probes and replication are fine.
clients-of-secondaries         | secondaries <> all, secondaries | cut clients           | Clients lose the caches of the secondary Regions.
resolver-only                  | members                        | cut dns               | The members' resolvers answer nothing.
resolver-of-secondaries        | secondaries                    | cut dns               | The resolvers of the secondary Regions answer nothing.
own-cache-of-secondaries       | secondaries                    | cut cache             | The secondaries' probes cannot reach their own caches; replication does.
own-cache-of-primary           | primary                        | cut cache             | The heartbeat writer does not reach its own cache; clients and replication are fine.
cut-43-s                       | primary <> secondaries         | cut                   | The primary Region is cut from the other members for 43 seconds, as in the incident of October 2018.
isolated-43-s                  | primary <> all                 | cut                   | The primary Region is alone for 43 seconds.
flapping-10-s                  | primary <> all                 | cut                   | The primary Region comes and goes with the period of the fast alarms.
flapping-60-s                  | primary <> all                 | cut                   | The primary Region comes and goes with the period of the economical alarms.
replication-flapping-30-s      | primary <> secondaries         | cut replication       | Only the replication comes and goes.
blips                          | primary <> secondaries         | cut                   | The links between the members are lost for one second in every five.
`;

/** The partitions that end by themselves, and those that come and go. */
const times: Readonly<Record<string, Pick<Partition, 'forMs' | 'flaps'>>> = {
  'cut-43-s': { forMs: 43_000 },
  'isolated-43-s': { forMs: 43_000 },
  'flapping-10-s': { flaps: { onMs: 10_000, offMs: 10_000 } },
  'flapping-60-s': { flaps: { onMs: 60_000, offMs: 60_000 } },
  'replication-flapping-30-s': { flaps: { onMs: 30_000, offMs: 30_000 } },
  blips: { flaps: { onMs: 1_000, offMs: 4_000 } },
};

/** All named partitions. Each breaks something, and none breaks everything. */
export const shapes: readonly Partition[] = table
  .trim()
  .split('\n')
  .map((line) => {
    const [name = '', links = '', harm = '', about = ''] = line.split('|').map((cell) => cell.trim());
    const faults = (places: Places): readonly LinkFault[] =>
      directionsOf(links, places).map((direction) => ({ ...direction, ...harmOf(harm) }));
    return { name, about, faults, ...times[name] };
  });

type Direction = Pick<LinkFault, 'from' | 'to'>;

const directionsOf = (links: string, places: Places): readonly Direction[] => {
  const { members, witness, clients, route53 } = places;
  const regions = [...new Set([...members, witness])];
  const groups: Readonly<Record<string, readonly Place[]>> = {
    members,
    regions,
    witness: [witness],
    route53: [route53],
    aws: [...regions, route53],
    primary: members.slice(0, 1),
    secondaries: members.slice(1),
    all: [...new Set([...regions, ...clients, route53])],
  };
  const between = (from: readonly Place[] = [], to: readonly Place[] = []): readonly Direction[] =>
    from.flatMap((a) => to.filter((b) => b !== a).map((b) => ({ from: a, to: b })));
  // Each Region receives traffic only from the next one, so no two Regions can reach the same peer.
  if (links === 'ring')
    return regions.flatMap((hears, index) => {
      const next = regions[(index + 1) % regions.length];
      return between(
        regions.filter((region) => region !== next),
        [hears],
      );
    });
  return links.split(', ').flatMap((link) => {
    const [a = '', arrow, b = ''] = link.split(' ');
    if (arrow === undefined) return groups[a]?.map((place) => ({ from: place, to: place })) ?? [];
    return [...between(groups[a], groups[b]), ...(arrow === '<>' ? between(groups[b], groups[a]) : [])];
  });
};

const kinds = ['api', 'cache', 'replication', 'clients', 'dns'] as const;

const harmOf = (harm: string): Pick<LinkFault, 'state' | 'traffic'> => {
  const [what, amount] = harm.split(' ');
  const traffic = kinds.filter((kind) => harm.split(' ').includes(kind));
  const way = { latencyMs: what === 'slow' ? Number(amount) : 0, lossRate: what === 'loss' ? Number(amount) : 0 };
  return { state: what === 'cut' ? 'cut' : way, ...(traffic.length > 0 && { traffic }) };
};

/** Throws an error that lists the known names. */
export const shapeNamed = (name: string): Partition => {
  const partition = shapes.find((one) => one.name === name);
  if (!partition)
    throw new RangeError(`no shape called ${name}; there are ${shapes.map((one) => one.name).join(', ')}`);
  return partition;
};

/** Impairs the network until the time of the partition is over or the returned function is called. */
export const breakNetwork = (
  { faults, forMs, flaps }: Partition,
  { network, clock, places }: { network: Network; clock: Clock; places: Places },
): (() => void) => {
  const broken = faults(places);
  let lift = (): void => {};
  let disarm = (): void => {};
  const begin = (): void => {
    lift = network.impair(broken);
    if (flaps) disarm = clock.after(flaps.onMs, pause);
  };
  const pause = (): void => {
    lift();
    if (flaps) disarm = clock.after(flaps.offMs, begin);
  };
  begin();
  if (!flaps && forMs !== undefined) disarm = clock.after(forMs, () => lift());
  return () => {
    disarm();
    lift();
  };
};
