import {
  collectIncidents,
  deadProbe,
  deadShard,
  declined,
  failoverAndBack,
  flapping,
  initDefaults,
  lateSecret,
  lostStandby,
  maintenance,
} from '../stage/nights.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilApprovalRequested, untilPaged } from './moves.ts';

/** Runs the scenario, and fails unless the last words of the pager's dedup keys match. */
const waking =
  (expected: RegExp, play: Scenario['play']): Scenario['play'] =>
  async (stage) => {
    const incidents = await collectIncidents(stage, play);
    const woken = incidents.map(({ key }) => key.split('/').at(-1)).join();
    if (!expected.test(woken)) throw new Error(`people were woken by: ${woken || 'nothing'}`);
  };

const nobody = /^$/;

const stopReconcile = ({ regions, functions }: Stage): void => {
  for (const region of regions) functions.setSchedule(region, 'Reconcile', false);
};

const lostAfter =
  (harm: (stage: Stage) => unknown, minutes: number): Scenario['play'] =>
  async (stage) => {
    await harm(stage);
    losePrimary(stage);
    await stage.advance(minutes * minute);
  };

const nights: readonly Scenario[] = [
  {
    name: 'maintenance-wakes-nobody',
    about: 'A node failover and a resync do not open an incident. The alarm is still sent by email.',
    play: waking(nobody, maintenance),
    expect: { promotions: 0, pages: ['replication-broken'] },
  },
  {
    name: 'failover-and-failback-wake-once',
    about: 'A failover and its failback open an incident only for the approval. The third Region does not open one.',
    shape: 'three',
    play: waking(/^APPROVE$/, failoverAndBack('up')),
    expect: { promotions: 2, primary: 'us-east-1' },
  },
  {
    name: 'automatic-failover-wakes-once',
    about: 'An automatic failover opens an incident with its own page.',
    shape: 'three',
    policy: { automation: 'auto' },
    play: waking(
      /^ALARM$/,
      lostAfter(({ network }) => network.route53('up'), 5),
    ),
    expect: { promotions: 1 },
  },
  {
    name: 'decline-wakes-nobody',
    about:
      "Neither a declined request nor the Region's recovery opens an incident. The page about the decline mentions the outage.",
    play: waking(/^APPROVE$/, declined),
    expect: { promotions: 0, pages: ['you will be asked again', 'probe-ran'] },
  },
  {
    name: 'request-after-a-decline-wakes',
    about: 'The incident for a declined request stays open, and the next request opens another.',
    policy: { ...initDefaults.policy, approval: 120 },
    play: waking(/^APPROVE,20[^,]+$/, async (stage) => {
      losePrimary(stage);
      await untilApprovalRequested(stage);
      await stage.people.decline(stage.preferred);
      await untilApprovalRequested(stage);
    }),
  },
  {
    name: 'late-secret-wakes-once',
    about:
      "The checks cannot read the cache, and the Regions share one incident for that. The dead man's switch does not fire.",
    shape: 'secret',
    play: waking(/^HELD$/, lateSecret),
    expect: { promotions: 0 },
  },
  {
    name: 'dead-shard-of-the-standby-wakes-once',
    about: "One of the standby's shards is dead. That problem opens an incident before the failing checks would.",
    shape: 'shards',
    play: waking(/^ShardNotReplicated$/, deadShard('preferred')),
  },
  {
    name: 'dead-probe-wakes',
    about: 'Probe is not running, and nothing else is wrong. The delayed alarm opens an incident.',
    play: waking(/^failover-checks-stopped$/, deadProbe),
  },
  {
    name: 'lost-standby-wakes-once',
    about: 'A datastore and a cache lose their other Region. This opens one incident, and the recovery opens none.',
    shape: 'backups',
    play: waking(/^NoStandby$/, lostStandby),
    expect: { promotions: 0, pages: ['StandbyAway'] },
  },
  {
    name: 'flapping-cache-wakes-once',
    about: 'The primary cache hangs for 20 s out of every 40 s. This opens one incident.',
    play: waking(/^PrimaryFlapping$/, flapping('cache', 20)),
    expect: { promotions: 0 },
  },
  {
    name: 'outage-wakes-without-reconcile',
    about: 'Reconcile is not running, and the primary goes down. The approval request opens an incident.',
    play: waking(/APPROVE/, lostAfter(stopReconcile, 3)),
  },
  {
    name: 'outage-wakes-without-the-workflow',
    about: 'Runs cannot be started, and the primary goes down. Reconcile opens an incident.',
    play: waking(
      /HEL[PD]/,
      lostAfter(({ faults }) => faults.add({ operation: 'StartExecution' }, { kind: '500-before' }), 8),
    ),
  },
  {
    name: 'stranded-record-wakes',
    about:
      'An operator promotes in the console while Route 53 is down. An incident opens for the DNS record before the outage is resolved.',
    play: waking(/^APPROVE,RecordNotChanged$/, async (stage) => {
      losePrimary(stage);
      await untilApprovalRequested(stage);
      await stage.people.promote(stage.preferred);
      await untilPaged(stage, 'OK: sessions', 10 * minute);
    }),
  },
  {
    name: 'moves-by-others-are-told',
    about:
      'Another tool changes the DNS record and later moves the primary. Each change is paged once, without opening an incident.',
    play: waking(nobody, async (stage) => {
      await stage.people.editRecord(stage.see.host(stage.preferred));
      await untilPaged(stage, 'RecordMoved resolved', 8 * minute);
      await stage.people.promote(stage.preferred);
      await stage.advance(7 * minute);
      const { length } = stage.see.pages().filter(({ detail }) => String(detail?.subject).startsWith('ADOPTED'));
      if (length !== 1) throw new Error(`${length} pages told of the move`);
    }),
    expect: { promotions: 0, primary: 'us-west-2' },
  },
];

/** The incidents that open when composite alarms are not sent to the pager. */
export const wakes: readonly Scenario[] = nights.map((night) => ({ ...initDefaults, ...night }));
