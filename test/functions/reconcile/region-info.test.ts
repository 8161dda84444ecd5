import { expect, test } from '@jest/globals';
import { RegionInfo } from '../../../functions/contract/cross-region.ts';
import { buildRegionInfo } from '../../../functions/reconcile/region-info.ts';
import { probeMemory } from '../../support/readings.ts';
import { ago, config, configWith, instant, now, west } from '../../support/sessions.ts';

const received = (...given: Parameters<typeof buildRegionInfo>) =>
  RegionInfo.parse(JSON.parse(JSON.stringify(buildRegionInfo(...given))));

test('a healthy Region describes only its deployment', () => {
  expect(received({ config: configWith({ announcePrimary: false }), region: west }, { state: undefined, now })).toEqual(
    {
      deployment: 'unknown',
      datesMoves: true,
    },
  );
});

test('the response reaches the other Region with the member names that existing releases read', () => {
  const settings = { config: configWith({ announcePrimary: true }), region: west, deployment: 'one/two' };
  const state = {
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    checkedAheadAt: instant(ago(3 * 3600)),
    inabilities: [{ region: west, detail: 'its cache is down', seenAt: now, countsFrom: now }],
  };
  expect(received(settings, { state, now })).toMatchObject({
    deployment: 'one/two',
    announces: ['sessions'],
    obstacles: [{ reason: 'StandbySilent' }],
    inability: 'its cache is down',
  });
});

test('checks that are skipped because the standby cache is down are not reported as a second problem', () => {
  const obstacles = [{ reason: 'StandbyDown', detail: 'WRONGPASS' }];
  const state = {
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    checkedAheadAt: instant(ago(3 * 3600)),
    obstacles,
  };
  expect(received({ config, region: west }, { state, now }).obstacles).toEqual(obstacles);
});

const written = (seconds: number) => ({ shard: `${seconds}`, heartbeatMovedAt: ago(seconds) });

test.each<[number | undefined, string, Parameters<typeof probeMemory>[0]]>([
  [20_000, 'the slowest shard was written then', {}],
  [now, 'a shard has never been written', { shards: [written(5), { shard: 'new' }] }],
  [undefined, 'the last write failed', { failedWrite: { to: west, refusal: 'OOM' } }],
  [undefined, 'the heartbeat is replicated from another Region', { role: 'SECONDARY' }],
  [undefined, 'no shard has been read', { shards: [] }],
])('the age of the last write is %s if %s', (expected, _, parts) => {
  const probe = probeMemory({ role: 'PRIMARY', shards: [written(5), written(20)], ...parts });
  expect(received({ config, region: west }, { state: undefined, probe, now }).lastWriteAgeMs).toBe(expected);
});
