import { expect, test } from '@jest/globals';
import type { Report, ServiceDowntime } from '../../report/contract.ts';
import { toIsoString } from '../../report/format.ts';
import { story, west } from './a-story.ts';
import { downtimeIsNotUnderstated } from './rules/downtime-is-not-understated.ts';
import type { ServiceSnapshot } from './services.ts';
import { MINUTE_MS as minute } from './story.ts';

type Waits = Readonly<Record<number, ServiceSnapshot['waitsFor']>>;

const period = (from: number, until: number) => ({
  from: toIsoString(from * minute),
  until: toIsoString(until * minute),
});
const bound = (from: number, until: number): ServiceDowntime[] => [{ region: west, ...period(from, until) }];

/** What the service waits for from each minute on. The cache is down from minute 5 to minute 8. */
const outage: Waits = { 5: 'cache', 8: 'restart', 10: undefined };

test.each<[string, ServiceDowntime[], Waits, string[]]>([
  ['it covers the outage and the restart', bound(5, 12), outage, []],
  ['it is said to be unknown', [{ region: west, reason: 'no restart was recorded' }], outage, []],
  ['it ends with the cutover', bound(5, 8), outage, ['it is too short']],
  ['it begins with the cutover', bound(8, 12), outage, ['it is too short']],
  ['it is omitted', [], outage, ["only the cache's is given"]],
  ['it is omitted, and no restart was needed', [], { 5: 'cache', 8: undefined }, []],
  ['an earlier rollout had failed', bound(5, 11), { ...outage, 1: 'restart' }, []],
  ['another outage follows', bound(5, 11), { ...outage, 10: 'cache', 20: undefined }, []],
])("the services' downtime in a report: %s", (_, serviceWaits, waits, kinds) => {
  const looks = story({}).looks.map((look) => {
    const waitsFor = Object.entries(waits).findLast(([from]) => Number(from) * minute <= look.at)?.[1];
    const service = { region: west, hosts: [], published: 'new', newest: 'new', rollout: 'ended', waitsFor } as const;
    return { ...look, services: [service] };
  });
  const report = { kind: 'failover', region: west, runs: [], waits: [period(5, 8)], serviceWaits } as unknown as Report;
  expect(downtimeIsNotUnderstated(story({ looks, reports: [report] })).map(({ kind }) => kind)).toEqual(kinds);
});
