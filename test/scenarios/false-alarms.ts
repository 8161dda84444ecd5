import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, staysFor, untilPaged, untilPublished } from './moves.ts';

const primaryDown = 'failover-sessions-primary-down';
const children = ['failover-sessions-data-arriving', 'failover-sessions-primary-reachable'];

const forceAll = async (stage: Stage): Promise<void> => {
  for (const name of [...children, primaryDown]) await stage.alarms.force(stage.preferred, name, 'ALARM');
};

/** Alarms that were forced, or that have a cause other than a Region outage. */
export const falseAlarms: readonly Scenario[] = [
  {
    name: 'forced-composite-then-real-loss',
    about:
      'Someone forces the composite alarm while the data is healthy: nothing is promoted. A real outage follows, and causes one promotion.',
    play: async (stage) => {
      await stage.alarms.force(stage.preferred, primaryDown, 'ALARM');
      await staysFor(stage, 3 * minute);
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: [`ALARM: "${primaryDown}"`] },
  },
  {
    name: 'forced-alarms-over-healthy-data',
    about:
      "Someone repeatedly forces every alarm into ALARM, forges client errors and starts runs: the alarms' underlying data is checked, and nothing is promoted.",
    play: async (stage) => {
      stage.alarms.clientsComplain(true);
      for (let times = 0; times < 10; times += 1) {
        await forceAll(stage);
        if (times % 3 === 0) await stage.people.start(stage.preferred, { requestedBy: 'alarm' });
        await staysFor(stage, 15 * second);
      }
      stage.alarms.clientsComplain(false);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'forced-ok-during-real-loss',
    about:
      'Someone forces all alarms to OK while the primary Region is down: Reconcile runs its own check, and the secondary is promoted.',
    play: async (stage) => {
      losePrimary(stage);
      for (const name of [...children, primaryDown]) await stage.alarms.force(stage.preferred, name, 'OK');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'heartbeat-writer-dead',
    about:
      'The heartbeat writer of the primary Region stops while clients are fine: data still arrives, nothing is promoted.',
    play: async (stage) => {
      stage.functions.setSchedule(stage.primary, 'Probe', false);
      await staysFor(stage, 8 * minute);
      stage.functions.setSchedule(stage.primary, 'Probe', true);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['failover-sessions-probe-ran'] },
  },
  {
    name: 'heartbeat-writer-dead-then-real-loss',
    about:
      'The heartbeat writer has been dead for minutes when its Region goes down: the loss is unknown, so nothing is promoted automatically.',
    play: async (stage) => {
      stage.functions.setSchedule(stage.primary, 'Probe', false);
      await staysFor(stage, 6 * minute);
      losePrimary(stage);
      await stage.advance(6 * minute);
      stage.functions.setSchedule(stage.primary, 'Probe', true);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'clients-fail-and-link-cut',
    about:
      'Clients fail during a network partition between the Regions: there are two confirmations, one of them external, so the secondary is promoted.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred);
      stage.alarms.clientsComplain(true);
      await untilPublished(stage);
      stage.alarms.clientsComplain(false);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'alarm-flapping-at-its-own-period',
    about: 'The primary Region flaps every ten seconds, which is the alarm period: nothing is promoted.',
    play: async (stage) => {
      for (let times = 0; times < 30; times += 1) {
        losePrimary(stage);
        await staysFor(stage, 10 * second);
        stage.network.heal(stage.primary);
        await staysFor(stage, 10 * second);
      }
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'probe-of-the-heir-dead-during-loss',
    about:
      'Probe is not running in the secondary Region when the primary goes down: a page is sent. When Probe resumes, the possible loss exceeds the limit, so approval is requested.',
    play: async (stage) => {
      stage.functions.setSchedule(stage.preferred, 'Probe', false);
      await stage.advance(2 * minute);
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
      stage.functions.setSchedule(stage.preferred, 'Probe', true);
      await untilPaged(stage, 'Your approval overrides LossAboveLimit');
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['failover-sessions-probe-ran'] },
  },
];
