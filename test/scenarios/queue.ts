import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, untilPaged, untilPublished, untilPublishedWithApproval } from './moves.ts';

const standby = 'us-west-2';
const promoted = { promotions: 1, primary: standby };

/** Waits until a message of the queue has started a check in the secondary. */
const untilDelivered = ({ until, see, now }: Stage): Promise<void> => {
  const from = now();
  return until('the queue starts a check', () => (see.probe(standby)?.queueDueAt ?? 0) > from, { within: 5 * minute });
};

const withQueue = (scenario: Omit<Scenario, 'profile'>): Scenario => ({
  ...scenario,
  name: `queue-${scenario.name}`,
  profile: 'fast',
});

/** The queue that times the checks of `fast` misbehaves. */
export const queue: readonly Scenario[] = [
  withQueue({
    name: 'repeats-and-is-late',
    about:
      'Three in ten messages arrive twice, and all up to 5 s late: they start the checks all the same, and a lost primary is replaced.',
    play: async (stage) => {
      Object.assign(stage.functions.queue, { duplicate: 0.3, lateMs: 5 * second });
      await stage.advance(2 * minute);
      await untilDelivered(stage);
      losePrimary(stage);
      await untilPublishedWithApproval(stage);
    },
    expect: promoted,
  }),
  withQueue({
    name: 'dead-in-a-loss',
    about:
      'The queue of the secondary has been dead for four minutes when the primary Region is lost: Probe checks by itself, and the secondary is promoted without a question.',
    play: async (stage) => {
      stage.functions.queue.stalled.add(standby);
      await stage.advance(4 * minute);
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { ...promoted, movedWithin: 7 * minute },
  }),
  withQueue({
    name: 'dies-just-before-a-loss',
    about:
      'The queue of the secondary dies within the two minutes before the primary Region is lost: people may be asked about the unknown loss, and the secondary is promoted.',
    play: async (stage) => {
      stage.functions.queue.stalled.add(standby);
      await stage.advance(stage.random() * 2 * minute);
      losePrimary(stage);
      await untilPublishedWithApproval(stage);
    },
    expect: promoted,
  }),
  withQueue({
    name: 'comes-back-with-a-backlog',
    about: 'The queue is dead for three minutes, and then delivers all that it has: the late messages start no check.',
    play: async (stage) => {
      stage.functions.queue.stalled.add(standby);
      await stage.advance(3 * minute);
      stage.functions.queue.stalled.clear();
      await stage.next(
        'a message is dropped',
        ({ detail }) => String(detail?.message).includes('message not on time'),
        { within: minute },
      );
      await untilDelivered(stage);
    },
    expect: { promotions: 0 },
  }),
  withQueue({
    name: 'denied',
    about:
      'Probe may not send to its queue: it checks by itself, people are paged about the obstacle and about no outage, and the queue starts checks again once it may send.',
    pace: { writeEveryMs: minute, lookEveryMs: minute },
    play: async (stage) => {
      const giveBack = stage.withdraw({ region: standby, function: 'Probe' }, ({ sid }) => sid === 'QueueChecks');
      await stage.advance(8 * minute);
      // The hourly check of readiness is made at once in a journal that knows of none.
      stage.journals.forget(standby, 'reconcile');
      await untilPaged(stage, 'QueueSilent', 15 * minute);
      giveBack();
      await untilDelivered(stage);
    },
    expect: { promotions: 0, pages: ['QueueSilent'] },
  }),
];
