import { minute } from '../scenarios/moves.ts';
import type { Gdf } from './actors/gdf.ts';
import { original } from './forgotten-writer.ts';
import type { Stage } from './stage.ts';

/* A cutover that leaves writes on the original cluster of `catalog`. */

/** Writes one key after the last backup, restores that backup during a Regional outage, and ends the outage. */
export const strandOneWrite = async (stage: Stage, gdf: Gdf['run'], flags = ''): Promise<void> => {
  stage.elasticache.delays.createCluster = minute;
  stage.caches.store(original.region, 200);
  await gdf('gdf backup catalog');
  await stage.advance(2 * minute);
  await stage.caches.write(original, 'stranded');
  stage.network.blackout(original.region);
  await stage.advance(5 * minute);
  const { status, text } = await gdf(`gdf restore catalog --region us-west-2 ${flags}`.trim());
  if (status !== 0) throw new Error(text);
  await stage.advance(2 * minute);
  stage.network.heal(original.region);
};

interface ListedBackup {
  readonly backup: string;
  readonly dataFrom: string;
  readonly completeIn: readonly string[];
  readonly doubt?: string;
  readonly oldCluster?: string;
}

/** Returns what `gdf backups` lists, newest first. */
export const listBackups = async (gdf: Gdf['run']) => {
  const [{ backups, restoreTakes }] = JSON.parse((await gdf('gdf backups catalog --json')).result);
  const { old = [], regular = [] } = Object.groupBy<string, ListedBackup>(backups, ({ oldCluster }) =>
    oldCluster === undefined ? 'regular' : 'old',
  );
  return { old, regular, defaults: Object.values(restoreTakes) };
};
