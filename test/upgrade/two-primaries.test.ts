import { expect } from '@jest/globals';
import { minute, untilPaged } from '../scenarios/moves.ts';
import { away, told } from '../simulation/with-gdf.ts';
import { initDefaults } from '../stage/nights.ts';
import { collectTwoPrimaries, failOverInPartition } from '../stage/two-primaries.ts';
import { skipped, withRelease } from './played.ts';
import { releasedFunctions, releasedHandlers } from './released.ts';

/* 0.8.0 is the last release without `TwoPrimaries`. */

const setting = { ...initDefaults, profile: 'economy' } as const;

withRelease(
  `two primaries are paged beside a witness and an old primary on 0.8.0, which can read the alert${skipped}`,
  async () => {
    const code = await releasedHandlers('0.8.0');
    const load = (path: string) => import(new URL(path, releasedFunctions('0.8.0')).href);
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

withRelease(
  `an upgrade finds the two primaries that 0.8.0 has left, and a downgrade leaves no incident open${skipped}`,
  async () => {
    const code = await releasedHandlers('0.8.0');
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
          await stage.advance(2 * minute);
          deploy(true);
          await untilPaged(stage, 'TwoPrimaries', 5 * minute);
          await stage.advance(minute);
          deploy(false);
        });
        expect(incidents.map(({ resolvedAt }) => resolvedAt < Infinity)).toEqual([true]);
      },
      (region) => (region === away && isUpgraded ? undefined : code),
    );
  },
);
