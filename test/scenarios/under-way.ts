import { expectGdfOutput } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, untilPaged, untilPublished, untilSettled } from './moves.ts';

const home = 'us-east-1';
const away = 'us-west-2';

const pauseTooLate = async (stage: Stage): Promise<void> => {
  await stage.until('the call is noted', () => stage.see.incident(away).intent?.to === away, { within: 10 * minute });
  await stage.advance(5 * second);
  await expectGdfOutput(stage, 'gdf pause sessions', {
    status: 1,
    words: /automation is off.*a pause does not stop it.*gdf resume sessions/s,
  });
};

/** Commands that operators run while a promotion or game day is in progress. */
export const activity: readonly Scenario[] = [
  {
    name: 'pause-after-the-call-of-a-failover',
    about:
      'gdf pause reports that the promotion will continue, and the command that it prints restores writes although the run has stopped.',
    play: async (stage) => {
      losePrimary(stage);
      await pauseTooLate(stage);
      await untilPaged(stage, 'SwitchedOff');
      await expectGdfOutput(stage, 'gdf resume sessions', { status: 1, words: /deleted the switch/ });
      await untilPublished(stage, away, 2 * minute);
    },
    expect: { promotions: 1, primary: away },
  },
  {
    name: 'commands-during-a-game-day',
    about: 'gdf reports the cutover and the game day that are in progress, and a manual cutover ends the game day.',
    shape: 'game-days',
    play: async (stage) => {
      await stage.people.start(away, { soak: 60, requestedBy: 'schedule' }, { workflow: 'game-day' });
      await expectGdfOutput(stage, `gdf move --region ${home}`, {
        status: 1,
        words: /to us-west-2, then to us-east-1/,
      });
      await pauseTooLate(stage);
      await expectGdfOutput(stage, 'gdf resume sessions', { status: 0, words: /deleted the switch/ });
      await untilPublished(stage, away);
      await untilSettled(stage);
      await stage.advance(minute);
      await expectGdfOutput(stage, 'gdf pause sessions --dry-run', {
        status: 0,
        words: /cannot move the primary to us-east-1/,
      });
      await expectGdfOutput(stage, `gdf move --region ${away}`, { status: 1, words: /game day is running/ });
      await expectGdfOutput(stage, `gdf evacuate ${home} --failover`, {
        status: 1,
        words: /game day is running.*stop-execution/s,
      });
      await expectGdfOutput(stage, `gdf switchover --region ${home}`, {
        status: 0,
        words: /the game day will end without passing/,
      });
      await untilPaged(stage, 'Run the game day again', 3 * minute);
    },
    expect: { promotions: 2, primary: home },
  },
];
