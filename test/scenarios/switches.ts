import type { Scenario, Stage } from '../stage/stage.ts';
import {
  type AutomaticStep,
  afterStep,
  hour,
  kebab,
  losePrimary,
  minute,
  second,
  staysFor,
  untilPaged,
  untilPublished,
} from './moves.ts';

/** The automation switch is turned off between two steps of a run, and on again five minutes later. */
const offAfter = (step: AutomaticStep): Scenario => ({
  name: `switch-off-after-${kebab(step)}`,
  about: `The automation switch is turned off right after ${step}, and on again five minutes later: nothing is changed in the meantime, and then the failover is finished, with one promotion.`,
  play: async (stage) => {
    let isOff = false;
    afterStep(stage, { step }, async () => {
      await stage.people.setAutomationSwitch(stage.preferred, 'off');
      isOff = true;
    });
    losePrimary(stage);
    // Otherwise Route 53 could not change the record, whatever the switch says.
    stage.network.route53('up');
    await stage.until(`${step} has ended`, () => isOff, { within: hour });
    await stage.advance(5 * minute);
    await stage.people.setAutomationSwitch(stage.preferred, undefined);
    await untilPublished(stage);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

const whileSwitch = async (stage: Stage, value: string, lasts = 6 * minute): Promise<void> => {
  await stage.people.setAutomationSwitch(stage.preferred, value);
  losePrimary(stage);
  await staysFor(stage, lasts);
};

/** The switch parameter, with which operators limit automation at runtime. */
export const switches: readonly Scenario[] = [
  {
    name: 'switch-off-during-a-loss',
    about:
      'The automation switch is off when the primary Region is lost: nothing is promoted, a page is sent, and the secondary is promoted once it is on.',
    play: async (stage) => {
      await whileSwitch(stage, 'off');
      await stage.people.setAutomationSwitch(stage.preferred, undefined);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['OutageIgnored'] },
  },
  {
    name: 'switch-off-and-the-cache-returns-empty',
    about:
      'The primary cache is down while the automation switch is off, and comes back empty: the last page reports the loss.',
    play: async (stage) => {
      await stage.people.setAutomationSwitch(stage.preferred, 'off');
      await stage.advance(5 * minute);
      stage.caches.kill(stage.primary);
      await untilPaged(stage, 'OutageIgnored');
      stage.caches.restart(stage.primary);
      await untilPaged(stage, "us-west-2 has seen no sign of the cache's outage since", 6 * minute);
      await untilPaged(stage, 'Repopulate it', minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'switch-forgotten-during-a-loss',
    about:
      'The automation switch stays off for more than an hour of an outage: a page is sent, and is repeated after an hour.',
    play: async (stage) => {
      await whileSwitch(stage, 'off', hour + 10 * minute);
      const pages = stage.see.pages().filter(({ detail }) => String(detail?.subject).includes('OutageIgnored'));
      if (pages.length < 2) throw new Error(`people were paged ${pages.length} times in an hour`);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['OutageIgnored'] },
  },
  {
    name: 'switch-with-nonsense-during-a-loss',
    about:
      'The automation switch has an invalid value when the primary Region goes down: it counts as off, and nothing is promoted. After the outage, the switch is paged separately.',
    play: async (stage) => {
      await whileSwitch(stage, '{"automation":');
      await untilPaged(stage, 'AutomationOff: the switch cannot be read', minute);
      stage.network.heal(stage.primary);
      await untilPaged(stage, 'SwitchUnreadable', 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'switch-unreadable-during-a-loss',
    about:
      'The automation switch cannot be read when the primary Region is lost: that counts as off, until it can be read.',
    play: async (stage) => {
      const heal = stage.faults.add(
        { service: 'ssm', region: stage.preferred, callers: 'functions' },
        { kind: 'deny' },
      );
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
      heal();
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'switch-with-an-end',
    about:
      'The automation switch is off until a set time: nothing is promoted before it, and the secondary is promoted after it.',
    play: async (stage) => {
      const until = new Date(stage.now() + 10 * minute).toISOString();
      const value = JSON.stringify({ automation: 'off', reason: 'maintenance', by: 'ann', until });
      await stage.people.setAutomationSwitch(stage.preferred, value);
      losePrimary(stage);
      await staysFor(stage, 10 * minute - second);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'switch-off-in-the-lost-region-only',
    about:
      'The automation switch of the lost primary Region is off: the secondary Region reads its own switch only, and is promoted.',
    play: async (stage) => {
      await stage.people.setAutomationSwitch(stage.primary, 'off');
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', converges: false },
  },
  {
    name: 'switch-turned-to-and-fro',
    about:
      'The automation switch is turned off and on every ten seconds while the primary Region is lost: there is one promotion.',
    play: async (stage) => {
      losePrimary(stage);
      for (let times = 0; times < 30; times += 1) {
        await stage.people.setAutomationSwitch(stage.preferred, times % 2 === 0 ? 'off' : 'auto');
        await stage.advance(10 * second);
      }
      await stage.people.setAutomationSwitch(stage.preferred, undefined);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  offAfter('AssessHealth'),
  offAfter('PromoteRegion'),
  offAfter('PublishParameters'),
];
