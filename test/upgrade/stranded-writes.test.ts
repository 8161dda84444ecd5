import { expect } from '@jest/globals';
import { parseIntervalMs } from '../../functions/contract/backups.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { away, home, told } from '../simulation/with-gdf.ts';
import { collectIncidents } from '../stage/nights.ts';
import { listBackups, strandOneWrite } from '../stage/stranded-writes.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedHandlers } from './released.ts';

withRelease(
  `${newestRelease} neither restores, counts nor deletes the backup of an old cluster${skipped}`,
  async () => {
    const code = await releasedHandlers(newestRelease);
    const released = new Set([away]);
    const story: Parameters<typeof told>[1] = async (stage, gdf) => {
      await strandOneWrite(stage, gdf);
      await stage.advance(15 * minuteMs);
      const before = await listBackups(gdf);
      expect(before.old).toMatchObject([{ completeIn: [home, away] }]);
      expect(String(before.old[0]?.dataFrom) > String(before.regular[0]?.dataFrom)).toBe(true);

      released.add(home);
      stage.functions.redeploy(home);
      for (const region of [home, away]) {
        const { result } = await gdf(`gdf restore catalog --region ${region} --dry-run --json`);
        expect(JSON.parse(result)).toMatchObject({ backup: before.regular[0]?.backup });
        expect(result).not.toContain('catalog-old');
      }

      const { every = '', keep = 0 } = { ...stage.config.backups?.catalog };
      const incidents = await collectIncidents(stage, () => stage.advance((keep + 1) * parseIntervalMs(every)));
      expect(incidents).toEqual([]);
      const after = await listBackups(gdf);
      expect(after.old).toEqual(before.old);
      expect(after.regular.map(({ backup }) => backup)).not.toContain(before.regular.at(-1)?.backup);
      const good = after.regular.filter(({ doubt, completeIn }) => doubt === undefined && completeIn.length === 2);
      expect(good.length).toBeGreaterThanOrEqual(keep);
    };
    await told({ shape: 'spares', profile: 'economy', channels: true }, story, (region) =>
      released.has(region) ? code : undefined,
    );
  },
);
