import type { NodeCondition } from '../simulation/redis/model-redis.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import {
  afterStep,
  attempt,
  kebab,
  losePrimary,
  minute,
  staysFor,
  untilPaged,
  untilPublished,
  untilSettled,
} from './moves.ts';

const home = 'us-east-1';
const standby = 'us-west-2';

/** Operators start a switchover to a Region, by default to the other one. */
const switchOver = (
  stage: Stage,
  { to = stage.preferred, ...more }: Readonly<Record<string, unknown>> & { readonly to?: string } = {},
): Promise<string> => stage.people.start(to, { mode: 'switchover', requestedBy: 'ada', ...more });

/** A guard blocks a switchover: the page identifies the guard, and nothing changes. */
const held = (
  guard: string,
  about: string,
  arrange: (stage: Stage) => unknown,
  { to }: { readonly to?: string } = {},
): Scenario => ({
  name: `switchover-held-by-${kebab(guard)}`,
  about: `An operator starts a switchover, and ${about}: the run does not change anything, and reports why.`,
  play: async (stage) => {
    await arrange(stage);
    await switchOver(stage, to === undefined ? {} : { to });
    await untilPaged(stage, guard);
    await staysFor(stage, minute);
  },
  expect: { promotions: 0, primary: home },
});

const withCacheFault = (guard: string, about: string, ailment: NodeCondition): Scenario =>
  held(guard, about, ({ caches, primary }) => caches.nemesis.ail(caches.clusterIn(primary), ailment));

const steps = ['AssessHealth', 'SwitchOver', 'CheckPromotion', 'PublishParameters'] as const;

/** The same interruption after each of four steps. Clients must soon write again, and be led to the primary. */
const interrupted = (
  what: string,
  about: string,
  interrupt: (stage: Stage, execution: string) => unknown,
  expect?: NonNullable<Scenario['expect']>,
): readonly Scenario[] =>
  steps.map((step) => ({
    ...(expect && step !== 'AssessHealth' && { expect }),
    name: `switchover-${what}-after-${kebab(step)}`,
    about: `An operator starts a switchover, and ${about} right after ${step}: clients are pointed to the primary and can write.`,
    play: async (stage) => {
      let execution = '';
      let isDone = false;
      afterStep(stage, { step }, async () => {
        await attempt(async () => interrupt(stage, execution));
        isDone = true;
      });
      execution = await switchOver(stage);
      await stage.until('it was interrupted', () => isDone, { within: 5 * minute });
      await stage.advance(12 * minute);
    },
  }));

/** `SwitchOver` does not receive ElastiCache's response. */
const withLostResponse = (
  name: string,
  kind: 'timeout-before' | 'timeout-after' | 'crash-after',
  { about, expect }: Pick<Scenario, 'about' | 'expect'>,
): Scenario => ({
  name: `switchover-${name}`,
  about: `An operator starts a switchover, and ${about}`,
  play: async (stage) => {
    const call = { service: 'elasticache', operation: 'FailoverGlobalReplicationGroup', times: 1 } as const;
    stage.faults.add({ ...call, function: 'SwitchOver', callers: 'functions' }, { kind });
    stage.elasticache.delays.promotionWritable = 40_000;
    await switchOver(stage);
    await stage.advance(4 * minute);
  },
  ...(expect && { expect }),
});

/**
 * AWS does not document the order in which ElastiCache moves a healthy primary, or how its health checks treat a
 * primary with paused writes.
 */
const where = (
  name: string,
  behaviour: Partial<Stage['elasticache']['behaviour']>,
  { about, expect }: Pick<Scenario, 'about' | 'expect'>,
): Scenario => ({
  name: `switchover-where-${name}`,
  about: `An operator switches over and back, and ${about}`,
  play: async (stage) => {
    Object.assign(stage.elasticache.behaviour, behaviour);
    await switchOver(stage);
    await untilPublished(stage);
    await untilSettled(stage);
    await switchOver(stage, { to: home });
    await untilPublished(stage, home);
    await stage.advance(minute);
  },
  ...(expect && { expect }),
});

