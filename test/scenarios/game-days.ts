import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilPaged, untilPublished, untilSettled } from './moves.ts';

const home = 'us-east-1';
const away = 'us-west-2';

const rehearse = (stage: Stage, more: Readonly<Record<string, unknown>> = {}): Promise<string> =>
  stage.people.start(away, more, { workflow: 'game-day' });

const held = (name: string, about: string, arrange: (stage: Stage) => unknown, why: string): Scenario => ({
  name: `game-day-held-${name}`,
  about: `A game day is started ${about}: it does not begin, and reports why.`,
  shape: 'game-days',
  play: async (stage) => {
    await arrange(stage);
    await rehearse(stage);
    await untilPaged(stage, why);
    await stage.advance(minute);
  },
  expect: { pages: ['GAME DAY: sessions in us-west-2: held'] },
});

/** Game days: the primary moves to the other Region and back, without an outage. */
export const gameDays: readonly Scenario[] = [
  {
    name: 'game-day',
    about:
      'In a game day, a test alarm is delivered but not acted on, the primary moves away and back, and no writes are lost.',
    shape: 'game-days',
    play: async (stage) => {
      await rehearse(stage, { requestedBy: 'ada' });
      await untilPaged(stage, 'GAME DAY');
      await stage.advance(minute);
      if (stage.see.pages().some(({ detail }) => String(detail?.subject).includes('primary-down')))
        throw new Error('the forced alarm paged people');
    },
    expect: { promotions: 2, primary: home, pages: ['GAME DAY: sessions in us-west-2: passed'] },
  },
  held('without-route-53', 'while Route 53 is down', ({ network }) => network.route53('down'), 'could not follow'),
  {
    name: 'game-day-with-a-short-soak',
    about:
      'The soak ends ten minutes before ElastiCache accepts another promotion: the game day waits and then passes.',
    shape: 'game-days',
    play: async (stage) => {
      stage.elasticache.delays.promotionSettled = 10 * minute;
      await rehearse(stage, { soak: 0 });
      await untilPaged(stage, 'GAME DAY');
      await stage.advance(minute);
    },
    expect: { promotions: 2, primary: home, pages: ['GAME DAY: sessions in us-west-2: passed'] },
  },
  {
    name: 'game-day-of-sleeping-functions',
    about:
      'Lambda has deactivated the functions of the game day: the workflow waits for each, and the game day passes.',
    shape: 'game-days',
    play: async (stage) => {
      for (const name of ['OpenGameDay', 'TryAlarmPath', 'MoveAway', 'WatchSoak', 'MoveHome', 'JudgeGameDay'])
        stage.functions.deactivate(away, name);
      for (const region of stage.regions) stage.functions.deactivate(region, 'SwitchOver');
      await rehearse(stage);
      await untilPaged(stage, 'GAME DAY');
      await stage.advance(minute);
    },
    expect: { promotions: 2, primary: home, pages: ['GAME DAY: sessions in us-west-2: passed'] },
  },
  {
    name: 'game-day-then-home-is-lost',
    about:
      'The home Region goes down while a game day has moved the primary away: clients keep writing, and the game day reports where the primary is.',
    shape: 'game-days',
    play: async (stage) => {
      await rehearse(stage);
      await untilPublished(stage, away);
      await stage.advance(3 * minute);
      stage.network.blackout(home);
      await untilPaged(stage, 'GAME DAY');
      await stage.advance(minute);
    },
    expect: {
      promotions: 1,
      primary: away,
      pages: ['us-west-2 is the primary and accepted the last test write', 'To fail back, once'],
    },
  },
  {
    name: 'game-day-then-away-is-lost',
    about: 'The Region that took over in a game day goes down: the home Region takes over automatically, as usual.',
    shape: 'game-days',
    play: async (stage) => {
      await rehearse(stage);
      await untilPublished(stage, away);
      await untilSettled(stage);
      stage.network.blackout(away);
      await untilPublished(stage, home);
      await stage.advance(5 * minute);
    },
    expect: { promotions: 2, primary: home },
  },
  held('by-an-outage', 'during an outage', losePrimary, 'is not responding'),
  held(
    'by-the-switch',
    'while the switch at home is off',
    ({ people }) => people.setAutomationSwitch(home, 'off'),
    `The automation switch in ${home} is`,
  ),
];
