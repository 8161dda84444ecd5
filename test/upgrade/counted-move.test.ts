import { expect } from '@jest/globals';
import { shortenDelays } from '../simulation/moving-application.ts';
import { away, home, saying, told } from '../simulation/with-gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedHandlers } from './released.ts';

withRelease.each([
  ['the source Region', home, `gdf move --region ${away} --writers-stopped`],
  ['the target Region', away, `gdf move --region ${away} --writers-stopped`],
  ['a Region whose health checks write to the source', away, `gdf restore catalog --fresh --region ${home}`],
])(
  `if %s runs ${newestRelease}, a move says that it cannot be proven, and finishes${skipped}`,
  async (_, old, line) => {
    const code = await releasedHandlers(newestRelease);
    await told(
      'sharded-spares',
      async (stage, gdf) => {
        shortenDelays(stage);
        await backUpAll(stage, gdf);
        expect(await gdf(line)).toMatchObject(saying(0, new RegExp(`cannot prove .*${old} has not been upgraded`)));
      },
      (region) => (region === old ? code : undefined),
    );
  },
);
