import type { Scenario } from '../stage/stage.ts';
import {
  type AutomaticStep,
  afterStep,
  attempt,
  failOverPrimary,
  hour,
  kebab,
  losePrimary,
  minute,
  staysFor,
  untilPublished,
} from './moves.ts';

const third = 'eu-central-1';

/**
 * Operators promote the secondary in the console between two steps of our run. If they do so before our promotion call,
 * our run makes no call.
 */
const hereAfter = (step: AutomaticStep, promotions: 0 | 1): Scenario => ({
  name: `promoted-here-by-hand-after-${kebab(step)}`,
  about: `An operator promotes the secondary in the console right after ${step}: ${promotions === 0 ? 'our run does not call, and their promotion is published' : 'ElastiCache takes both calls for one'}.`,
  play: async (stage) => {
    afterStep(stage, { step }, () => attempt(() => stage.people.promote(stage.preferred)));
    losePrimary(stage);
    await untilPublished(stage);
  },
  expect: { promotions, primary: 'us-west-2' },
});

/**
 * If an operator promotes before our call, that promotion wins. After our call, either may win, and if ours has already
 * finished, theirs replaces it.
 */
const elsewhereAfter = (step: AutomaticStep, promotions: 0 | 1): Scenario => ({
  name: `promoted-elsewhere-by-hand-after-${kebab(step)}`,
  about: `Operators promote the third Region as soon as ${step} of the secondary has ended: ${promotions === 0 ? 'our run does not call' : 'our run does not call again'}, and every Region publishes the real primary.`,
  shape: 'three',
  play: async (stage) => {
    let tried = false;
    afterStep(stage, { step }, async () => {
      await attempt(() => stage.people.promote(third));
      tried = true;
    });
    losePrimary(stage);
    await stage.until('people have promoted', () => tried, { within: hour });
    await stage.advance(12 * minute);
  },
  expect: { promotions, ...(promotions === 0 && { primary: third }) },
});

/** Operators promote in the console, without our workflow. */
export const byHand: readonly Scenario[] = [
  {
    name: 'promoted-by-hand-here',
    about:
      'Operators promote the secondary in the console while everything is healthy: its Reconcile adopts and publishes it.',
    play: async (stage) => {
      await stage.people.promote(stage.preferred);
      await untilPublished(stage);
    },
    expect: { promotions: 0, primary: 'us-west-2' },
  },
  {
    name: 'promoted-by-hand-elsewhere',
    about: 'Operators promote the third Region in the console: it adopts itself, and the others copy its record.',
    shape: 'three',
    play: async (stage) => {
      await stage.people.promote(third);
      await untilPublished(stage, third);
    },
    expect: { promotions: 0, primary: third },
  },
  {
    name: 'promoted-by-hand-during-a-loss',
    about:
      'An operator receives an approval request but promotes the secondary in the console instead: Reconcile adopts it.',
    policy: { automation: 'approve' },
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(5 * minute);
      await stage.people.promote(stage.preferred);
      await stage.advance(6 * minute);
    },
    expect: { promotions: 0, primary: 'us-west-2' },
  },
  {
    name: 'promoted-by-hand-while-observing',
    about:
      'The automation switch is set to `observe` when the primary Region goes down and an operator promotes manually: nothing is published, and a page is sent.',
    play: async (stage) => {
      for (const region of stage.regions) await stage.people.setAutomationSwitch(region, 'observe');
      losePrimary(stage);
      await stage.advance(5 * minute);
      await stage.people.promote(stage.preferred);
      await stage.advance(6 * minute);
    },
    expect: { promotions: 0, primary: 'us-west-2', converges: false, pages: ['AutomationOff'] },
  },
  {
    name: 'promoted-by-hand-elsewhere-during-a-loss',
    about:
      'The primary Region goes down, and an operator promotes the third Region before our run has decided: our run stops and never reverses that promotion.',
    shape: 'three',
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(20_000);
      await stage.people.promote(third);
      await stage.advance(8 * minute);
    },
    expect: { promotions: 0, primary: third },
  },
  {
    name: 'failback-by-hand',
    about: 'The old primary Region is back, and minutes later operators promote it in the console: all Regions follow.',
    play: async (stage) => {
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await staysFor(stage, 6 * minute);
      await stage.people.promote(stage.primary);
      await untilPublished(stage, stage.primary);
    },
    expect: { promotions: 1, primary: 'us-east-1' },
  },
  {
    name: 'two-people-promote-two-regions',
    about:
      'Two operators promote two Regions within two seconds: ElastiCache accepts one of them, and all Regions follow.',
    shape: 'three',
    play: async (stage) => {
      await stage.people.promote(stage.preferred);
      await stage.advance(2_000);
      await attempt(() => stage.people.promote(third));
      await stage.advance(6 * minute);
    },
    expect: { promotions: 0 },
  },
  hereAfter('AssessHealth', 0),
  hereAfter('PromoteRegion', 1),
  elsewhereAfter('AssessHealth', 0),
  elsewhereAfter('PromoteRegion', 1),
  elsewhereAfter('PublishParameters', 1),
];
