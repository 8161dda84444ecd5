import { expect, test } from '@jest/globals';
import { hour, losePrimary, minute, quietly, untilPaged, untilPublishedWithApproval } from '../scenarios/moves.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { initDefaults } from '../stage/nights.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { collectTwoPrimaries, failOverInPartition, isolatePrimary } from '../stage/two-primaries.ts';
import { away, home, saying, told } from './with-gdf.ts';

type Setting = Partial<Scenario>;
type Play = (stage: Stage, gdf: Gdf['run']) => Promise<unknown>;

const defaults = { ...initDefaults, profile: 'economy', dns: 'none' } as const;

const failOverLostRegion = async (stage: Stage): Promise<void> => {
  losePrimary(stage);
  await untilPublishedWithApproval(stage);
};

const returnIsolated = (stage: Stage): void => {
  stage.network.heal(home);
  isolatePrimary(stage);
};

const promoteInConsole = async (stage: Stage): Promise<void> => {
  isolatePrimary(stage);
  await stage.people.promote(away);
  await stage.advance(2 * minute);
};

test.each<[when: string, Setting, Play]>([
  ['after a failover in a partition', {}, failOverInPartition],
  ['after a promotion in the console', {}, promoteInConsole],
  ['with three members', { shape: 'three' }, promoteInConsole],
  [
    'although the old nodes are dead, which the witness cannot see',
    {},
    async (stage) => {
      stage.caches.kill(home);
      await failOverInPartition(stage);
      stage.after(7 * minute, () => stage.caches.restart(home));
    },
  ],
  [
    'if a lost Region returns isolated, hours and another outage later',
    {},
    async (stage) => {
      await failOverLostRegion(stage);
      await quietly(stage, 3 * hour);
      stage.caches.pause(away);
      await stage.advance(7 * minute);
      stage.caches.resume(away);
      await stage.advance(3 * minute);
      returnIsolated(stage);
    },
  ],
])('two primaries open one incident, which ends with the partition, %s', (_, setting, begin) =>
  told({ ...defaults, ...setting }, async (stage, gdf) => {
    let from = 0;
    const { incidents, healedAt } = await collectTwoPrimaries(stage, async () => {
      await begin(stage, gdf);
      from = stage.now();
      await stage.advance(6 * minute);
    });
    expect(incidents).toMatchObject([{ region: away, key: expect.stringContaining(`TwoPrimaries (${home})`) }]);
    expect(incidents.filter(({ at }) => at > from && at < from + 5 * minute)).toHaveLength(1);
    expect(incidents.filter(({ resolvedAt }) => resolvedAt > healedAt && resolvedAt < Infinity)).toHaveLength(1);
  }),
);

const partitionLater = async (stage: Stage): Promise<void> => {
  await stage.advance(3 * minute);
  isolatePrimary(stage);
};

test.each<[when: string, Setting, Play]>([
  ['for a lost Region, or for its return', {}, failOverLostRegion],
  ['for a partition without a promotion', {}, partitionLater],
  ['without a witness', { shape: 'no-witness' }, promoteInConsole],
  [
    'for a partition after the lost Region has been demoted',
    {},
    async (stage) => {
      await failOverLostRegion(stage);
      stage.network.heal(home);
      await partitionLater(stage);
    },
  ],
  [
    'for a partition right after a switchover',
    {},
    async (stage) => {
      await stage.people.start(away, { mode: 'switchover' });
      await untilPaged(stage, 'SWITCHED OVER');
      isolatePrimary(stage);
    },
  ],
  [
    'for a partition right after a game day',
    { shape: 'game-days' },
    async (stage) => {
      await stage.people.start(away, { soak: 0 }, { workflow: 'game-day' });
      await untilPaged(stage, `GAME DAY: sessions in ${away}: passed`);
      isolatePrimary(stage);
    },
  ],
])('no such incident opens %s', (_, setting, begin) =>
  told({ ...defaults, ...setting }, async (stage, gdf) => {
    const play = () => begin(stage, gdf).then(() => stage.advance(6 * minute));
    expect((await collectTwoPrimaries(stage, play)).incidents).toEqual([]);
  }),
);

test('the incident stays open when the old Region is lost, and gdf and every all-clear report it', () =>
  told(defaults, async (stage, gdf) => {
    const { incidents, healedAt } = await collectTwoPrimaries(stage, async () => {
      await failOverInPartition(stage);
      await untilPaged(stage, 'TwoPrimaries', 5 * minute);
      const from = stage.see.pages().length;
      stage.network.blackout(home);
      stage.caches.pause(away);
      await stage.advance(7 * minute);
      stage.caches.resume(away);
      await stage.advance(6 * minute);
      expect(await gdf('gdf status sessions')).toMatchObject(saying(1, /TwoPrimaries \(us-east-1\) in us-west-2: /));
      const pages = stage.see.pages().slice(from);
      const allClears = pages.filter(({ detail }) => String(detail?.subject).startsWith('OK'));
      expect(allClears).toMatchObject([{ detail: { message: expect.stringContaining('Still open: TwoPrimaries') } }]);
    });
    expect(incidents.map(({ resolvedAt }) => resolvedAt > healedAt)).toEqual([true]);
    expect(await gdf('gdf status sessions')).toMatchObject({ status: 0 });
  }));
