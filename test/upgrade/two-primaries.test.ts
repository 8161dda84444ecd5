import { expect } from '@jest/globals';
import { minute, untilPaged } from '../scenarios/moves.ts';
import { away, told } from '../simulation/with-gdf.ts';
import { initDefaults } from '../stage/nights.ts';
import { collectTwoPrimaries, failOverInPartition } from '../stage/two-primaries.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedFunctions, releasedHandlers } from './released.ts';

const setting = { ...initDefaults, profile: 'economy' } as const;

withRelease(
  `two primaries are paged beside a witness and an old primary on ${newestRelease}, which can read the alert${skipped}`,
  async () => {
    const code = await releasedHandlers(newestRelease);
    const load = (path: string) => import(new URL(path, releasedFunctions(newestRelease)).href);
    const [{ ReconcileMemory }, { listFailoverBlockers }, { describeFinding }] = await Promise.all(
      ['contract/journal.ts', 'problems/active-alerts.ts', 'problems/problem.ts'].map(load),
    );
    await told(
      setting,
      async (stage) => {
        const { incidents } = await collectTwoPrimaries(stage, async () => {
          await failOverInPartition(stage);
          await untilPaged(stage, 'TwoPrimaries', 5 * minute);
          const blockers = listFailoverBlockers(ReconcileMemory.parse(stage.see.reconcile(away)));
          expect(JSON.stringify(blockers.map(describeFinding))).toMatch(/TwoPrimaries.*has replaced us-east-1/);
        });
        expect(incidents.map(({ resolvedAt }) => resolvedAt < Infinity)).toEqual([true]);
      },
      (region) => (region === away ? undefined : code),
    );
  },
);

withRelease(`two primaries keep their one incident through an upgrade and a downgrade${skipped}`, async () => {
  const code = await releasedHandlers(newestRelease);
  let isUpgraded = false;
  await told(
    setting,
    async (stage) => {
      const deploy = (upgrade: boolean): void => {
        isUpgraded = upgrade;
        stage.functions.redeploy(away);
      };
      const { incidents } = await collectTwoPrimaries(stage, async () => {
        await failOverInPartition(stage);
        await untilPaged(stage, 'TwoPrimaries', 5 * minute);
        deploy(true);
        await stage.advance(2 * minute);
        deploy(false);
      });
      expect(incidents.map(({ resolvedAt }) => resolvedAt < Infinity)).toEqual([true]);
    },
    (region) => (region === away && isUpgraded ? undefined : code),
  );
});
