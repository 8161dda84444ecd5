import { expect, test } from '@jest/globals';
import { evaluateCurrentAvailability } from '../../cli/inspect/datastore/current-availability.ts';
import type { RegionStatus } from '../../cli/inspect/datastore/read-region.ts';
import type { Incident } from '../../functions/contract/journal.ts';
import { answered, dark, datastore, east, now, reportOf, takingOver, west } from '../support/region-reports.ts';

const movedAt = (ms: number) => ({ shards: [{ shard: '0', heartbeatMovedAt: now - ms }] });
/** us-west-2 last received data 40 s ago. */
const cutOff = reportOf(west, { ...movedAt(40_000), badSince: now - 30_000 });
const separating = { ...takingOver, approval: { owner: 'a run', asked: { action: 'separate' } } } as Incident;

test.each<[string | undefined, string, RegionStatus, RegionStatus?]>([
  [east, 'the Regions are only partitioned', reportOf(east)],
  [
    east,
    'it has recovered but its journal has not',
    { ...reportOf(east), probe: dark },
    reportOf(west, { primaryReachedAt: now - 5000 }),
  ],
  [
    east,
    'it recovers while a run requests a separation',
    reportOf(east),
    { ...cutOff, incident: answered(separating) },
  ],
  [undefined, 'a promotion is in progress', reportOf(east), { ...cutOff, incident: answered(takingOver) }],
  [undefined, 'its cache died after the check before the last', reportOf(east, movedAt(15_000))],
  [undefined, 'its Probe died with its cache', reportOf(east, { ...movedAt(41_000), lookedAt: now - 41_000 })],
  [undefined, 'its Region is not responding', { ...reportOf(east), group: dark }],
  [undefined, 'data arrives, but no write was seen', { ...reportOf(east), probe: dark }, reportOf(west)],
])('before an approval, the Region that accepts writes is %s if %s', (primary, _, there, here = cutOff) => {
  const found = evaluateCurrentAvailability([there, here], { datastore: { ...datastore, profile: 'fast' }, now });
  expect([found.primary, found.state === 'served']).toEqual([primary, primary !== undefined]);
});
