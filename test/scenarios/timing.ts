import { names } from '../../functions/contract/names.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import {
  hour,
  losePrimary,
  minute,
  quietly,
  second,
  staysFor,
  untilPublished,
  untilPublishedWithApproval,
} from './moves.ts';

/** Alarms that arrive late, twice or never. */
export const deliveries: readonly Scenario[] = [
  {
    name: 'alarm-lost',
    about:
      'Seven in ten alarm and schedule events are lost: the remaining ones detect the outage, and there is one promotion.',
    play: async (stage) => {
      stage.events.set({ dropRate: 0.7 });
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'alarm-late-and-the-primary-is-back',
    about: 'The alarm of a short outage arrives when the primary is back: its data is read, and nothing is promoted.',
    play: async (stage) => {
      stage.events.set({ delayMs: 5 * minute });
      losePrimary(stage);
      await stage.advance(18 * second);
      stage.network.heal(stage.primary);
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'alarms-out-of-order',
    about: 'The events of two short outages and a real one arrive late, twice, in any order: one promotion.',
    play: async (stage) => {
      stage.events.set({ duplicate: 0.8, delayMs: 90 * second });
      for (let times = 0; times < 2; times += 1) {
        losePrimary(stage);
        await stage.advance(14 * second);
        stage.network.heal(stage.primary);
        await stage.advance(30 * second);
      }
      await stage.advance(3 * minute);
      losePrimary(stage);
      await untilPublished(stage);
      await stage.advance(5 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'alarm-replayed-hours-later',
    about: 'The alarm is delivered once more, two hours after the failover: its data is read, and nothing is promoted.',
    play: async (stage) => {
      losePrimary(stage);
      const firedAt = new Date(stage.now() + minute).toISOString();
      await untilPublished(stage);
      stage.network.heal(stage.primary);
      await quietly(stage, 2 * hour);
      for (const region of [stage.preferred, stage.primary])
        await stage.functions.invoke(region, 'ReceiveAlarm', alarmIn(stage, region, firedAt));
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
];

/** The event of the alarm "primary down", as CloudWatch sent it at `firedAt`. */
const alarmIn = ({ config, datastore }: Stage, region: string, firedAt: string) => {
  const alarmName = names.primaryDownAlarm(datastore);
  return {
    source: 'aws.cloudwatch',
    alarmArn: `arn:aws:cloudwatch:${region}:${config.account}:alarm:${alarmName}`,
    accountId: config.account,
    region,
    time: firedAt,
    alarmData: { alarmName, state: { value: 'ALARM', timestamp: firedAt } },
  };
};

type Who = 'primary' | 'preferred';

const skewedLoss = (who: Who, word: string, ms: number): Scenario => ({
  name: `clock-of-${who}-${word}`,
  about: `The ${who} Region's clock is ${word.replaceAll('-', ' ')} when the primary Region goes down: there is one promotion, which requires approval if the estimated loss is too large.`,
  play: async (stage) => {
    stage.clocks.skew(stage[who], ms);
    await stage.advance(3 * minute);
    losePrimary(stage);
    await untilPublishedWithApproval(stage);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/** Clocks that are wrong, or jump. */
export const clocks: readonly Scenario[] = [
  skewedLoss('primary', 'five-seconds-ahead', 5 * second),
  skewedLoss('preferred', 'two-minutes-ahead', 2 * minute),
  skewedLoss('preferred', 'two-minutes-behind', -2 * minute),
  {
    name: 'clock-jumps-ahead-during-a-blip',
    about:
      'The clock of the secondary Region jumps ten minutes ahead while the primary Region is down for ten seconds: nothing is promoted.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(5 * second);
      stage.clocks.skew(stage.preferred, 10 * minute);
      await stage.advance(5 * second);
      stage.network.heal(stage.primary);
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'clock-jumps-back-in-a-loss',
    about:
      'The clock of the secondary Region jumps five minutes back while the primary Region is lost: there is one promotion, later.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(15 * second);
      stage.clocks.skew(stage.preferred, -5 * minute);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
];
