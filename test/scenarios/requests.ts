import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, staysFor, untilPublished } from './moves.ts';

/** Runs that operators start. */
export const requests: readonly Scenario[] = [
  {
    name: 'dry-run-during-an-outage',
    about:
      'An operator starts one dry run while everything is healthy, and another while the primary Region is down and the automation switch is set to `observe`: nothing changes.',
    play: async (stage) => {
      await stage.people.start(stage.preferred, { mode: 'dry-run' });
      await stage.advance(minute);
      await stage.people.setAutomationSwitch(stage.preferred, 'observe');
      losePrimary(stage);
      await stage.advance(2 * minute);
      await stage.people.start(stage.preferred, { mode: 'dry-run' });
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'dry-run-beside-a-real-run',
    about: 'An operator starts a dry run while the automatic run is in progress: the secondary is still promoted.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.until('a run is under way', () => stage.see.incident(stage.preferred).claim !== undefined, {
        within: 10 * minute,
      });
      await stage.people.start(stage.preferred, { mode: 'dry-run' });
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'started-by-hand-in-calm',
    about:
      'An operator starts a run without overrides for a healthy datastore: it is held, and the page includes the override JSON.',
    play: async (stage) => {
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['"override"', 'DataStillArriving'] },
  },
  {
    name: 'started-by-hand-in-the-primary',
    about: 'An operator starts a run in the primary Region: nothing is promoted, and the primary is published again.',
    play: async (stage) => {
      await stage.people.start(stage.primary, { requestedBy: 'ann' });
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'started-by-hand-in-a-loss',
    about:
      'The automation switch is off, the primary Region is lost, and an operator starts a run: the secondary is promoted and published.',
    play: async (stage) => {
      await stage.people.setAutomationSwitch(stage.preferred, 'off');
      losePrimary(stage);
      await stage.advance(2 * minute);
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'two-people-start-at-once-in-one-region',
    about: 'Two operators start a run in the same second of an outage: there is one promotion.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(minute / 2);
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await stage.people.start(stage.preferred, { requestedBy: 'bob' });
      await untilPublished(stage);
      await stage.advance(3 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'started-with-another-primary-expected',
    about: 'An operator starts a run that expects a different primary: it is held.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.people.setAutomationSwitch(stage.preferred, 'observe');
      await stage.advance(2 * minute);
      await stage.people.start(stage.preferred, { requestedBy: 'ann', expectedPrimary: stage.preferred });
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['UnexpectedPrimary'] },
  },
  {
    name: 'started-with-mistakes',
    about:
      'Operators mistype the datastore, send a field that does not exist, and override guards without a name: each run fails in its first state, and changes nothing.',
    play: async (stage) => {
      const override = ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent'];
      const inputs = [{ datastore: 'sesions' }, { force: true }, { override }];
      for (const input of inputs) await stage.people.start(stage.preferred, input);
      await staysFor(stage, 3 * minute);
      const failed = stage.see.executions(stage.preferred).filter(({ status }) => status === 'FAILED');
      if (failed.length !== inputs.length) throw new Error(`${failed.length} of ${inputs.length} runs were refused`);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];
