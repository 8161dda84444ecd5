import type { Scenario, Stage } from '../stage/stage.ts';
import {
  type AutomaticStep,
  afterStep,
  attempt,
  hour,
  kebab,
  losePrimary,
  minute,
  quietly,
  runningIn,
  untilApprovalRequested,
  untilPublished,
} from './moves.ts';

/** Loses the primary, and stops the run after a step. Returns the ARN of the stopped run. */
const stopAfter = async (stage: Stage, step: AutomaticStep): Promise<string> => {
  let stopped: string | undefined;
  afterStep(stage, { step }, async ({ detail }) => {
    const run = stage.see.executions(stage.preferred).find(({ name }) => name === detail?.execution);
    if (!run) throw new Error(`no run called ${detail?.execution}`);
    await attempt(() => stage.people.stop(run.arn));
    stopped = run.arn;
  });
  losePrimary(stage);
  await stage.until(`the run is stopped after ${step}`, () => stopped !== undefined, { within: 20 * minute });
  return stopped ?? '';
};

const stoppedAfter = (step: AutomaticStep): Scenario => ({
  name: `stopped-by-a-human-after-${kebab(step)}`,
  about: `An operator stops the run right after ${step}: Reconcile detects the outage or the promotion, and completes the failover with one promotion.`,
  play: async (stage) => {
    await stopAfter(stage, step);
    await untilPublished(stage);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

const redriven = (step: AutomaticStep): Scenario => ({
  name: `redriven-1-min-after-${kebab(step)}`,
  about: `A run that was stopped after ${step} is redriven a minute later: it changes nothing, because its evidence is old.`,
  play: async (stage) => {
    const arn = await stopAfter(stage, step);
    await stage.advance(minute);
    await attempt(() => stage.people.redrive(arn));
    await untilPublished(stage);
    await stage.advance(5 * minute);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/** Runs that operators stop, and redrive. */
export const stops: readonly Scenario[] = [
  stoppedAfter('AssessHealth'),
  stoppedAfter('PromoteRegion'),
  stoppedAfter('PublishParameters'),
  redriven('AssessHealth'),
  redriven('PromoteRegion'),
  {
    name: 'redriven-hours-later',
    about:
      'A run that was stopped before its promotion is redriven six hours after its outage, while everything is healthy: it promotes nothing.',
    pace: { writeEveryMs: minute, lookEveryMs: minute },
    play: async (stage) => {
      const arn = await stopAfter(stage, 'AssessHealth');
      stage.network.heal(stage.primary);
      await stage.advance(5 * minute);
      await quietly(stage, 6 * hour);
      await attempt(() => stage.people.redrive(arn));
      await stage.advance(5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'stopped-again-and-again',
    about: 'Operators stop every run as soon as it begins, for ten minutes: the next run promotes the secondary.',
    play: async (stage) => {
      losePrimary(stage);
      for (let times = 0; times < 60; times += 1) {
        await attempt(async () => stage.people.stop(runningIn(stage)));
        await stage.advance(10_000);
      }
      await untilPublished(stage);
    },
    expect: { primary: 'us-west-2' },
  },
  {
    name: 'stopped-while-people-are-asked',
    about:
      'An operator stops a run that is waiting for approval, and someone responds to the void request: a new run requests approval again, and that response is accepted.',
    policy: { automation: 'approve' },
    play: async (stage) => {
      losePrimary(stage);
      await untilApprovalRequested(stage);
      await stage.people.stop(runningIn(stage));
      await attempt(() => stage.people.approve(stage.preferred, 'ann'));
      await untilApprovalRequested(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
];
