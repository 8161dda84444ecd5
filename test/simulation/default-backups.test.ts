import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { collectIncidents, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, saying, told } from './with-gdf.ts';

/** A datastore whose configuration does not mention backups. */
const setting = { ...initDefaults, profile: 'economy' } as const;

const backUp = async (stage: Stage, gdf: Gdf['run']): Promise<void> => {
  stage.caches.store(home, 200);
  await stage.advance(2 * minuteMs);
  expect(await gdf('gdf backup sessions')).toMatchObject({ status: 0 });
  await stage.advance(5 * minuteMs);
};

const listSnapshotRegions = ({ history }: Stage, since: number) =>
  history.entries.flatMap(({ name, region, at }) =>
    name === 'elasticache:CreateSnapshot' && at > since ? region : [],
  );

test('a flush opens one incident, and gdf offers the last good backup until the loss is accepted', () =>
  told(setting, async (stage, gdf) => {
    await backUp(stage, gdf);
    const incidents = await collectIncidents(stage, async () => {
      stage.caches.nemesis.flush(stage.caches.clusterIn(home));
      await stage.advance(4 * minuteMs);
      expect(await gdf('gdf backup sessions')).toMatchObject(saying(1, /suspect/));
      expect(await gdf('gdf status')).toMatchObject(
        saying(0, /Keys were lost.*gdf load sessions --backup sessions-backup-/s),
      );
      expect(JSON.parse((await gdf('gdf status --json')).result)).toMatchObject([{ openLoss: { isFlush: true } }]);
      expect((await gdf('gdf ready')).text).toMatch(/Keys were lost/);
      expect(await gdf('gdf backup sessions --accept')).toMatchObject({ status: 0 });
      await stage.advance(6 * minuteMs);
    });
    expect(incidents).toMatchObject([
      { text: expect.stringMatching(/gdf load sessions\n.*datastores\.sessions\.backup\.flushedOnPurpose/s) },
    ]);
    expect(incidents[0]?.resolvedAt).toBeLessThan(Infinity);
    expect((await gdf('gdf status')).text).not.toMatch(/Keys were lost/);
  }));

test.each(['default', 'three'] as const)('%s: a new primary is backed up once, after 15 minutes', (shape) =>
  told({ ...setting, shape }, async (stage, gdf) => {
    await backUp(stage, gdf);
    const since = stage.now();
    const incidents = await collectIncidents(stage, async () => {
      expect(await gdf(`gdf switchover sessions --region ${away}`)).toMatchObject({ status: 0 });
      await stage.advance(12 * minuteMs);
      expect(listSnapshotRegions(stage, since)).toEqual([]);
      await stage.advance(30 * minuteMs);
    });
    expect([incidents, listSnapshotRegions(stage, since)]).toEqual([[], [away]]);
    expect(await gdf('gdf ready')).toMatchObject({ status: 0 });
  }),
);

test('a new primary is not backed up during an outage, but after it', () =>
  told(setting, async (stage, gdf) => {
    await backUp(stage, gdf);
    const since = stage.now();
    expect(await gdf(`gdf switchover sessions --region ${away}`)).toMatchObject({ status: 0 });
    await stage.advance(8 * minuteMs);
    const { nemesis, clusterIn } = stage.caches;
    nemesis.refuse(clusterIn(away), 'READONLY this node takes no writes');
    await stage.advance(17 * minuteMs);
    expect(listSnapshotRegions(stage, since)).toEqual([]);
    nemesis.refuse(clusterIn(away), undefined);
    await stage.advance(20 * minuteMs);
    expect(listSnapshotRegions(stage, since)).toEqual([away]);
  }));

test('deleted backups open one incident, and gdf ready fails until there is a new one', () =>
  told(setting, async (stage, gdf) => {
    await backUp(stage, gdf);
    await stage.advance(hourMs);
    const incidents = await collectIncidents(stage, async () => {
      await Promise.all([home, away].map(stage.people.deleteBackups));
      expect(await gdf('gdf ready')).toMatchObject(saying(1, /No good backup was found.*gdf backup sessions/s));
      await stage.advance(70 * minuteMs);
    });
    expect(incidents).toMatchObject([{ text: expect.stringMatching(/BackupDamaged/) }]);
    expect((await gdf('gdf status')).text).toMatch(/BackupDamaged.*gdf ready sessions-backup/);
    expect(await gdf('gdf ready sessions-backup')).toMatchObject(saying(1, /deleted early/));
    expect(await gdf('gdf backup sessions')).toMatchObject({ status: 0 });
    expect(await gdf('gdf ready')).toMatchObject({ status: 0 });
  }));