const nothingLost = { promotions: 1, primary: standby, pages: ['No acknowledged writes were lost.'] };

/** Switchovers: operators move a healthy primary. */
export const switchovers: readonly Scenario[] = [
  {
    name: 'switchover',
    about: 'An operator switches over a healthy primary: writes are paused, and none are lost.',
    play: async (stage) => {
      await switchOver(stage);
      await untilPublished(stage);
      await stage.advance(minute);
    },
    expect: {
      promotions: 1,
      primary: standby,
      pages: ['SWITCHED OVER: sessions in us-west-2', 'No acknowledged writes were lost.'],
    },
  },
  {
    name: 'switchover-there-and-back',
    about: 'An operator switches over to the other Region and back with the same request: no writes are lost.',
    play: async (stage) => {
      await switchOver(stage);
      await untilPublished(stage);
      await untilSettled(stage);
      await switchOver(stage, { to: home });
      await untilPublished(stage, home);
      await stage.advance(minute);
    },
    expect: { promotions: 2, primary: home, pages: ['SWITCHED OVER: sessions in us-east-1'] },
  },
  {
    name: 'switchover-then-loss',
    about:
      'The new primary goes down minutes after a switchover: there is no cooldown, so the home Region takes over automatically.',
    play: async (stage) => {
      await switchOver(stage);
      await untilPublished(stage);
      await stage.advance(5 * minute);
      stage.network.blackout(standby);
      await untilPublished(stage, home);
    },
    expect: { promotions: 2, primary: home },
  },
  {
    name: 'switchover-then-loss-while-it-settles',
    about:
      'The new primary goes down while the group is still `modifying`: the home Region waits for that to end and then takes over.',
    play: async (stage) => {
      await switchOver(stage);
      await untilPublished(stage);
      await stage.advance(minute);
      stage.network.blackout(standby);
      await untilPublished(stage, home, 10 * minute);
    },
    expect: { promotions: 2, primary: home },
  },
  {
    name: 'switchover-of-shards',
    about:
      'An operator switches over a healthy primary with three shards: writes are paused on each shard, and none are lost.',
    shape: 'shards',
    play: async (stage) => {
      await switchOver(stage);
      await untilPublished(stage);
      await stage.advance(minute);
    },
    expect: { promotions: 1, primary: standby, pages: ['No acknowledged writes were lost.'] },
  },
  {
    name: 'switchover-without-a-fence',
    about:
      'An operator switches over a healthy primary without pausing writes: some may be lost, and the page says so.',
    play: async (stage) => {
      await switchOver(stage, { fence: false });
      await untilPublished(stage);
      await stage.advance(minute);
    },
    expect: { promotions: 1, primary: standby, pages: ['Acknowledged writes may be lost. See the reason below.'] },
  },
  {
    name: 'switchover-tried-first',
    about: 'An operator performs a dry run of a switchover: it reports the plan, and nothing changes.',
    play: async (stage) => {
      await switchOver(stage, { dryRun: true });
      await untilPaged(stage, 'writes are paused until');
      await staysFor(stage, minute);
    },
    expect: { promotions: 0, primary: home, pages: ['DRY RUN, nothing changed: sessions in us-west-2'] },
  },
  held('AlreadyPrimary', 'start it where the primary is already', () => {}, { to: home }),
  held('AutomationOff', 'the automation switch is off', ({ people, preferred }) =>
    people.setAutomationSwitch(preferred, 'off'),
  ),
  withCacheFault('FenceForbidden', 'the cache user does not have permission to pause clients', 'no-pause'),
  withCacheFault('EngineTooOld', 'the engine is older than 6.2.6', 'old-engine'),
  withCacheFault('CacheFull', 'the cache is full', 'oom'),
  held('FenceUnavailable', 'the run may not use FenceCache', (stage) =>
    stage.withdraw({ region: standby, function: 'AssessHealth' }, ({ sid }) => sid === 'FenceCaches'),
  ),
  {
    name: 'switchover-held-by-a-sleeping-function',
    about: 'Lambda has deactivated FenceCache in the Region that takes over: the page says so, and its advice works.',
    play: async (stage) => {
      stage.functions.deactivate(standby, 'FenceCache');
      await switchOver(stage);
      await untilPaged(stage, `FenceUnavailable: FenceCache in ${standby} was inactive`, minute);
      await stage.advance(2 * minute);
      await switchOver(stage);
      await untilPublished(stage);
      await stage.advance(minute);
    },
    expect: nothingLost,
  },
  {
    name: 'switchover-after-a-long-calm',
    about: 'No switchover happens for longer than Lambda keeps an idle function: FenceCache is still active.',
    profile: 'economy',
    pace: { writeEveryMs: 20_000, lookEveryMs: 20_000 },
    play: async (stage) => {
      stage.functions.idleness.inactiveAfterMs = 65 * minute;
      await stage.advance(66 * minute);
      await switchOver(stage);
      await untilPublished(stage, standby, 5 * minute);
      await stage.advance(minute);
    },
    expect: nothingLost,
  },
  {
    name: 'switchover-home-too-soon',
    about: 'An operator fails back while ElastiCache is still settling: the run is held, and reports how long to wait.',
    play: async (stage) => {
      await switchOver(stage);
      await untilPublished(stage);
      await stage.advance(minute);
      await switchOver(stage, { to: home });
      await untilPaged(stage, 'ChangeInProgress', minute);
    },
    expect: { promotions: 1, primary: standby, pages: ['Start the switchover again in a few minutes'] },
  },
  {
    name: 'switchover-held-by-an-outage',
    about:
      'An operator starts a switchover while the primary Region is down: the run is held, and the failover continues.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(5_000);
      await switchOver(stage);
      await untilPaged(stage, 'OutageInProgress');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: standby },
  },
  withLostResponse('answer-is-lost', 'timeout-after', {
    about: "ElastiCache's response is lost: writes stay paused until the primary has moved, and none are lost.",
    expect: nothingLost,
  }),
  withLostResponse('crashes-after-its-call', 'crash-after', {
    about: 'SwitchOver crashes during its call: CheckPromotion keeps writes paused, and none are lost.',
    expect: nothingLost,
  }),
  withLostResponse('call-is-lost', 'timeout-before', {
    about: 'the call does not reach ElastiCache: once that is clear, clients write to the old primary again.',
    expect: { promotions: 0, primary: home, pages: ['PromotionRefused'] },
  }),
  where(
    'the-old-primary-steps-down-first',
    { promotionOrder: 'primary-first' },
    {
      about: 'the old primary steps down before the new one accepts writes: no writes are lost.',
      expect: { promotions: 2, primary: home, pages: ['No acknowledged writes were lost.'] },
    },
  ),
  where(
    'health-checks-write',
    { healthChecks: 'write' },
    {
      about:
        'a health check considers the paused node dead: its replica accepts writes, and the page claims only what was observed.',
      expect: { promotions: 2, primary: home },
    },
  ),
  ...interrupted('stopped', 'somebody stops the run', ({ people }, execution) => people.stop(execution), {
    promotions: 1,
    primary: standby,
    pages: ['SWITCHED OVER: sessions in us-west-2'],
  }),
  ...interrupted('loses-the-old-primary', 'its Region is lost', losePrimary),
  ...interrupted('loses-the-new-primary', 'the Region that takes over is lost', ({ network }) =>
    network.blackout(standby),
  ),
  ...interrupted('switched-off', 'the automation switch is turned off', ({ people, preferred }) =>
    people.setAutomationSwitch(preferred, 'off'),
  ),
];
