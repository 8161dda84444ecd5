import { expect, test } from '@jest/globals';
import { observeOutage } from '../../../../functions/health/io/gather.ts';
import { findings as readiness } from '../../../../functions/problems/catalogue.ts';
import { describeFinding } from '../../../../functions/problems/problem.ts';
import { checkReadiness, getCurrentReadiness, runCheapChecks } from '../../../../functions/readiness/io/run-checks.ts';
import type { Parameter } from '../../../../functions/views.ts';
import type { Stage } from '../../../support/ports.ts';
import { endpointParameter, switchParameter } from '../../../support/ports.ts';
import { printed } from '../../../support/printed.ts';
import { answered, failed, probeMemory, recordOf } from '../../../support/readings.ts';
import { setIncident } from '../../../support/run.ts';
import {
  ago,
  configWith,
  east,
  groupView,
  instant,
  memberView,
  metricAlarm,
  now,
  west,
} from '../../../support/sessions.ts';
import { calm } from '../../reconcile/io/a-pass.ts';

const day = 86_400;

/** us-west-2 is ready to take over: everything was set up and rehearsed long ago. */
const ready = (): Stage => {
  const it = calm({ deployment: 'one/one' });
  const data = metricAlarm('failover-sessions-data-arriving', { recent: [{ at: new Date(ago(60)), value: 1 }] });
  it.alarms.set(west, [data, metricAlarm('failover-sessions-primary-down')]);
  changedAt(it, endpointParameter, 30 * day);
  Object.assign(it.settings, { config: configWith({ gameDays: { home: east, soak: 10, criteria: { outage: 180 } } }) });
  for (const what of ['game-day', 'alarm', 'promotion'])
    it.ports.journal.notes.set(`rehearsed ${what}`, new Date(ago(30 * day)).toISOString());
  return it;
};

/** Sets when a parameter was last written, which AWS returns with its value. */
const changedAt = ({ ports }: Stage, changed: string, seconds: number): void => {
  const { read } = ports.parameters;
  const dated = async (region: string, name: string): ReturnType<typeof read> => {
    const look = await read(region, name);
    if (look.outcome !== 'answered' || !look.value || name !== changed) return look;
    const value: Parameter = { ...look.value, changedAt: new Date(ago(seconds)) };
    return { outcome: 'answered', value };
  };
  Object.assign(ports.parameters, { read: dated });
};

const switchedOff =
  (value: string, seconds: number) =>
  (it: Stage): void => {
    it.ports.parameters.set(west, switchParameter, value);
    changedAt(it, switchParameter, seconds);
  };

const ownCache =
  (parts: Readonly<Record<string, unknown>>) =>
  ({ ports: { topology } }: Stage): void => {
    const { readMember } = topology;
    const changed = async (...of: Parameters<typeof readMember>) => {
      const look = await readMember(...of);
      return look.outcome === 'answered' ? { ...look, value: { ...look.value, ...parts } } : look;
    };
    Object.assign(topology, { readMember: changed });
  };

/** Sets `min-replicas-to-write` for clusters with one replica. */
const demanding = (replicas: number) => (it: Stage) => {
  ownCache({ shards: [{ id: '0001', status: 'available', nodes: 2 }] })(it);
  const values = new Map([['min-replicas-to-write', String(replicas)]]);
  Object.assign(it.ports.clusterSettings, { getParameters: async () => ({ name: 'global', values }) });
};

/** Sets the response of the us-east-1 API about its cluster. */
const primaryCache =
  (getMember: () => Promise<unknown>) =>
  ({ ports }: Stage) =>
    Object.assign(ports.clusterSettings, { getMember });

const changingFor =
  (seconds: number) =>
  ({ ports, reality }: Stage): void => {
    reality.status = 'modifying';
    const memory = { datastore: 'sessions', sawItselfSecondary: true, attempts: 0, changingSince: ago(seconds) };
    ports.journal.reconciles.set('sessions', memory);
  };

const runs =
  (deployment: string) =>
  ({ ports }: Stage): void =>
    void Object.assign(ports.functions, { getDeploymentId: async () => deployment });

const findingsOf = async (it: Stage) => {
  const observation = await observeOutage(it.ports, it.settings, { datastore: 'sessions', trigger: 'manual' });
  const state = it.ports.journal.reconciles.get('sessions');
  return (await checkReadiness(it.ports, { settings: it.settings, observation, state })).findings;
};

test('a primary has no standby if it cannot reach any other Region, unless that Region was just replaced', async () => {
  const reasons = async (it: Stage): Promise<string[]> => {
    it.ports.parameters.set(west, endpointParameter, JSON.stringify(recordOf(west, 2)));
    const readGroup = async (region: string) => (region === west ? answered(groupView(west)) : failed('dark'));
    Object.assign(it.ports.topology, { readGroup });
    return (await findingsOf(it)).map(({ reason }) => reason);
  };
  expect(await reasons(ready())).toContain('NoStandby');
  const it = ready();
  setIncident(it.ports.journal.incidents, { outage: { since: instant(now), told: [], revision: 1, replaced: east } });
  expect(await reasons(it)).not.toContain('NoStandby');
  it.reality.now += day * 1000;
  expect(await reasons(it)).toContain('NoStandby');
});