test('an empty primary that refuses every command is paged by its secondary, once', () =>
  told(setting, async (stage, gdf) => {
    await backUp(stage, gdf);
    const { nemesis, clusterIn } = stage.caches;
    const incidents = await collectIncidents(stage, async () => {
      nemesis.kill(clusterIn(home));
      await stage.advance(5000);
      nemesis.restart(clusterIn(home));
      nemesis.refuse(clusterIn(home), 'READONLY this node takes no writes');
      await stage.advance(15 * minuteMs);
    });
    expect(incidents.filter(({ text }) => /DATA LOST/.test(text))).toMatchObject([
      { text: expect.stringMatching(/gdf backup sessions --region us-east-1 --accept/) },
    ]);
  }));

test('gdf refuses to restore default backups, and names gdf load', () =>
  told(setting, async (_, gdf) => {
    for (const line of ['restore sessions', 'restore sessions-backup --test', 'restore --all --test'])
      expect(await gdf(`gdf ${line}`)).toMatchObject(
        saying(2, /sessions is a datastore.*gdf status.*gdf load sessions --dry-run/s),
      );
    expect(await gdf('gdf cleanup')).toMatchObject(saying(0, /no unused clusters/));
    expect(await gdf('gdf history sessions-backup')).toMatchObject({ status: 0 });
  }));

test('a datastore with data tiering gets one email, and no snapshot or incident', () =>
  told(setting, async (stage, gdf) => {
    for (const region of stage.regions)
      stage.elasticache.changeReplicationGroup(stage.caches.clusterIn(region), { nodeType: 'cache.r6gd.xlarge' });
    const incidents = await collectIncidents(stage, async () => {
      expect(await gdf('gdf backup sessions')).toMatchObject(saying(1, /uses data tiering/));
      await stage.advance(5 * hourMs);
    });
    const pages = stage.see.pages().map(({ detail }) => String(detail?.message));
    expect([incidents, listSnapshotRegions(stage, 0)]).toEqual([[], []]);
    expect(pages).toEqual([expect.stringContaining('datastores.sessions.backup to false')]);
    expect(await gdf('gdf ready')).toMatchObject(saying(1, /data tiering/));
  }));

test('a scheduled game day does not start during a snapshot', () =>
  told({ ...setting, gameDays: true }, async (stage, gdf) => {
    stage.elasticache.delays.snapshot = 10 * minuteMs;
    const backup = gdf('gdf backup sessions');
    await stage.advance(minuteMs);
    await stage.people.start(away, { requestedBy: 'schedule' }, { workflow: 'game-day' });
    await stage.advance(minuteMs);
    expect(stage.see.pages().at(-1)?.detail?.message).toMatch(/taking a snapshot of sessions-use1/);
    expect(await backup).toMatchObject({ status: 0 });
  }));

test('a failover does not wait for a snapshot, and a rejected promotion names it', () =>
  told(setting, async (stage, gdf) => {
    stage.elasticache.delays.snapshot = 20 * minuteMs;
    await stage.people.start(home, { cache: 'sessions', datastore: undefined }, { workflow: 'backup' });
    await stage.advance(minuteMs);
    const allow = stage.faults.add({ operation: 'FailoverGlobalReplicationGroup' }, { kind: 'deny' });
    const switchover = `gdf switchover sessions --region ${away}`;
    expect(await gdf(switchover)).toMatchObject(saying(1, /taking a snapshot of sessions-use1/));
    allow();
    await stage.advance(2 * minuteMs);
    expect(await gdf(switchover)).toMatchObject({ status: 0 });
    expect(stage.now() - Number(stage.history.entries[0]?.at)).toBeLessThan(20 * minuteMs);
  }));
