import { outageLimit } from '../simulation/assembly/shapes.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, second, untilApprovalRequested, untilPaged, untilPublished, untilSettled } from './moves.ts';

const home = 'us-east-1';
const away = 'us-west-2';

const start = (stage: Stage, more: Readonly<Record<string, unknown>>): Promise<string> =>
  stage.people.start(away, { soak: 0, requestedBy: 'ada', ...more }, { workflow: 'game-day' });

const untilEnded = ({ until, see }: Stage, arn: string): Promise<void> =>
  until('the game day ends', () => see.executions().some((run) => run.arn === arn && run.status !== 'RUNNING'), {
    within: 60 * minute,
    every: second,
  });

/** An outage requires a regular game day that has passed. */
export const passPlainGameDay = async (stage: Stage): Promise<void> => {
  // The first `Reconcile` pass may not find a parameter yet. The outage that it records blocks a game day until its
  // next pass.
  const isServed = () => stage.see.incident(away).outage?.downSince === undefined;
  await stage.until('no outage is noted', isServed, { within: 2 * minute, every: second });
  const { delays } = stage.elasticache;
  const usual = { ...delays };
  Object.assign(delays, { promotionWritable: 5 * second, promotionVisible: 8 * second, promotionSettled: 0 });
  await untilEnded(stage, await start(stage, {}));
  Object.assign(delays, usual);
  await untilSettled(stage);
  await stage.advance(90 * second);
};

const untilCalled = (stage: Stage, since: number): Promise<void> =>
  stage.until('the call is noted', () => Date.parse(stage.see.incident(away).intent?.calledAt ?? '') > since, {
    within: 10 * minute,
  });

const untilPaused = (stage: Stage): Promise<void> =>
  stage.until('writes are paused', () => stage.see.incident(away).gameDayPause !== undefined, { within: minute });

/** Fails unless a write is currently accepted and replicated to the other Region. */
const expectWritesToFlow = async ({ caches, see, advance }: Stage): Promise<void> => {
  const isTaken = await caches.write(home, 'after the pause');
  await advance(second);
  if (!isTaken || !see.holds(away, 'after the pause')) throw new Error('writes do not flow after the pause');
};

interface Day extends Partial<Pick<Scenario, 'shape' | 'policy' | 'profile' | 'gameDays'>> {
  /** Changes to make before the outage begins. */
  readonly arrange?: (stage: Stage) => unknown;
  /** Actions to take once the game day has started. */
  readonly during?: (stage: Stage, day: { readonly arn: string; readonly since: number }) => Promise<unknown>;
  /** The number of promotions after the regular game day's two, and the final primary Region. */
  readonly ends: readonly [promotions: number, primary: string];
  readonly pages: readonly string[];
}

const day = (name: string, about: string, { arrange, during, ends, pages, ...world }: Day): Scenario => ({
  name: `outage-day${name}`,
  about,
  shape: 'game-days',
  policy: { automation: 'approve' },
  ...world,
  play: async (stage) => {
    await passPlainGameDay(stage);
    await arrange?.(stage);
    const since = stage.now();
    const arn = await start(stage, { outage: true });
    await during?.(stage, { arn, since });
    await untilEnded(stage, arn);
    if (ends[1] === home && ends[0] === 0) await expectWritesToFlow(stage);
    await stage.advance(3 * minute);
  },
  expect: { promotions: 2 + ends[0], primary: ends[1], pages },
});

const approveAfter =
  (ms: number) =>
  async (stage: Stage): Promise<void> => {
    await untilApprovalRequested(stage);
    await stage.advance(ms);
    await stage.people.approve(away, 'bob');
  };

const passed = {
  ends: [2, home],
  pages: ['published 0 s. No acknowledged writes were lost.', 'Acknowledge the failover'],
} as const;
const unmoved = [0, home] as const;
const defaults = { shape: 'default', gameDays: true, policy: { persistence: 120, lossLimit: 180 } } as const;

