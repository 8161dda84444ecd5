import { getTargetHost } from '../../functions/state/published-parameter.ts';
import type { ClusterRef } from '../../sandbox/aws/services/elasticache.ts';
import { type Interruption, interruptions, interruptRestore, wordsOf } from '../stage/actors/interruptions.ts';
import type { Stage } from '../stage/stage.ts';
import { type Act, fault, person, typed } from './act.ts';
import { goodBackup } from './contents.ts';
import { cleanupsIn, deletableIn, deletionsIn } from './readings/words.ts';
import { MINUTE_MS } from './story.ts';

/** Operator actions on a Region's two clusters, and faults that affect a restore. */

/** Returns the Region's other cluster, as opposed to the one that `@` stands for. */
const getOtherCluster = ({ caches }: Stage, region: string): ClusterRef | undefined =>
  caches.clusters.find((each) => each.region === region && each !== caches.clusterIn(region));

const moveBeside =
  (options: string): Act['begin'] =>
  (stage, region, { carryOut }) => {
    const cluster = getOtherCluster(stage, region);
    // Only gdf's own comparison prevents a move to a dead cluster, and `--accept` overrides it.
    if (cluster && (options === '--existing' || stage.see.serves(cluster)))
      carryOut(`gdf restore ${stage.datastore} ${options} --cluster-id ${cluster.id} --region ${region}`);
  };

/**
 * The operator trusts gdf, or otherwise a page from the last ten minutes. Too impatient to let `gdf cleanup` wait, they
 * delete in the console what its dry run would delete or offers to delete.
 */
const deleteAsAdvised: Act['begin'] = async ({ datastore, people, now }, _, { gdf, pages }) => {
  const ready = await gdf(`gdf ready ${datastore}`);
  const read = [...pages.filter(({ at }) => at > now() - 10 * MINUTE_MS).slice(-1), ready];
  const [cleanup] = cleanupsIn(ready);
  const offered = cleanup ? deletableIn(await gdf(`${cleanup.replace(' --dry-run', '')} --dry-run --json`)) : [];
  const { region, id } = [...read.flatMap(deletionsIn), ...offered].at(-1) ?? {};
  if (region && id) await people.deleteCluster({ region, id });
};

export const spareActs: readonly Act[] = [
  person(3, 'restore-to-spare', 'people restore a good backup beside the active cluster', (stage, region, means) =>
    typed('restore', `--backup ${goodBackup(stage)}`)(stage, region, means),
  ),
  person(4, 'move-to-spare', 'people move the clients to the other cluster of @', moveBeside('--existing')),
  person(
    2,
    'move-to-spare-accept',
    'people move the clients to the other cluster of @, whatever it holds',
    moveBeside('--existing --accept'),
  ),
  person(4, 'delete-as-advised', 'people delete the cluster that gdf or a page calls left over', deleteAsAdvised),
];

/** A forged parameter specifies a Region but none of its clusters, so the operator keeps both. */
export const deleteUnnamed: Act['begin'] = async ({ people, see, regions, caches, elasticache }, region) => {
  const named = regions
    .flatMap((each) => see.published(each) ?? [])
    .filter(({ primaryRegion }) => primaryRegion === region)
    .map((parameter) => see.clusterAt(getTargetHost(parameter)));
  if (named.includes(undefined)) return;
  for (const cluster of caches.clusters)
    if (cluster.region === region && !named.includes(cluster) && elasticache.status(cluster))
      await people.deleteCluster(cluster);
};

const sequelIds = { 'is retried': 'once', 'keeps dying': 'always', 'is stopped': 'stopped' };

const getInterruptionId = ({ step, moment, sequel }: Interruption): string =>
  `restore-crashes/${step}/${moment === 'before its effect' ? 'before' : 'after'}/${sequelIds[sequel]}`;

/** Each waits for the next restore in any Region. */
export const interruptionActs: readonly Act[] = interruptions.map((how) =>
  fault(1, getInterruptionId(how), `in the next restore, ${wordsOf(how)}`, (stage, _, { hinder }) =>
    interruptRestore(stage, how, (arn) => {
      // A single crash does not excuse a failure.
      if (how.sequel === 'is retried') return;
      const over = hinder(wordsOf(how));
      const look = (): void => {
        const isRunning = stage.see.executions().some((run) => run.arn === arn && run.status === 'RUNNING');
        if (isRunning) stage.after(1000, look);
        else over();
      };
      look();
    }),
  ),
);