test('a Region that is ready has no findings', async () => {
  expect(await findingsOf(ready())).toEqual([]);
});

test.each<[reason: keyof typeof readiness, detail: string, spoil: (it: Stage) => unknown]>([
  [
    'QueueSilent',
    'has not started a check since',
    ({ ports }) => ports.journal.probes.set('sessions', probeMemory({ queueSilentSince: ago(600) })),
  ],
  ['NotRedundant', 'shard 0001 has no replica', ownCache({ shards: [{ id: '0001', status: 'available', nodes: 1 }] })],
  ['StandbyDiffers', 'min-replicas-to-write is 2', demanding(2)],
  [
    'StandbyDiffers',
    'us-east-1 has an AUTH token',
    primaryCache(async () => ({ ...memberView(east, 'PRIMARY'), hasAuthToken: true })),
  ],
  ['CheckFailed', 'not authorized', primaryCache(() => Promise.reject(new Error('not authorized')))],
  ['NotRedundant', 'Multi-AZ is off', ownCache({ isMultiAz: false })],
  [
    'ManyShards',
    'have 256 MB for 91 shards',
    ownCache({ shards: Array(91).fill({ id: '0001', status: 'available' }) }),
  ],
  [
    'CacheTooLarge',
    'could not check',
    ({ ports: { functions } }) => {
      const { touchCache } = functions;
      const local = { reach: 'alive', cutShort: 'working', shards: [] } as const;
      Object.assign(functions, {
        touchCache: async (...asked: Parameters<typeof touchCache>) => ({ ...(await touchCache(...asked)), local }),
      });
    },
  ],
  [
    'LittleConcurrency',
    'only 10 concurrent Lambda executions in us-west-2',
    ({ ports }) => Object.assign(ports.functions, { concurrency: async () => 10 }),
  ],
  ['DeploymentsDiffer', 'us-east-1 runs a different configuration from us-west-2', runs('two/one')],
  ['DeploymentsDiffer', 'us-east-1 runs a different version from us-west-2', runs('one/two')],
  ['DeploymentsDiffer', 'us-east-1 runs a different version or configuration', runs('two/two')],
  [
    'DeploymentsDiffer',
    'nothing is deployed in us-east-1',
    ({ ports }) =>
      Object.assign(ports.functions, { getDeploymentId: () => Promise.reject({ name: 'ResourceNotFoundException' }) }),
  ],
  [
    'PrimaryOutOfReach',
    'the test write to us-east-1 from the network in us-west-2 did not succeed: NOPERM',
    ({ ports: { functions } }) => {
      const { touchCache } = functions;
      const remote = { reach: 'alive', wrote: false, refusal: 'NOPERM' } as const;
      Object.assign(functions, {
        touchCache: async (...asked: Parameters<typeof touchCache>) => ({ ...(await touchCache(...asked)), remote }),
      });
    },
  ],
  ['StandbyUnfit', 'shard 0001 is deleting', ownCache({ shards: [{ id: '0001', status: 'deleting' }] })],
  [
    'AddressNotStored',
    'does not have the address of the cluster in us-east-1',
    ({ ports }) => Object.assign(ports.journal, { readAddress: async () => undefined }),
  ],
  ['SwitchForgotten', 'the automation switch is off', switchedOff('off', 2 * day)],
  ['ChangeInProgress', 'the datastore has been modifying since', changingFor(6 * 3600)],
  [
    'PromotionUntried',
    'has no record of a promotion',
    ({ ports }) => ports.journal.notes.delete('rehearsed promotion'),
  ],
  ['RehearsalOverdue', 'no alarm was tested', ({ ports }) => ports.journal.notes.delete('rehearsed alarm')],
  [
    'MetricsMissing',
    'no data for failover-sessions-data-arriving',
    ({ alarms }) =>
      alarms.set(
        west,
        ['data-arriving', 'primary-down'].map((name) => metricAlarm(`failover-sessions-${name}`, { recent: [] })),
      ),
  ],
  [
    'ReplicationStopped',
    'us-west-2 has received nothing from us-east-1 since',
    ({ ports }) => ports.journal.probes.set('sessions', probeMemory({ stoppedSince: ago(180) })),
  ],
  [
    'SecondarySaysMaster',
    'the cache in us-west-2 reports role:master',
    ({ ports }) => {
      const shards = probeMemory().shards.map((shard) => ({ ...shard, copiedAsMaster: 'a' }));
      ports.journal.probes.set('sessions', probeMemory({ shards }));
    },
  ],
  [
    'ShardNotReplicated',
    'us-west-2 has received nothing from us-east-1 on shard 5 yet',
    ({ ports }) =>
      ports.journal.probes.set('sessions', probeMemory({ shards: [...probeMemory().shards, { shard: '5' }] })),
  ],
])('a Region is not ready, for the reason %s: %s', async (reason, detail, spoil) => {
  const it = ready();
  spoil(it);
  const findings = await findingsOf(it);
  expect(findings).toEqual([{ reason, detail: expect.stringContaining(detail) }]);
  expect(findings.map(describeFinding).map(printed).join()).toContain(printed(readiness[reason].action));
});

