import { expect, test } from '@jest/globals';
import { getLagWarning } from '../../cli/operate/restore-fresh/fresh-backup.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, saying, told } from './with-gdf.ts';

const move = 'gdf restore catalog --fresh';

const logs = [
  {
    LogType: 'slow-log',
    LogFormat: 'json',
    DestinationType: 'cloudwatch-logs',
    DestinationDetails: { CloudWatchLogsDetails: { LogGroup: 'slow' } },
  },
  {
    LogType: 'engine-log',
    LogFormat: 'text',
    DestinationType: 'kinesis-firehose',
    DestinationDetails: { KinesisFirehoseDetails: { DeliveryStream: 'engine' } },
  },
] as const;

const lastOrder = ({ history }: Stage) =>
  history.entries.findLast(({ name }) => name === 'elasticache:CreateReplicationGroup')?.detail?.input;

test('a cache keeps its tags and regains its log delivery in the home Region, and a rejected tag does not stop a restore', () =>
  told('cache-both-ways', async (stage, gdf) => {
    const tags = { team: 'shop', 'aws:cloudformation:stack-name': 'shop' };
    stage.elasticache.changeReplicationGroup(stage.caches.clusterIn(home), { tags, logs });
    expect(await gdf(move)).toMatchObject(saying(0, /has moved/));
    expect(lastOrder(stage)).toMatchObject({ Tags: [{ Key: 'team', Value: 'shop' }] });
    expect(lastOrder(stage)).not.toHaveProperty('LogDeliveryConfigurations');

    await stage.people.deleteCluster(home);
    await stage.advance(10 * minuteMs);
    stage.elasticache.behaviour.resourceFaults = { team: 'unfit' };
    expect(await gdf(`${move} --region ${home}`)).toMatchObject(saying(0, /without its tags.*has moved/s));
    expect(lastOrder(stage)).toMatchObject({ LogDeliveryConfigurations: logs });
  }));

test('a move includes the writes that a replica is missing, even if that replica was backed up in the same minute', () =>
  told('cache', async (stage, gdf) => {
    await stage.advance(5 * minuteMs - (stage.now() % minuteMs));
    stage.caches.nemesis.freeze({ ...stage.caches.clusterIn(home), nodes: 'replica' });
    await stage.caches.write(home, 'last');
    await stage.people.start(home, { datastore: undefined, cache: 'catalog' }, { workflow: 'backup' });
    const { text } = await gdf(move);
    expect(stage.see.holds(away, 'last')).toBe(true);
    expect(text).toMatch(/Taking a new backup.*has moved/s);
    expect(text).not.toContain('ReplicationLag');
  }));

test.each([
  ['a run that did not ask for the primary', { cluster: false, replicas: 1 }, undefined, true],
  ['cluster mode', { cluster: true, replicas: 1 }, true, true],
  ['no replicas', { cluster: true, replicas: 0 }, undefined, false],
])('gdf warns if a snapshot may have been taken from replicas: %s', (_, source, fromPrimary, isWarned) => {
  const state = { backup: { source, fromPrimary }, manifest: { dataFrom: '2026-12-22T03:00:00.000Z' } };
  expect(getLagWarning(state as never) !== undefined).toBe(isWarned);
});

test('gdf backup includes all earlier writes, even if another backup ran in the same minute', () =>
  told('cache', async (stage, gdf) => {
    await stage.advance(5 * minuteMs - (stage.now() % minuteMs));
    await stage.people.start(home, { datastore: undefined, cache: 'catalog' }, { workflow: 'backup' });
    await stage.advance(20_000);
    await stage.caches.write(home, 'last');
    expect(await gdf('gdf backup catalog')).toMatchObject(saying(0, /Taking a new backup/));
    await stage.advance(5 * minuteMs);
    await gdf('gdf restore catalog --keep-clients');
    expect(stage.see.holds(away, 'last')).toBe(true);
  }));
