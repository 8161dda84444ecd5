import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, untilPaged, untilPublished, untilPublishedWithApproval } from './moves.ts';

const standby = 'us-west-2';
const promoted = { promotions: 1, primary: standby };

/** Waits until a queue message has started a check in the secondary Region. */
const untilDelivered = ({ until, see, now }: Stage): Promise<void> => {
  const from = now();
  return until('the queue starts a check', () => (see.probe(standby)?.queueDueAt ?? 0) > from, { within: 5 * minute });
};

const withQueue = (scenario: Omit<Scenario, 'profile'>): Scenario => ({
  ...scenario,
  name: `queue-${scenario.name}`,
  profile: 'fast',
});

/** Faults in the queue that schedules the checks of the `fast` profile. */
export const queue: readonly Scenario[] = [
  withQueue({
    name: 'repeats-and-is-late',
    about:
      'Three in ten messages arrive twice, and all arrive up to 5 s late: they still start the checks, and a failed primary is replaced.',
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
      "The secondary Region's queue has been down for four minutes when the primary Region fails: Probe runs its checks without the queue, and the secondary is promoted without approval.",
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
      "The secondary Region's queue fails in the two minutes before the primary Region does: the unknown loss may require approval, and the secondary is promoted.",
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
    about: 'The queue is down for three minutes and then delivers its backlog: the late messages do not start checks.',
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
      'Probe is not allowed to send to its queue: it runs its checks without the queue, the problem is paged but not as an outage, and the queue starts checks again once the permission is restored.',
    pace: { writeEveryMs: minute, lookEveryMs: minute },
    play: async (stage) => {
      const giveBack = stage.withdraw({ region: standby, function: 'Probe' }, ({ sid }) => sid === 'QueueChecks');
      await stage.advance(8 * minute);
      // The hourly readiness check runs immediately if the journal has no record of one.
      stage.journals.forget(standby, 'reconcile');
      await untilPaged(stage, 'QueueSilent', 15 * minute);
      giveBack();
      await untilDelivered(stage);
    },
    expect: { promotions: 0, pages: ['QueueSilent'] },
  }),
];
