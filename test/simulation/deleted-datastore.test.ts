import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import { initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, told } from './with-gdf.ts';

const setting = { ...initDefaults, profile: 'economy' } as const;

const deleteDatastore = async ({ people, advance }: Stage): Promise<void> => {
  await advance(3 * minuteMs);
  await people.disassociate(away);
  await advance(6 * minuteMs);
  await people.deleteGlobalDatastore(home);
  await advance(8 * minuteMs);
};

test.each([
  ['remain', 'NotAMember', []],
  ['are deleted too', 'HELD', [away, home]],
])(
  'if the clusters of a deleted Global Datastore %s, %s backs off and says how to remove it',
  (_, topic, deleted) =>
    told(setting, async (stage, gdf) => {
      await deleteDatastore(stage);
      for (const region of deleted) await stage.people.deleteCluster(region);
      await stage.advance(4.3 * hourMs);
      const removal = 'remove it from failover.config.ts';
      for (const region of [home, away]) {
        const pages = stage.see.pages(region).filter(({ detail }) => String(detail?.subject).includes(topic));
        // The fifth page follows the fourth by an hour and a half.
        expect(pages).toHaveLength(4);
        expect(pages.at(-1)?.detail?.message).toContain(removal);
      }
      expect((await gdf('gdf status')).text).toContain(deleted.length > 0 ? removal : 'gdf explain NotAMember');
    }),
  2 * minuteMs,
);
