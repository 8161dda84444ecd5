import { getSpareHosts } from '../../sandbox/checkers/reading/hosts.ts';
import type { AcknowledgedWrite, GroundTruth, RunRecord } from '../../sandbox/checkers.ts';
import { listPlannedDatastores } from '../../sandbox/world/datastores.ts';
import { hostsOf } from '../simulation/populate.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import type { Clients } from './actors/clients.ts';

/** Facts about a run that are known to its driver but not to the world. */
type Driven = Pick<GroundTruth, 'startedAt' | 'healedAt' | 'settled' | 'requiredPromotions' | 'hostile'>;

/** Builds the checkers' view of a simulated world up to now. */
export const runRecordOf = (world: SimulatedWorld, clients: readonly Clients[], driven: Driven): RunRecord => {
  const { config, clock, history, layout } = world;
  const planned = listPlannedDatastores(config);
  const groundTruth: GroundTruth = {
    ...driven,
    endedAt: clock.now(),
    primaries: Object.fromEntries(planned.map(({ name, primary }) => [name, primary.region])),
    hosts: Object.fromEntries(
      Object.keys({ ...config.datastores, ...config.backups }).map((name) => [name, hostsOf(world, name)]),
    ),
    spares: getSpareHosts(config, layout),
    shards: Object.fromEntries(planned.map(({ name }) => [name, layout.shards ?? 1])),
    secrets: [...world.passwords.values()],
    // If no Region of a datastore accepts writes at the end, nobody can tell which of its writes are lost.
    writes: writesOf(world, clients).filter(({ datastore }) => writerOf(world, datastore) !== undefined),
  };
  return { entries: history.entries, config, groundTruth };
};

/** The acknowledged writes of these clients, and whether the current primary has each of them. */
export const writesOf = (world: SimulatedWorld, clients: readonly Clients[]): readonly AcknowledgedWrite[] =>
  clients.flatMap(({ datastore, acknowledged }) => {
    const writer = writerOf(world, datastore);
    const isKept = (tag: string): boolean => writer !== undefined && world.redis.truth.has(writer, tag);
    return [...acknowledged].map(([tag, write]) => ({ ...write, isPreserved: isKept(tag) }));
  });

const writerOf = ({ config, services }: SimulatedWorld, datastore: string) =>
  services.elasticache.writer(config.datastores[datastore]?.globalReplicationGroupId ?? '');
