import { expect, test } from '@jest/globals';
import { readinessLines } from '../../cli/ready/show-readiness.ts';
import { reachableTarget } from '../../cli/runs/target.ts';
import type { RegionReading } from '../../cli/status/read-region.ts';
import type { Status } from '../../cli/status/read-status.ts';
import { statusLines } from '../../cli/status/status-lines.ts';
import { rendered } from '../../cli/text.ts';
import config from '../../failover.config.ts';
import type { Intent } from '../../functions/contract/journal.ts';
import {
  answered,
  dark,
  datastore,
  east,
  now,
  reportOf,
  separated,
  takingOver,
  west,
} from '../support/region-reports.ts';

test('a failover goes to the first Region that answers, also if another one still sees a lost Region as SECONDARY', () => {
  const third = 'eu-central-1';
  const group = answered({
    status: 'available',
    members: [west, third].map((region) => ({
      ...{ region, replicationGroupId: region, role: 'SECONDARY' as const, status: 'associated' },
    })),
  });
  const three = { ...datastore, preference: [west, third, east] };
  const groups = new Map([
    [east, dark],
    [west, dark],
    [third, group],
  ]);
  expect(reachableTarget({ groups, datastore: three })).toBe(third);
  expect(reachableTarget({ groups: groups.set(third, dark).set(east, group), datastore: three })).toBe(west);
});

const shown = (changes: Partial<Status>): string => {
  const status = {
    name: 'sessions',
    datastore,
    readAt: now,
    regions: [reportOf(east), reportOf(west)],
    lastChange: undefined,
  };
  const service = { state: 'served', detail: 'us-east-1 takes writes' } as const;
  return statusLines({ ...status, service, ...changes }, '')
    .map((line) => rendered(line, false))
    .join('\n');
};

test('gdf status says what is left to do, and does not promise what automation may not do', () => {
  expect(shown({ regions: [reportOf(east), separated] })).toContain('Keep writers away from the old primary');
  const service = { state: 'unknown', detail: '' } as const;
  const atWork = { ...separated, incident: answered({ ...takingOver, intent: undefined }) } as RegionReading;
  expect(shown({ regions: [reportOf(east), atWork], service })).toContain('A run is at work in us-west-2');
  const dns = { zone: 'Z1', record: 'cache.example.com', ttl: 5 };
  const paused = { ...reportOf(east), automation: { automation: 'off' } as const };
  const record = answered('elsewhere.example.com');
  expect(shown({ datastore: { ...datastore, dns }, record, regions: [paused] })).toContain('gdf resume sessions');
  const policy = { ...datastore.policy, automation: 'off' } as const;
  expect(shown({ datastore: { ...datastore, dns, policy }, record, regions: [paused] })).not.toContain('gdf resume');
});

test('gdf status does not say that a refused promotion moved the primary', () => {
  const refusedAt = new Date(now).toISOString();
  const text = shown({ lastChange: { ...takingOver.intent, refusedAt } as Intent });
  expect(text).toContain('was asked to move the primary from us-east-1 to us-west-2; it refused');
});

test('gdf ready says when its findings were seen', () => {
  const checkedAt = '2026-11-20T12:00:00.000Z';
  const finding = { reason: 'NotPersistent', detail: 'it loses its data', isBlocking: true } as const;
  const [first] = readinessLines({ config }, { datastore: 'sessions', region: west, checkedAt, findings: [finding] });
  expect(first).toMatchObject({ text: expect.stringContaining(`could not look since ${checkedAt}`) });
});

test('gdf ready names the setting for a cache that is too large, and a policy that denies a check', () => {
  const denial =
    'is not authorized to perform: cloudwatch:DescribeAlarms with an explicit deny in a permissions boundary';
  const findings = [
    { reason: 'CacheTooLarge', detail: '500 shards', isBlocking: true },
    { reason: 'ClientAlarmMissing', detail: denial, isBlocking: false },
  ];
  const readiness = { datastore: 'sessions', region: west, checkedAt: new Date().toISOString(), findings };
  const lines = readinessLines({ config }, readiness).map((line) => rendered(line, false));
  expect(lines.join('\n')).toMatch(
    /keep a failover from working: CacheTooLarge.*functionMemory.*Access is denied: an explicit deny/s,
  );
});
