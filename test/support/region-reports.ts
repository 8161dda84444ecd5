import type { RegionStatus } from '../../cli/inspect/datastore/read-region.ts';
import config from '../../failover.config.ts';
import type { Incident, ProbeMemory } from '../../functions/contract/journal.ts';
import type { CallResult } from '../../functions/views.ts';

export const now = Date.parse('2026-11-23T12:00:00Z');
export const [east, west] = ['us-east-1', 'us-west-2'];
export const datastore = Object.values(config.datastores)[0] as (typeof config.datastores)[string];
export const answered = <T>(value: T): CallResult<T> => ({ outcome: 'answered', value });
export const dark: CallResult<never> = { outcome: 'dark', detail: 'no answer' };

/** Both Regions are healthy: the primary writes its heartbeat, and the other Region sees it arrive. */
export const reportOf = (region: string, probe: Partial<ProbeMemory> = {}): RegionStatus => ({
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
  state: answered({
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    checkedAheadAt: new Date(now).toISOString(),
  }),
  alarms: answered([]),
  lag: answered(undefined),
});

/** While a Region is taking over, its own writes look like arriving data. */
export const takingOver: Incident = {
  datastore: 'sessions',
  claim: { owner: 'a run', since: new Date(now).toISOString(), yielding: false },
  intent: {
    kind: 'promote',
    owner: 'a run',
    from: east,
    to: west,
    replaces: [],
    epoch: { counter: 2, region: west },
    calledAt: new Date(now).toISOString(),
  },
};

export const recordOf = (region: string) => ({
  datastore: 'sessions',
  epoch: { counter: 2, region },
  primaryRegion: region,
  primary: `${region}.example.com`,
  port: 6379,
  tls: false,
});

/** After the last resort, ElastiCache no longer finds the Global Datastore from here. */
export const separated: RegionStatus = {
  ...reportOf(west, { role: 'PRIMARY' }),
  group: { outcome: 'refused', detail: 'GlobalReplicationGroupNotFoundFault' },
  published: answered({ ...recordOf(west), separated: true }),
};
