import { minute } from '../scenarios/moves.ts';
import type { Gdf } from './actors/gdf.ts';
import type { Stage } from './stage.ts';

/*
 * Runs that fail and later succeed, for the tests and the benchmark that count incidents. Each needs a cache under
 * `backups` that has a backup, and acts on the stage's cache.
 */

/** ElastiCache denies the snapshot for one backup in the cache's home Region. */
export const failBackup = async ({ faults, primary, datastore, advance }: Stage, gdf: Gdf['run']): Promise<void> => {
  const end = faults.add({ service: 'elasticache', operation: 'CreateSnapshot', region: primary }, { kind: 'deny' });
  await gdf(`gdf backup ${datastore}`);
  end();
  await advance(6 * minute);
};

export const failedThenGoodBackup = async (stage: Stage, gdf: Gdf['run']): Promise<void> => {
  await failBackup(stage, gdf);
  await gdf(`gdf backup ${stage.datastore}`);
};

/** ElastiCache denies the creation of the cluster for one `gdf restore`. */
export const failCreation = async (stage: Stage, gdf: Gdf['run'], options: string): Promise<void> => {
  const end = stage.faults.add({ service: 'elasticache', operation: 'CreateReplicationGroup' }, { kind: 'deny' });
  await gdf(`gdf restore ${stage.datastore} ${options}`);
  end();
  await stage.advance(6 * minute);
};

export const failedThenGoodMove = async (stage: Stage, gdf: Gdf['run']): Promise<void> => {
  const options = `--fresh --region ${stage.regions.find((region) => region !== stage.primary)}`;
  await failCreation(stage, gdf, options);
  await gdf(`gdf restore ${stage.datastore} ${options}`);
};

export const failedThenPassedTest = async (stage: Stage, gdf: Gdf['run']): Promise<void> => {
  await failCreation(stage, gdf, '--test');
  await gdf(`gdf restore ${stage.datastore} --test`);
};
