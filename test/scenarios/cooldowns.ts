import type { Scenario, Stage } from '../stage/stage.ts';
import { failOverPrimary, hour, minute, staysFor, untilPublished } from './moves.ts';

/** Loses the primary Region, waits until another one has replaced it, and brings it back. */
const replaced = async (stage: Stage): Promise<void> => {
  await failOverPrimary(stage);
  stage.network.heal(stage.primary);
  await staysFor(stage, 4 * minute);
};

/**
 * An operator acknowledges the promotion that a Region publishes, which ends its cooldown. `epoch` changes what they
 * write.
 */
const acknowledge = async (
  stage: Stage,
  { region = stage.primary, ...more }: { region?: string; epoch?: number } = {},
): Promise<void> => {
  const { epoch, promotedAt } = stage.see.published(region) ?? {};
  const written = { epoch: epoch?.counter, region: epoch?.region, promotedAt, by: 'ann', ...more };
  await stage.people.putParameter(region, '/failover/sessions/acknowledged', JSON.stringify(written));
};

/** The new primary also goes down. A second failover during the cooldown is held. */
export const cooldowns: readonly Scenario[] = [
  {
    name: 'cooldown-ends-while-it-is-bad',
    about: 'The new primary goes down during the cooldown and stays down: it is replaced once the cooldown has ended.',
    policy: { cooldown: 1200 },
    play: async (stage) => {
      await replaced(stage);
      stage.network.blackout(stage.preferred);
      await untilPublished(stage, stage.primary);
    },
    expect: { promotions: 2, primary: 'us-east-1', pages: ['CoolingDown'] },
  },
  {
    name: 'cooldown-acknowledged-while-it-holds',
    about:
      'The cooldown blocks a second failover until an operator acknowledges the first: the primary is then replaced.',
    play: async (stage) => {
      await replaced(stage);
      stage.network.blackout(stage.preferred);
      await staysFor(stage, 6 * minute);
      await acknowledge(stage);
      await untilPublished(stage, stage.primary);
    },
    expect: { promotions: 2, primary: 'us-east-1', pages: ['CoolingDown'] },
  },
  {
    name: 'cooldown-acknowledged-in-a-region-that-is-lost-later',
    about:
      'An operator acknowledges in the new primary Region while the old one is down. The old Region recovers, and takes over immediately when the new one goes down.',
    play: async (stage) => {
      await failOverPrimary(stage);
      await acknowledge(stage, { region: stage.preferred });
      stage.network.heal(stage.primary);
      await staysFor(stage, 4 * minute);
      stage.network.blackout(stage.preferred);
      await untilPublished(stage, stage.primary, 10 * minute);
    },
    expect: { promotions: 2, primary: 'us-east-1' },
  },
  {
    name: 'cooldown-acknowledged-for-another-promotion',
    about: 'The acknowledgement is for a different promotion: it is ignored, and the second failover is held.',
    play: async (stage) => {
      await replaced(stage);
      await acknowledge(stage, { epoch: 999_999_999 });
      stage.network.blackout(stage.preferred);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['CoolingDown'] },
  },
  {
    name: 'hold-then-bad-for-an-hour',
    about:
      'The automation switch blocks a failover for more than an hour: the page is repeated, and the secondary is promoted once the switch allows it.',
    play: async (stage) => {
      await stage.people.setAutomationSwitch(stage.preferred, 'observe');
      stage.network.blackout(stage.primary);
      await staysFor(stage, hour + 10 * minute);
      await stage.people.setAutomationSwitch(stage.preferred, undefined);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['AutomationOff'] },
  },
];