test.each([
  ['was turned off today', switchedOff('off', 3600)],
  ['has an end', switchedOff(JSON.stringify({ automation: 'off', until: '2026-12-01T00:00:00Z' }), 2 * day)],
])('an automation switch that %s is not reported as forgotten', async (_, spoil) => {
  const it = ready();
  spoil(it);
  expect(await findingsOf(it)).toEqual([]);
});

test('a change that may still finish on its own is not a blocker', async () => {
  const it = ready();
  changingFor(6 * 3600 - 1)(it);
  expect(await findingsOf(it)).toEqual([]);
});

test('a dry run checks the readiness again, or says that it could not and reports the last findings', async () => {
  const it = ready();
  const obstacles = [{ reason: 'NobodyIsPaged', detail: 'it was so an hour ago' }];
  it.ports.journal.reconciles.set('sessions', {
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    obstacles,
  });
  const observation = await observeOutage(it.ports, it.settings, { datastore: 'sessions', trigger: 'manual' });
  const looked = { settings: it.settings, observation, state: observation.state };
  expect(await getCurrentReadiness(it.ports, { ...looked, isAvailable: true })).toEqual([]);
  expect(await getCurrentReadiness(it.ports, { ...looked, isAvailable: false })).toEqual(obstacles);
  Object.assign(it.ports.subscribers, { count: () => Promise.reject(new Error('denied')) });
  expect(await getCurrentReadiness(it.ports, { ...looked, isAvailable: true })).toEqual([
    ...obstacles,
    { reason: 'CheckFailed', detail: expect.stringMatching(/topic subscriptions from SNS: denied/) },
  ]);
});

test('a primary whose cluster cannot be read neither opens nor resolves a difference', async () => {
  const it = ready();
  const observation = await observeOutage(it.ports, it.settings, { datastore: 'sessions', trigger: 'manual' });
  primaryCache(async () => undefined)(it);
  for (const obstacles of [[], [{ reason: 'StandbyDiffers', detail: 'earlier' }]]) {
    const { findings } = await checkReadiness(it.ports, { settings: it.settings, observation, state: { obstacles } });
    expect(findings).toEqual(obstacles);
  }
});

test('an unreadable quota does not hide other findings', async () => {
  const it = ready();
  Object.assign(it.ports.functions, { concurrency: () => Promise.reject(new Error('denied')) });
  Object.assign(it.ports.subscribers, { count: async () => 0 });
  expect(await findingsOf(it)).toMatchObject([{ reason: 'NobodyIsPaged' }]);
});

test('a failed check keeps only its own finding, so another check can still resolve a problem', async () => {
  const it = ready();
  const [solved, unknown] = ['AddressNotStored', 'NobodyIsPaged'].map((reason) => ({ reason, detail: 'earlier' }));
  const observation = await observeOutage(it.ports, it.settings, { datastore: 'sessions', trigger: 'manual' });
  Object.assign(it.ports.subscribers, { count: () => Promise.reject(new Error('no answer')) });
  const state = { obstacles: [solved, unknown] };
  const input = { settings: it.settings, observation, state, isAvailable: true };
  expect(await getCurrentReadiness(it.ports, input as never)).toMatchObject([unknown, { reason: 'CheckFailed' }]);
});

test('an address is not reported as missing before Probe has had time to store it', async () => {
  const it = ready();
  changedAt(it, endpointParameter, 60);
  Object.assign(it.ports.journal, { readAddress: async () => undefined });
  expect(await findingsOf(it)).toEqual([]);
});

test('a finding that a game day has disproved is resolved in the next pass, unless the journal cannot be read', async () => {
  const it = ready();
  const obstacles = ['NobodyIsPaged', 'PromotionUntried', 'RehearsalOverdue'].map((reason) => ({
    reason,
    detail: 'd',
  }));
  const observation = await observeOutage(it.ports, it.settings, { datastore: 'sessions', trigger: 'manual' });
  const input = { settings: it.settings, observation, state: { obstacles } };
  expect(await runCheapChecks(it.ports, input)).toEqual(obstacles.slice(0, 1));
  Object.assign(it.ports.journal, { readNote: () => Promise.reject(new Error('denied')) });
  expect(await runCheapChecks(it.ports, input)).toEqual(obstacles);
});
