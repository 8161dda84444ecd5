import { expect, test } from '@jest/globals';
import { watchSoak } from '../../../functions/handlers/watch-soak.ts';
import { stage } from '../../support/ports.ts';
import { ago, config, east, instant, metricAlarm, outside, west } from '../../support/sessions.ts';

const since = instant(ago(180));
const execution = { id: 'a-day', name: 'a-day', startedAt: since };
const until = instant(ago(180 - 600));
const day = { datastore: 'sessions', home: east, away: west, execution, openedAt: since, endsAt: until, soak: 10 };

test.each([
  [5, 'sessions-client-errors is in ALARM'],
  [300, undefined],
])('client errors two minutes after the move count only once the record has expired: TTL %i', async (ttl, alarm) => {
  const { ports, alarms } = stage();
  ports.records.sets.splice(0, 2, ...ports.records.sets.map((set) => ({ ...set, ttl })));
  const recent = [{ at: new Date(ago(60)), value: 9, breaches: true }];
  alarms.set(outside, [metricAlarm('sessions-client-errors', { state: 'ALARM', recent })]);
  const soak = { isOver: false, until, pause: 60, writes: 1, failed: 0 };
  expect((await watchSoak(ports, { config, region: west })({ state: { day, soak } })).alarm).toBe(alarm);
});
