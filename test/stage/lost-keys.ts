import { minute } from '../scenarios/moves.ts';
import type { Gdf } from './actors/gdf.ts';
import type { Stage } from './stage.ts';

/* Ways in which a backed-up cache loses its keys, for the tests and the benchmark that count incidents. */

/** Terraform deletes the cluster, and creates an empty one with the same ID. */
export const replaceCluster = async ({ people, primary, advance }: Stage): Promise<void> => {
  await people.deleteCluster(primary);
  await advance(5.5 * minute);
  await people.createEmptyCluster(primary);
  await advance(12 * minute);
};

/** The cache's nodes fail, and are back without data five minutes later. */
export const replaceNodes = async ({ caches, primary, advance }: Stage): Promise<void> => {
  caches.kill(primary);
  await advance(5 * minute);
  caches.restart(primary);
  await advance(4 * minute);
};

export const flush = async ({ caches, primary, advance }: Stage): Promise<void> => {
  caches.flush(primary);
  await advance(4 * minute);
};

export const acceptLoss = async ({ datastore, advance }: Stage, gdf: Gdf['run']): Promise<void> => {
  await gdf(`gdf backup ${datastore} --accept`);
  await advance(6 * minute);
};