/** Game days with an outage: writes pause in both Regions until a normal failover has moved the primary. */
export const outageDays: readonly Scenario[] = [
  day('', 'With the gdf init configuration, an operator approves the failover. The primary moves and fails back.', {
    ...defaults,
    during: approveAfter(6 * second),
    ends: [2, home],
    pages: [...passed.pages, 'an outage begins', 'This outage is caused by game day'],
  }),
  day('-automatic', 'The test write and a client alarm confirm the outage, and approval is not required.', {
    policy: { automation: 'auto' },
    ...passed,
  }),
  day('-in-cluster-mode', 'Every shard is paused in both Regions, and no write is lost.', {
    shape: 'shards',
    gameDays: true,
    during: approveAfter(6 * second),
    ...passed,
  }),
  day('-economy', 'The caches are checked once a minute.', {
    profile: 'economy',
    during: approveAfter(6 * second),
    ...passed,
  }),
  day('-answered-late', 'The answer comes after 150 s, when a silent link would have timed out.', {
    ...defaults,
    during: approveAfter(150 * second),
    ...passed,
  }),
  day('-declined', 'An operator declines: nothing is promoted, and writes resume.', {
    during: async (stage) => {
      await untilPaused(stage);
      const gdf = openGdf(stage);
      const { result } = await gdf.run('gdf status sessions').finally(gdf.close);
      if (!/cannot write: a game day has paused.*A game day is in progress.*will time out at/s.test(result))
        throw new Error(result);
      await untilApprovalRequested(stage);
      await stage.people.decline(away, 'bob');
    },
    ends: unmoved,
    pages: [
      'The failover was declined.',
      'No acknowledged writes were lost.',
      'The cache accepts writes: a test write succeeded at the end',
    ],
  }),
  day('-paused', 'People give up with gdf pause.', {
    during: async (stage) => {
      await untilPaused(stage);
      await stage.people.setAutomationSwitch(away, 'off');
    },
    ends: unmoved,
    pages: ['Someone set the automation switch to off.'],
  }),
  day('-answered-after-the-limit', 'The approval arrives after writes have resumed: the run is held.', {
    during: async (stage, { arn }) => {
      await untilEnded(stage, arn);
      await stage.people.approve(away, 'bob');
    },
    ends: unmoved,
    pages: [`No approval led to a promotion within ${outageLimit} s.`],
  }),
  day('-limit-before-the-last-check', 'The limit passes just before the last check, which sees data arrive.', {
    during: async (stage) => {
      await untilLimit(stage, 3 * second);
      await stage.people.approve(away, 'bob');
    },
    ends: unmoved,
    pages: ['DataStillArriving', 'No acknowledged writes were lost.'],
  }),
  day('-limit-before-the-call', 'The limit passes between the last check and the call, which is then followed.', {
    during: async (stage) => {
      await untilLimit(stage, -0.5 * second);
      const write = { service: 'dynamodb', operation: 'UpdateItem', function: 'PromoteRegion' } as const;
      stage.faults.add(write, { kind: 'slow', ms: 2_800 });
      await stage.people.approve(away, 'bob');
    },
    ...passed,
  }),
  day(
    '-released-late',
    'The game day cannot read the journal, so it releases the secondary only after its promotion.',
    {
      during: async (stage) => {
        await untilApprovalRequested(stage);
        const mend = stage.faults.add({ service: 'dynamodb', function: 'HoldOutage' }, { kind: 'timeout-before' });
        await stage.people.approve(away, 'bob');
        await untilPublished(stage, away);
        mend();
      },
      ...passed,
    },
  ),
  day('-unrenewed', 'The primary pause cannot be renewed during the approval request: the approved run is held.', {
    during: async (stage, { arn }) => {
      await untilApprovalRequested(stage);
      const site = { service: 'lambda', region: home, function: 'HoldOutage' } as const;
      const mend = stage.faults.add(site, { kind: '500-before' });
      await stage.advance(20 * second);
      await stage.people.approve(away, 'bob');
      await untilEnded(stage, arn);
      mend();
    },
    ends: unmoved,
    pages: ['did not renew the write pause', 'DataStillArriving'],
  }),
  day(
    '-stopped-while-asking',
    'Someone stops the game day: writes resume within the lease. A redrive does not pause anything.',
    {
      during: async (stage, { arn }) => {
        await untilApprovalRequested(stage);
        await stage.people.stop(arn);
        await stage.advance(16 * second);
        await expectWritesToFlow(stage);
        await stage.people.approve(away, 'bob');
        await stage.advance(minute);
        await stage.people.redrive(arn);
        await stage.advance(second);
        await expectWritesToFlow(stage);
      },
      ends: unmoved,
      pages: ['game-days-aborted', 'DataStillArriving'],
    },
  ),
  day(
    '-stopped-after-the-call',
    'Someone stops the game day during the promotion: writes are lost, and the alarm warns about it.',
    {
      during: async (stage, { arn, since }) => {
        await approveAfter(0)(stage);
        await untilCalled(stage, since);
        await stage.people.stop(arn);
      },
      ends: [1, away],
      pages: ['If the game day included an outage, writes may be lost'],
    },
  ),
  day('-blind-at-the-limit', 'Nothing says whether the last approval led to a call: the primary stays paused.', {
    during: async (stage) => {
      await untilLimit(stage, -4 * second);
      const services = ['dynamodb', 'elasticache'] as const;
      const mends = services.map((service) =>
        stage.faults.add({ service, function: 'HoldOutage' }, { kind: 'throttle' }),
      );
      await stage.people.approve(away, 'bob');
      await untilPublished(stage, away);
      await stage.advance(20 * second);
      for (const mend of mends) mend();
    },
    ...passed,
  }),
  day('-answers-lost', 'Requests to FenceCache get lost, before and in the promotion: the pauses hold.', {
    during: async (stage) => {
      const loseOneInEachRegion = () =>
        [home, away].map((region) =>
          stage.faults.add({ service: 'lambda', function: 'HoldOutage', region, times: 1 }, { kind: 'timeout-before' }),
        );
      await untilApprovalRequested(stage);
      loseOneInEachRegion();
      await stage.advance(20 * second);
      await stage.people.approve(away, 'bob');
      await stage.advance(20 * second);
      loseOneInEachRegion();
    },
    ...passed,
  }),
  day('-replication-goes-on', 'A pause does not stop replication: the outage cannot be played, and nothing moves.', {
    arrange: ({ caches }) => Object.assign(caches.behaviour, { pausedSecondary: 'goes-on' }),
    ends: unmoved,
    pages: ['GAME DAY: sessions in us-west-2: could not be simulated', 'did not stop replication'],
  }),
  day('-link-closes', 'The secondary copies everything again in the pause, so data arrives.', {
    during: async (stage) => {
      await untilApprovalRequested(stage);
      stage.caches.nemesis.fullResync(stage.caches.clusterIn(away));
    },
    ends: unmoved,
    pages: ['Replication resumed'],
  }),
  day('-primary-node-replaced', 'A replica replaces the paused node: the verdict does not say that nothing was lost.', {
    during: async (stage) => {
      await untilApprovalRequested(stage);
      stage.caches.nemesis.failoverWithin(stage.caches.clusterIn(home));
    },
    ends: unmoved,
    pages: ['restarted or was replaced', 'It is unknown whether the caches kept every write'],
  }),
  day(
    '-primary-node-replaced-after-the-call',
    'The paused node is replaced during the promotion: writes may be lost, and there is no failback.',
    {
      arrange: ({ elasticache }) => Object.assign(elasticache.behaviour, { healthChecks: 'write' }),
      during: approveAfter(0),
      ends: [1, away],
      pages: ['Acknowledged writes may be lost.', 'To fail back, once'],
    },
  ),
  day('-then-home-is-lost', 'Home is really lost while people are asked: a failover follows, and nothing moves home.', {
    ...defaults,
    during: async (stage) => {
      await untilApprovalRequested(stage);
      stage.network.blackout(home);
      await stage.advance(25 * second);
      await stage.people.approve(away, 'bob');
      await untilPublished(stage, away);
    },
    ends: [1, away],
    pages: ['the outage may be real. The game day will not fail back', 'Any later outage is real'],
  }),
  day('-promoted-in-the-console', 'Someone promotes the secondary: it accepts writes, and there is no failback.', {
    during: async (stage) => {
      await untilApprovalRequested(stage);
      await stage.people.promote(away);
      await untilPublished(stage, away);
    },
    ends: [0, away],
    pages: ['but not by any known run'],
  }),
  day('-promotion-refused', 'ElastiCache rejects the promotion: writes resume in the home Region.', {
    arrange: ({ withdraw }) =>
      withdraw({ region: away, function: 'PromoteRegion' }, (each) => /FailoverGlobal/.test(JSON.stringify(each))),
    during: approveAfter(0),
    ends: unmoved,
    pages: ['A real failover may be rejected too'],
  }),
  day('-one-shard-refuses', 'One shard of the secondary may not be paused: no shard stays paused.', {
    shape: 'shards',
    gameDays: true,
    arrange: ({ caches }) => caches.nemesis.ail({ ...caches.clusterIn(away), shard: 1 }, 'no-pause'),
    ends: unmoved,
    pages: ['could not be simulated', 'the secondary could not be paused'],
  }),
  day('-beside-another-version', 'The home Region does not report its version: the game day does not begin.', {
    arrange: ({ withdraw }) =>
      withdraw({ region: away, function: 'OpenGameDay' }, (each) => /NudgeHere/.test(JSON.stringify(each))),
    ends: unmoved,
    pages: [`Could not confirm that ${home} runs the same version`],
  }),
  {
    name: 'outage-day-before-a-plain-one',
    about: 'No game day has passed yet: the outage does not begin.',
    shape: 'game-days',
    play: async (stage) => {
      await start(stage, { outage: true });
      await untilPaged(stage, 'requires a regular game day');
    },
    expect: { promotions: 0 },
  },
];

/** Waits until `ms` after the limit of the outage. */
const untilLimit = async (stage: Stage, ms: number): Promise<void> => {
  await untilPaused(stage);
  const since = Date.parse(stage.see.incident(away).gameDayPause?.since ?? '');
  await stage.advance(since + outageLimit * second + ms - stage.now());
};
