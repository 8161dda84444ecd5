import { expect, test } from '@jest/globals';
import { createOutageMemory } from '../../../functions/backups/io/outage-memory.ts';
import type { Clock, Journal } from '../../../functions/ports.ts';
import { minuteMs } from '../../../functions/shared/time.ts';

test.each([
  [true, 2],
  [false, 3],
])("a cluster's last check can stand in for the journal: %s, after %d minutes", (isRecent, minutes) => {
  let now = 0;
  const memory = createOutageMemory({ clock: { now: () => new Date(now) } as Clock, journal: {} as Journal });
  const check = { from: { shards: [] }, to: { shards: [], losses: [] } };
  memory.rememberCheck('catalog-use1', check);
  now += minutes * minuteMs;
  expect(memory.recallCheck('catalog-use1')).toMatchObject({ ...check, isRecent });
  expect(memory.recallCheck('catalog-spare')).toBeUndefined();
});
