import { expect, test } from '@jest/globals';
import { readinessLines } from '../../cli/ready/show-readiness.ts';
import { reachableTarget } from '../../cli/runs/target.ts';
import type { RegionReading } from '../../cli/status/read-region.ts';
import type { Status } from '../../cli/status/read-status.ts';
import { serviceSeen } from '../../cli/status/service-seen.ts';
import { statusLines } from '../../cli/status/status-lines.ts';
import { rendered } from '../../cli/text.ts';
import config from '../../failover.config.ts';
import type { Incident, Intent, ProbeMemory } from '../../functions/contract/journal.ts';
import type { CallResult } from '../../functions/ports.ts';

const now = Date.parse('2026-11-23T12:00:00Z');
const [east, west] = ['us-east-1', 'us-west-2'];
const datastore = Object.values(config.datastores)[0] as (typeof config.datastores)[string];
const answered = <T>(value: T): CallResult<T> => ({ outcome: 'answered', value });
const dark: CallResult<never> = { outcome: 'dark', detail: 'no answer' };

/** Both Regions are healthy: the primary writes its heartbeat, and the other Region sees it arrive. */
const look = (region: string, probe: Partial<ProbeMemory> = {}): RegionReading => ({
  region,
  group: answered({
    status: 'available',
    members: [east, west].map((each) => ({
      region: each,
      replicationGroupId: each,
      role: each === east ? 'PRIMARY' : 'SECONDARY',
      status: 'associated',
    })),
  }),
  published: answered({
    datastore: 'sessions',
    epoch: { counter: 1, region: east },
    primaryRegion: east,
    primary: 'a.example.com',
    port: 6379,
    tls: false,
  }),
  automation: { automation: 'auto' },
  probe: answered({
    datastore: 'sessions',
    lookedAt: now - 5000,
    role: region === east ? 'PRIMARY' : 'SECONDARY',
    shards: [{ shard: '0', heartbeatMovedAt: now - 5000 }],
    ...probe,
  }),
  incident: answered({ datastore: 'sessions' }),
  lag: answered(undefined),
});
const seen = (...observation: RegionReading[]) => serviceSeen(observation, { datastore, now });

const lost = { ...look(east), group: dark, published: dark, probe: dark, incident: dark };
const stopped = { shards: [{ shard: '0', heartbeatMovedAt: now - 60_000 }], badSince: now - 50_000 };

/** While a Region takes over, its own writes look like arriving data. */
const takingOver: Incident = {
  datastore: 'sessions',
  claim: { owner: 'a run', since: new Date(now).toISOString(), yielding: false },
  intent: {
    ...{ kind: 'promote', owner: 'a run', from: east, to: west, replaces: [] },
    ...{ epoch: { counter: 2, region: west }, calledAt: new Date(now).toISOString() },
  },
};

/** A full cache: its offset still moves with every ping of a replica, but its heartbeat does not. */
const full = {
  shards: [{ shard: '0', readAt: now - 5000, heartbeatMovedAt: now - 1_800_000, offsetMovedAt: now - 5000 }],
};

const recordOf = (region: string) => ({
  ...{ datastore: 'sessions', epoch: { counter: 2, region }, primaryRegion: region },
  ...{ primary: `${region}.example.com`, port: 6379, tls: false },
});

/** Clients are led to us-west-2. */
const ledWest: RegionReading = {
  ...look(west),
  published: answered(recordOf(west)),
};

/** After the last resort, ElastiCache no longer finds the Global Datastore from here. */
const separated: RegionReading = {
  ...look(west, { role: 'PRIMARY' }),
  group: { outcome: 'refused', detail: 'GlobalReplicationGroupNotFoundFault' },
  published: answered({ ...recordOf(west), separated: true }),
};

test.each([
  ['served', 'us-east-1 takes writes', [look(west), look(east)]],
  ['unknown', 'not every shard has taken a write for 1800 s', [look(west), look(east, full)]],
  ['served', 'data arrives from us-east-1', [look(west), { ...lost, group: look(east).group }]],
  ['unserved', 'nothing arrived for 60 s', [lost, look(west, stopped)]],
  // What a secondary saw some seconds ago proves nothing if the primary's Region does not answer.
  ['unknown', 'us-east-1 does not answer from here', [lost, look(west)]],
  ['unknown', 'no Region that answers has looked lately', [look(east, { lookedAt: now - 90_000 })]],
  [
    'unknown',
    'us-west-2 is taking over from us-east-1',
    [look(east), { ...look(west), incident: answered(takingOver) }],
  ],
  // People promoted us-west-2, and ElastiCache does not show it yet.
  [
    'unknown',
    'what moves there may be its own writes',
    [
      { ...lost, group: look(east).group },
      look(west, { shards: [{ shard: '0', offsetMovedAt: now - 5000, isWritable: true }] }),
    ],
  ],
  ['unknown', 'no answer', [{ ...look(east), probe: dark }]],
  ['unknown', 'us-east-1 sees us-east-1 as the primary', [look(east), { ...ledWest, probe: dark }]],
  ['unknown', 'nothing that is published can be read', [lost]],
  ['served', 'us-west-2 takes writes on its own', [look(east), separated]],
])('clients are %s: %s', (state, detail, observation) => {
  expect(seen(...observation)).toMatchObject({ state, detail: expect.stringContaining(detail) });
});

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
  const status = { name: 'sessions', datastore, readAt: now, regions: [look(east), look(west)], lastChange: undefined };
  const service = { state: 'served', detail: 'us-east-1 takes writes' } as const;
  return statusLines({ ...status, service, ...changes }, '')
    .map((line) => rendered(line, false))
    .join('\n');
};

test('gdf status says what is left to do, and does not promise what automation may not do', () => {
  expect(shown({ regions: [look(east), separated] })).toContain('Keep writers away from the old primary');
  const service = { state: 'unknown', detail: '' } as const;
  const atWork = { ...separated, incident: answered({ ...takingOver, intent: undefined }) } as RegionReading;
  expect(shown({ regions: [look(east), atWork], service })).toContain('A run is at work in us-west-2');
  const dns = { zone: 'Z1', record: 'cache.example.com', ttl: 5 };
  const paused = { ...look(east), automation: { automation: 'off' } as const };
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
