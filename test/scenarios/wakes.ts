import {
  asInitWrites,
  deadProbe,
  deadShard,
  declined,
  failoverAndBack,
  flapping,
  lateSecret,
  lostStandby,
  maintenance,
  wakesIn,
} from '../stage/nights.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilAsked, untilPaged } from './moves.ts';

/** Plays, and fails unless the last words of the pager's keys match. */
const waking =
  (expected: RegExp, play: Scenario['play']): Scenario['play'] =>
  async (stage) => {
    const incidents = await wakesIn(stage, play);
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
    about: "A node's failover and a resync wake nobody. Mail still gets the alarm.",
    play: waking(nobody, maintenance),
    expect: { promotions: 0, pages: ['replication-broken'] },
  },
  {
    name: 'failover-and-failback-wake-once',
    about: 'A failover and the failback wake people only for the approval. The third Region wakes nobody.',
    shape: 'three',
    play: waking(/^APPROVE$/, failoverAndBack('up')),
    expect: { promotions: 2, primary: 'us-east-1' },
  },
  {
    name: 'automatic-failover-wakes-once',
    about: 'An automatic failover wakes people by its own page.',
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
    about: 'Neither a decline nor the return of the Region wakes people. The page of the decline knows of the outage.',
    play: waking(/^APPROVE$/, declined),
    expect: { promotions: 0, pages: ['you will be asked again', 'probe-ran'] },
  },
  {
    name: 'request-after-a-decline-wakes',
    about: 'The incident of a declined request stays open, and the next request opens another.',
    policy: { ...asInitWrites.policy, approval: 120 },
    play: waking(/^APPROVE,20[^,]+$/, async (stage) => {
      losePrimary(stage);
      await untilAsked(stage);
      await stage.people.decline(stage.preferred);
      await untilAsked(stage);
    }),
  },
  {
    name: 'late-secret-wakes-once-a-region',
    about: "The checks are blind while each Region has an incident for that. The dead man's switch stays quiet.",
    shape: 'secret',
    play: waking(/^HELD,HELD$/, lateSecret),
    expect: { promotions: 0 },
  },
  {
    name: 'dead-shard-of-the-standby-wakes-once',
    about: 'A shard of the standby is dead. Its problem wakes people before the blind checks would.',
    shape: 'shards',
    play: waking(/^ShardNotReplicated$/, deadShard('preferred')),
  },
  {
    name: 'dead-probe-wakes',
    about: 'Probe does not run, and nothing else is wrong. The delayed alarm wakes people.',
    play: waking(/^failover-checks-stopped$/, deadProbe),
  },
  {
    name: 'lost-standby-wakes-once',
    about: 'A datastore and a cache lose their other Region. That wakes people once, and its return wakes nobody.',
    shape: 'backups',
    play: waking(/^NoStandby$/, lostStandby),
    expect: { promotions: 0, pages: ['StandbyAway'] },
  },
  {
    name: 'flapping-cache-wakes-once',
    about: 'The cache of the primary hangs for 20 s in every 40 s. That wakes people once.',
    play: waking(/^PrimaryFlapping$/, flapping('cache', 20)),
    expect: { promotions: 0 },
  },
  {
    name: 'outage-wakes-without-reconcile',
    about: 'Reconcile does not run, and the primary is lost. The request for approval wakes people.',
    play: waking(/APPROVE/, lostAfter(stopReconcile, 3)),
  },
  {
    name: 'outage-wakes-without-the-workflow',
    about: 'No run can be started, and the primary is lost. Reconcile wakes people.',
    play: waking(
      /HEL[PD]/,
      lostAfter(({ faults }) => faults.add({ operation: 'StartExecution' }, { kind: '500-before' }), 8),
    ),
  },
  {
    name: 'stranded-record-wakes',
    about: 'People promote in the console while Route 53 is down. The record gets its incident before the outage ends.',
    play: waking(/^APPROVE,RecordNotChanged$/, async (stage) => {
      losePrimary(stage);
      await untilAsked(stage);
      await stage.people.promote(stage.preferred);
      await untilPaged(stage, 'OK: sessions', 10 * minute);
    }),
  },
  {
    name: 'moves-by-others-are-told',
    about: 'Another tool updates the DNS record, and later moves the primary. Each is paged once, and wakes nobody.',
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

/** Who is woken while the pager gets no composite alarm. */
export const wakes: readonly Scenario[] = nights.map((night) => ({ ...asInitWrites, ...night }));
