import { expect, test } from '@jest/globals';
import { hasRestoreFinished } from '../../../functions/backups/watch/finished-restore.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { ago, away, now } from './a-backup.ts';

const outage = { since: ago(20 * minuteMs), told: [], revision: 1 };
const restored = (minutesAgo: number, usedAt?: string) => ({
  records: [
    {
      shards: [],
      restored: { region: away, backup: 'b', dataFrom: ago(0), openedAt: ago(minutesAgo * minuteMs), usedAt },
    },
  ],
});

test.each([
  [true, 'its cluster awaits the cutover', restored(10)],
  [false, 'that cluster is from before the outage', restored(30)],
  [false, 'that cluster has had clients', restored(10, ago(0))],
  [true, 'it has just moved the clients', { cutovers: [ago(5000)] }],
  [false, 'the pass has checked the cluster that they were moved to', { cutovers: [ago(5000)], movedAt: ago(5000) }],
  [false, 'a parameter has an old or a future cutover', { cutovers: [ago(5 * minuteMs), ago(-5 * minuteMs)] }],
])('a restore has finished: %s, if %s', (expected, _, evidence) => {
  const nothing = { records: [], cutovers: [], movedAt: undefined, now: now.getTime() };
  expect(hasRestoreFinished(outage, { ...nothing, ...evidence })).toBe(expected);
});
