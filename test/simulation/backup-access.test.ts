import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { away, home, inUse, told } from './with-gdf.ts';

const cases = (['forwarded', 'direct'] as const).flatMap((callerCheck) => [
  { callerCheck, setting: { shape: 'cache' } as const },
  { callerCheck, setting: { shape: 'serverless', compact: true } as const },
]);

test.each(cases)(
  "$setting.shape: a backup is exported, replicated and restored if ElastiCache's check of its caller is $callerCheck",
  ({ callerCheck, setting }) =>
    told(setting, async (stage, gdf) => {
      stage.elasticache.behaviour.callerCheck = callerCheck;
      await stage.caches.write(home, 'kept');
      expect(await gdf('gdf backup catalog')).toMatchObject({ status: 0 });
      await stage.advance(5 * minuteMs);
      await stage.people.deleteCluster(home);
      await stage.advance(6 * minuteMs);
      expect(await gdf(`gdf restore catalog --region ${away}`)).toMatchObject({ status: 0 });
      expect(inUse(stage)).toBe(away);
    }),
);
