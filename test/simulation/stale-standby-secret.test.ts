import { randomUUID } from 'node:crypto';
import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Incident } from '../explore/pager.ts';
import { collectIncidents, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, saying, told } from './with-gdf.ts';

const setting = { ...initDefaults, profile: 'economy', shape: 'secret' } as const;

const storePassword = ({ people, caches }: Stage, region: string): void =>
  people.putSecret(region, JSON.stringify({ password: caches.password }));

/** Rotates the password, and stores it only in the given Regions. */
const rotate = (stage: Stage, updated: readonly string[] = [home]): Promise<void> => {
  // Stories reuse execution environments, whose cached secret must not match another story's password.
  stage.caches.rotate(randomUUID());
  for (const region of updated) storePassword(stage, region);
  return stage.advance(7 * minuteMs);
};

const summarise = (incidents: readonly Incident[]): string[] =>
  incidents.map(
    ({ region, subject, resolvedAt }) =>
      `${region} ${/HELD|StandbyDown/.exec(subject)?.[0]} ${Number.isFinite(resolvedAt) ? 'resolved' : 'open'}`,
  );

const findPage = (stage: Stage, subject: RegExp): string =>
  String(
    stage.see.pages().find(({ region, detail }) => region === away && subject.test(String(detail?.subject)))?.detail
      ?.message,
  );

test.each(['economy', 'fast'] as const)(
  'with %s, a stale secret in the standby is StandbyDown and no outage, until the secret is corrected',
  (profile) =>
    told({ ...setting, profile }, async (stage, gdf) => {
      const incidents = await collectIncidents(stage, async () => {
        await rotate(stage);
        expect((await gdf('gdf status')).text).not.toContain('outage');
        expect(await gdf('gdf ready')).toMatchObject(saying(1, /StandbyDown/));
        storePassword(stage, away);
        await stage.advance(5 * minuteMs);
      });
      expect(summarise(incidents)).toEqual([`${away} StandbyDown resolved`]);
      expect(findPage(stage, /StandbyDown/)).toMatch(
        /^(The cache accepts writes|Clients can write): us-east-1 reports.*Check the secret in us-west-2/s,
      );
    }),
);

test.each<[string, (stage: Stage) => unknown]>([
  ['its cache fails', ({ caches }) => caches.nemesis.kill({ ...caches.clusterIn(home), nodes: 'all' })],
  ['its Region is lost', ({ network }) => network.blackout(home)],
  [
    'its Reconcile does not respond',
    ({ faults }) => faults.add({ service: 'lambda', region: home }, { kind: '500-before' }),
  ],
  ['its checks stop', ({ functions }) => functions.setSchedule(home, 'Probe', false)],
])('the standby with a stale secret pages an outage of the primary if %s', (fault, harm) =>
  told(setting, async (stage) => {
    await rotate(stage);
    harm(stage);
    // The last write counts for another three minutes if nothing contradicts it.
    const later = await collectIncidents(stage, () => stage.advance((fault === 'its checks stop' ? 8 : 5) * minuteMs));
    expect(summarise(later)).toContain(`${away} HELD open`);
    expect(stage.see.published(away)?.primaryRegion).toBe(home);
  }),
);

const denySecret = ({ faults }: Stage) => faults.add({ service: 'secretsmanager', region: away }, { kind: 'deny' });

test.each<[string, RegExp, (stage: Stage) => () => void]>([
  ['may not read its secret', /secretsmanager:GetSecretValue/, denySecret],
  [
    'has a secret without a password',
    /secret:\S+: expected/,
    (stage) => {
      stage.people.putSecret(away, '{}');
      return () => storePassword(stage, away);
    },
  ],
])('a standby that %s pages StandbyDown with the cause, and no outage', (_, cause, harm) =>
  told(setting, async (stage, gdf) => {
    const incidents = await collectIncidents(stage, async () => {
      const repair = harm(stage);
      await stage.advance(12 * minuteMs);
      expect((await gdf('gdf status')).text).not.toContain('outage');
      repair();
      await stage.advance(5 * minuteMs);
    });
    expect(summarise(incidents)).toEqual([`${away} StandbyDown resolved`]);
    expect(findPage(stage, /StandbyDown/)).toMatch(cause);
  }),
);

test.each<[string, (stage: Stage) => unknown]>([
  ['its cache fails', ({ caches }) => caches.kill(home)],
  ['its Region is lost', ({ network }) => network.blackout(home)],
])('a standby that cannot read its secret pages an outage of the primary if %s', (_, harm) =>
  told(setting, async (stage) => {
    denySecret(stage);
    await stage.advance(12 * minuteMs);
    harm(stage);
    expect(summarise(await collectIncidents(stage, () => stage.advance(6 * minuteMs)))).toContain(`${away} HELD open`);
  }),
);

test("if only the primary Region's secret is corrected, the end of the outage says that StandbyDown remains", () =>
  told(setting, async (stage) => {
    await rotate(stage, []);
    storePassword(stage, home);
    await stage.advance(8 * minuteMs);
    expect(findPage(stage, /^OK.*outage/)).toContain('Still open: StandbyDown');
  }));
