import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Incident } from '../explore/pager.ts';
import { untilPublished } from '../scenarios/moves.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import { moveToIdleStandby, plannedMove, scaleService } from '../stage/silent-causes.ts';
import type { Stage } from '../stage/stage.ts';
import { back, out, shortenDelays } from './moving-application.ts';
import { away, home, saying, told } from './with-gdf.ts';

const setting = { ...initDefaults, profile: 'economy', ecsServices: true } as const;
const key = (cache: string) => `failover/${cache}/${away}/DIFFERENCE/NoTasksAfterMove`;
const summarise = (incidents: readonly Incident[]) => incidents.map((it) => [it.key, Number.isFinite(it.resolvedAt)]);

const switchOver = async (stage: Stage): Promise<void> => {
  await stage.advance(3 * minuteMs);
  await stage.people.start(away, { mode: 'switchover' });
  await untilPublished(stage, away);
  await stage.advance(14 * minuteMs);
};

test('a switchover to a standby without tasks opens one incident, which is resolved once they run', () =>
  told(setting, async (stage) => {
    const incidents = await collectIncidents(stage, moveToIdleStandby);
    expect(summarise(incidents)).toEqual([[key('sessions'), true]]);
    expect(incidents[0]?.text).toContain(`--region ${away} --cluster production --service web --desired-count 1`);
  }));

test.each<[string, (stage: Stage) => Promise<unknown>]>([
  ['a switchover', ({ people }) => people.start(away, { mode: 'switchover' })],
  ['a promotion in the ElastiCache console', ({ people }) => people.promote(away)],
])('%s to a standby that is scaled to zero opens an incident within four minutes', (_, move) =>
  told(setting, async (stage) => {
    scaleService(stage, away, 0);
    await stage.advance(3 * minuteMs);
    const incidents = await collectIncidents(stage, async () => {
      await move(stage);
      await untilPublished(stage, away, 10 * minuteMs);
      await stage.advance(4 * minuteMs);
    });
    expect(summarise(incidents)).toEqual([[key('sessions'), false]]);
  }),
);

test('after gdf move, one incident covers all caches, and gdf status fails until they move back', () =>
  told({ ...setting, shape: 'application' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    scaleService(stage, away, 0);
    const incidents = await collectIncidents(stage, async () => {
      await gdf(out);
      await stage.advance(2 * minuteMs);
      for (const name of ['', ' legacy'])
        expect(await gdf(`gdf status${name}`)).toMatchObject(
          saying(1, /production\/web uses .* scaled to zero in us-west-2/),
        );
      expect((await gdf('gdf status')).text).toMatch(/legacy +accepted .* no tasks +fix/);
      await gdf(back);
      await stage.advance(5 * minuteMs);
    });
    expect(summarise(incidents)).toEqual([[key('sessions'), true]]);
    expect((await gdf('gdf status')).status).toBe(0);
  }));

test.each([
  ['default', 'gdf approve --all', 'sessions'],
  ['two', undefined, 'sessions'],
  ['spares', 'gdf restore --all', 'catalog'],
] as const)('in the shape %s, a standby without tasks pages after the other Region is lost', (shape, command, cache) =>
  told({ ...setting, shape, ...(!command && { policy: { automation: 'auto' } }) }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    scaleService(stage, away, 0);
    stage.network.blackout(home);
    await stage.advance(5 * minuteMs);
    if (command) await gdf(command);
    const incidents = await collectIncidents(stage, () => stage.advance(13 * minuteMs));
    expect(summarise(incidents)).toContainEqual([key(cache), false]);
  }),
);

test.each([
  ['the team scales the standby up', 'default', [], plannedMove],
  ['the service reaches its cache through peering', 'two', [away], switchOver],
  ['the service is scaled to zero everywhere', 'default', [home, away], switchOver],
] as const)('a move does not open an incident if %s', (_, shape, idleRegions, play) =>
  told({ ...setting, shape }, async (stage, gdf) => {
    for (const region of idleRegions) scaleService(stage, region, 0);
    expect(await collectIncidents(stage, play)).toEqual([]);
    expect((await gdf('gdf status')).status).toBe(0);
  }),
);

test('a game day with a standby that has no tasks does not open an incident', () =>
  told({ ...setting, profile: 'fast', gameDays: true }, async (stage, gdf) => {
    scaleService(stage, away, 0);
    await stage.advance(3 * minuteMs);
    const incidents = await collectIncidents(stage, async () => {
      expect(await gdf('gdf game-day --soak 15')).toMatchObject(saying(0, /passed/));
      await stage.advance(5 * minuteMs);
    });
    expect(incidents.filter((incident) => incident.key === key('sessions'))).toEqual([]);
  }));
