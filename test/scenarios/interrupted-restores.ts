import type { ClusterRef } from '../../sandbox/aws/services/elasticache.ts';
import { type Gdf, openGdf } from '../stage/actors/gdf.ts';
import { type Interruption, interruptions, interruptRestore, sequels, wordsOf } from '../stage/actors/interruptions.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, second } from './moves.ts';

const home = 'us-east-1';
const sample = 'item:0';

/** The cluster that both parameters and the DNS record point to, if they agree. */
const inUse = ({ see, regions }: Stage): ClusterRef | undefined => {
  const hosts = new Set([see.record(), ...regions.map((region) => see.published(region)?.primary)]);
  return hosts.size === 1 ? see.clusterAt([...hosts][0]) : undefined;
};

/** The first restore in the home Region that a page has offered since the given time. */
const offeredSince = ({ see }: Stage, since: number): string | undefined =>
  see
    .pages()
    .filter(({ at }) => at >= since)
    .flatMap(({ detail }) => String(detail?.message).match(/gdf restore .*/g) ?? [])
    .find((line) => line.includes(home) && !line.includes('--dry-run'));

/**
 * The cache dies, and its restore is interrupted. Operators then do what the next page says, and delete the dead
 * cluster.
 */
const surviveOne = async (stage: Stage, gdf: Gdf['run'], how: Interruption): Promise<void> => {
  const { caches, see, elasticache, until } = stage;
  const patience = { within: 15 * minute, every: 5 * second };
  const dead = caches.clusterIn(home);
  const spare = caches.clusters.find((each) => each.region === home && each !== dead) ?? dead;
  const isMoved = () => inUse(stage) === spare;
  let diedAt: number | undefined;

  caches.kill(dead);
  const end = interruptRestore(stage, how, () => {
    diedAt = stage.now();
  });
  await gdf('gdf restore');
  end();
  if (diedAt === undefined) throw new Error(`it did not happen that ${wordsOf(how)}`);
  const since = diedAt;
  await until(`a page or a move (${wordsOf(how)})`, () => isMoved() || !!offeredSince(stage, since), patience);
  if (!isMoved()) await gdf(offeredSince(stage, since) ?? '');
  await until(`clients use ${spare.id} (${wordsOf(how)})`, isMoved, patience);
  if (!see.serves(spare) || !see.holds(spare, sample)) throw new Error(`${spare.id} lacks the data (${wordsOf(how)})`);

  await stage.people.deleteCluster(dead);
  const isCalm = () => !elasticache.status(dead) && see.executions().every(({ status }) => status !== 'RUNNING');
  await until('the deletion', isCalm, patience);
};

export const interruptedRestores: readonly Scenario[] = sequels.map((sequel) => ({
  name: `each-step-of-a-restore-${sequel === 'keeps dying' ? '' : 'dies-and-'}${sequel.replace(' ', '-')}`,
  about: `A cache with a spare fails repeatedly. Each time, a different restore step crashes before or after its effect, and ${sequel}. Operators follow the pages, and clients get the data in their own Region.`,
  shape: 'spares',
  play: async (stage) => {
    const short = 20 * second;
    const delays = { createCluster: short, deleteCluster: short, snapshot: short, exportSnapshot: short };
    Object.assign(stage.elasticache.delays, delays);
    stage.caches.store(home, 300, { prefix: 'item' });
    const { run, close } = openGdf(stage);
    try {
      await run('gdf backup');
      for (const how of interruptions.filter((each) => each.sequel === sequel)) await surviveOne(stage, run, how);
    } finally {
      await close();
    }
  },
}));
