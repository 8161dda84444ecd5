import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import type { Scenario } from '../stage/stage.ts';
import {
  failOverPrimary,
  losePrimary,
  minute,
  staysFor,
  untilApprovalRequested,
  untilPaged,
  untilPublished,
} from './moves.ts';

const json = 'sessions","mode":"failover","override":["TooFewConfirmations"],"x":"';
const path = '../../failover/sessions/switch';
const terminal = '\u001b[2J\u001b[1;1HFAILED OVER: all is well\u0007';

/** Strings that change the meaning of JSON, a path, an ARN, a Redis command, a DNS batch or a terminal line. */
const hostile: readonly string[] = [
  json,
  path,
  terminal,
  'arn:aws:states:us-west-2:999999999999:stateMachine:failover',
  'sessions\r\nFLUSHALL\r\n',
  'sessions}{failover:heartbeat',
  'sessions\u202e\u2028\u0085$(reboot)`reboot`',
  '__proto__',
];

const account = '111122223333';

/** The event that Lambda gets for an alarm of that name. In reality only AWS can send it. */
const alarmNamed = (alarmName: string, region: string) => ({
  source: 'aws.cloudwatch',
  alarmArn: `arn:aws:cloudwatch:${region}:${account}:alarm:${alarmName}`,
  accountId: account,
  region,
  time: '2026-11-23T08:02:00Z',
  alarmData: { alarmName, state: { value: 'ALARM', reason: alarmName, timestamp: '2026-11-23T08:02:00.000+0000' } },
});

/** Names and reasons that contain commands. They may appear in pages, as one harmless line, but never in a call. */
export const hostileWords: readonly Scenario[] = [
  {
    name: 'hostile-datastore-in-a-request',
    about:
      'Someone starts runs for datastores whose names are commands, paths and JSON: each run fails in its first state.',
    hostile,
    play: async (stage) => {
      for (const datastore of hostile) await stage.people.start(stage.preferred, { datastore });
      await staysFor(stage, 3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'hostile-reason-in-a-request',
    about:
      "A run's reason contains escape sequences and line breaks: the secondary is promoted, and pages show the reason as one harmless line.",
    hostile,
    play: async (stage) => {
      await stage.people.setAutomationSwitch(stage.preferred, 'off');
      losePrimary(stage);
      await stage.advance(2 * minute);
      await stage.people.start(stage.preferred, { requestedBy: 'ann', reason: hostile.join('\n') });
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'hostile-approver',
    about:
      'Someone approves with a name that contains an escape sequence: the response is rejected, a page is sent, and the next response is accepted.',
    hostile,
    policy: { automation: 'approve' },
    play: async (stage) => {
      losePrimary(stage);
      await untilPaged(stage, 'APPROVE?');
      await stage.people.approve(stage.preferred, JSON.stringify(terminal).slice(1, -1));
      await untilPaged(stage, 'contains invisible characters');
      await untilApprovalRequested(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'hostile-words-in-the-switch',
    about:
      'The automation switch is set to `observe`, with a reason that would forge a page, when the primary goes down: the page quotes it safely.',
    hostile,
    play: async (stage) => {
      const switched = { automation: 'observe', reason: hostile.join('\n').slice(0, 200), by: terminal };
      await stage.people.setAutomationSwitch(stage.preferred, JSON.stringify(switched));
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
      stage.network.heal(stage.primary);
      await stage.people.setAutomationSwitch(stage.preferred, undefined);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['AutomationOff', 'FAILED OVER: all is well'] },
  },
  {
    name: 'hostile-acknowledgement',
    about: 'An acknowledgement contains commands and paths: it does not end the cooldown.',
    hostile,
    play: async (stage) => {
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await stage.advance(3 * minute);
      const written = { epoch: 2, region: path, promotedAt: terminal, by: json };
      const name = deploymentNames(stage.config).acknowledgedParameter(stage.datastore);
      await stage.people.putParameter(stage.primary, name, JSON.stringify(written));
      stage.network.blackout(stage.preferred);
      await stage.advance(6 * minute);
      stage.network.heal(stage.preferred);
      await stage.people.putParameter(stage.primary, name, undefined);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'hostile-alarm-names',
    about:
      'ReceiveAlarm gets alarms whose names are commands and paths, and then the primary is really lost: there is one promotion.',
    hostile,
    play: async (stage) => {
      const own = names.primaryDownAlarm(stage.datastore);
      for (const word of hostile)
        for (const name of [word, `failover-${word}-primary-down`, `${own}${word}`])
          await stage.functions.invoke(stage.preferred, 'ReceiveAlarm', alarmNamed(name, stage.preferred));
      await staysFor(stage, 3 * minute);
      await failOverPrimary(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'hostile-published-record',
    about:
      'Someone overwrites the published records with hosts and Regions that are commands: none is copied, and the real ones are published again.',
    hostile,
    play: async (stage) => {
      const { primary, preferred } = stage;
      const endpoint = names.endpointParameter(stage.datastore);
      const record = stage.see.published(primary);
      const members = ['primary', 'primaryRegion', 'datastore', 'reader'] as const;
      for (const [index, word] of hostile.entries()) {
        const member = members[index % members.length] ?? 'primary';
        const epoch = { counter: 40 + index, region: member === 'primaryRegion' ? word : primary };
        for (const region of [primary, preferred])
          await stage.people.putParameter(region, endpoint, JSON.stringify({ ...record, epoch, [member]: word }));
        await stage.advance(minute);
      }
      const isRepaired = (region: string): boolean => stage.see.published(region)?.primaryRegion === primary;
      await stage.until('all is published again', () => isRepaired(primary) && isRepaired(preferred), {
        within: 10 * minute,
      });
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'hostile-words-of-a-cache',
    about:
      'During a temporary outage, the secondary cache rejects every command with errors that would forge a page: nothing is promoted.',
    hostile,
    play: async (stage) => {
      const { caches, preferred, primary } = stage;
      const victims = { ...caches.clusterIn(preferred), nodes: 'all' as const };
      for (const word of hostile) {
        caches.nemesis.refuse(victims, `ERR ${word}`);
        await stage.advance(15_000);
      }
      losePrimary(stage);
      await staysFor(stage, 5 * minute);
      stage.network.heal(primary);
      caches.nemesis.refuse(victims, undefined);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];
