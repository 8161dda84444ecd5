import { type CallSite, type Fault, matchesHandlerName, plainFaults } from '../../sandbox/faults.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, untilPaged, untilPublished } from './moves.ts';

/** Two minutes of `persistence`, two more if one check is lost, and the rest for the steps of the run. */
const movedWithin = 12 * minute;

/** The settings of users who set neither profile nor policy, except automation `auto`. */
const byDefault = (scenario: Omit<Scenario, 'profile'>): Scenario => ({
  ...scenario,
  name: `default-policy-${scenario.name}`,
  profile: 'economy',
});

const promoted = { promotions: 1, primary: 'us-west-2', movedWithin };

/** Loses the primary at a random moment between two checks of `Probe`, which are a minute apart. */
const loseAtAnyTime = async (stage: Stage): Promise<void> => {
  await stage.advance(stage.random() * minute);
  losePrimary(stage);
};

const faults: readonly Fault[] = [
  ...plainFaults.filter((kind) => kind !== 'deny').map((kind) => ({ kind })),
  { kind: 'slow', ms: 3 * second },
];

/** Adds one fault to one of the next `calls` calls. The seed chooses both. */
const addOneFault = (stage: Stage, calls: number, site: CallSite = {}): void => {
  const fault = faults[Math.floor(stage.random() * faults.length)] ?? { kind: 'throttle' };
  const nth = 1 + Math.floor(stage.random() * calls);
  stage.faults.add({ ...site, callers: 'functions', from: stage.preferred, nth }, fault);
};

const untilChecked = (stage: Stage) =>
  stage.next(
    'the preferred Region has made a check',
    ({ kind, name, region, detail }) =>
      kind === 'function' && region === stage.preferred && matchesHandlerName(name, 'Probe') && detail?.phase === 'end',
    { within: 2 * minute },
  );

/** Scenarios with the default profile and policy. All other scenarios use the demo's. */
export const defaultPolicy: readonly Scenario[] = [
  byDefault({
    name: 'one-bad-call',
    about:
      "The primary Region goes down, and one call by the secondary Region's functions fails: the secondary is promoted without approval.",
    play: async (stage) => {
      addOneFault(stage, 150);
      await loseAtAnyTime(stage);
      await untilPublished(stage);
    },
    expect: promoted,
  }),
  byDefault({
    name: 'one-bad-look',
    about:
      "The primary Region goes down, and one call by the secondary Region's Probe fails: the secondary is promoted without approval.",
    play: async (stage) => {
      addOneFault(stage, 12, { function: 'Probe' });
      await loseAtAnyTime(stage);
      await untilPublished(stage);
    },
    expect: promoted,
  }),
  byDefault({
    name: 'heartbeat-as-old-as-it-can-be',
    about:
      "Each heartbeat is written just after the secondary's check, the last one just before the primary Region goes down, and the secondary then misses one check: this is a single fault, so it is promoted and the two minutes are reported.",
    play: async (stage) => {
      stage.functions.setSchedule(stage.primary, 'Probe', false);
      for (let times = 0; times < 4; times += 1) {
        await untilChecked(stage);
        await stage.functions.invoke(stage.primary, 'Probe', { looks: 1 });
      }
      await stage.advance(second);
      losePrimary(stage);
      stage.functions.setSchedule(stage.preferred, 'Probe', false);
      await stage.advance(112 * second);
      await stage.functions.invoke(stage.preferred, 'Probe', { looks: 1 });
      stage.functions.setSchedule(stage.preferred, 'Probe', true);
      await untilPublished(stage);
      const { lastDelayMs = 0 } = stage.see.probe(stage.preferred) ?? {};
      if (lastDelayMs < 110 * second) throw new Error(`up to 2 min may be lost, and ${lastDelayMs} ms were reported`);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  }),
  byDefault({
    name: 'last-heartbeat-never-written',
    about: "The primary's Probe crashes a minute before its Region is lost: the secondary is promoted.",
    play: async (stage) => {
      stage.faults.add(
        { function: 'Probe', from: stage.primary, callers: 'functions', times: 1 },
        { kind: 'crash-before' },
      );
      await stage.advance(minute);
      await loseAtAnyTime(stage);
      await untilPublished(stage);
    },
    expect: { ...promoted, movedWithin: movedWithin + minute },
  }),
  byDefault({
    name: 'api-lost-before-the-region',
    about:
      'The ElastiCache API in the primary Region fails ten minutes before the rest of the Region: heartbeats continue, and the secondary is promoted without approval.',
    play: async (stage) => {
      stage.faults.add({ service: 'elasticache', region: stage.primary }, { kind: '500-before' });
      await stage.advance(10 * minute);
      await loseAtAnyTime(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  }),
  byDefault({
    name: 'alarms-lost',
    about:
      'Every alarm for the outage is lost in transit: Reconcile runs its own check every minute, and the secondary is promoted.',
    play: async (stage) => {
      stage.events.set({ dropRate: 1 });
      await loseAtAnyTime(stage);
      await untilPublished(stage);
    },
    expect: promoted,
  }),
  byDefault({
    name: 'clients-write-seldom',
    about:
      'The primary Region goes down while the witness is unresponsive, and clients write so rarely that some periods have no errors: the secondary is promoted without approval.',
    pace: { writeEveryMs: 12 * second, lookEveryMs: 5 * second },
    play: async (stage) => {
      stage.faults.add({ service: 'lambda', operation: 'Invoke', region: stage.witness }, { kind: '500-before' });
      await loseAtAnyTime(stage);
      await untilPublished(stage);
    },
    expect: promoted,
  }),
  byDefault({
    name: 'people-are-asked',
    about:
      'With the exact defaults, including `approve`: approval is requested when the primary Region goes down, and an operator gives it.',
    policy: { automation: 'approve' },
    play: async (stage) => {
      await loseAtAnyTime(stage);
      await untilPaged(stage, 'APPROVE?');
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: promoted,
  }),
];
