import { expect, test } from '@jest/globals';
import type { Stage } from '../../../support/ports.ts';
import { endpointParameter, stage, switchParameter } from '../../../support/ports.ts';
import { failed, recordOf } from '../../../support/readings.ts';
import type { Change } from '../../../support/run.ts';
import {
  afterCall,
  arnOf,
  claimedBy,
  fails,
  publishedAs,
  really,
  setAutomationSwitch,
  unclaimed,
} from '../../../support/run.ts';
import { ago, configWith, east, endpointOf, instant, now, outside, sessions, west } from '../../../support/sessions.ts';
import { advanceOneMinute, calm, runReconcilePass } from './a-pass.ts';

const subjects = ({ pages }: Stage) => pages.map(({ subject }) => subject.replace(/^.*: /, ''));
const minutes = async (it: Stage, count: number): Promise<void> => {
  for (let minute = 0; minute < count; minute += 1) {
    await runReconcilePass(it);
    advanceOneMinute(it);
  }
};
/** us-west-2 is the primary for an unknown reason, and us-east-1 is still published. */
const unexplained = (): Stage => {
  const it = stage();
  it.reality.primary = west;
  return it;
};

test('a lasting difference is counted every minute and paged every hour', async () => {
  const it = unexplained();
  await minutes(it, 61);
  expect(it.pages).toHaveLength(2);
  expect(it.metrics.filter(({ name }) => name === 'DifferenceFound')).toHaveLength(61);
});

test('a page that SNS rejects is sent again in the next minute, and the memory is kept', async () => {
  const it = stage();
  publishedAs(recordOf(outside, 9, { primary: endpointOf(east) }))(it);
  await minutes(it, 2);
  fails('pager.page')(it);
  await expect(runReconcilePass(it)).rejects.toThrow('pager.page is down');
  expect(it.ports.journal.reconciles.get('sessions')).toMatchObject({ downSince: instant(now), attempts: 1 });
  it.hooks.before('pager.page', () => {});
  advanceOneMinute(it);
  await runReconcilePass(it);
  expect(it.pages.filter(({ subject }) => !subject.includes('ParameterEdited'))).toHaveLength(1);
});

test('a difference that may resolve on its own is paged once, in its third minute', async () => {
  const it = calm();
  setAutomationSwitch('{"automation": "auto", "untill": "tomorrow"}')(it);
  for (const pages of [0, 0, 1, 1]) {
    await minutes(it, 1);
    expect(it.pages).toHaveLength(pages);
  }
  expect(subjects(it)).toEqual(['SwitchUnreadable']);
  expect(it.pages[0]?.body).toMatch(
    /\nSwitchUnreadable: the automation switch for sessions is treated as off: .*"untill"/,
  );
  it.ports.parameters.remove(west, switchParameter);
  await runReconcilePass(it);
  expect(it.pages).toHaveLength(1);
});

test("a single pass that cannot confirm a new primary's record does not send a page", async () => {
  const it = calm();
  publishedAs(recordOf(east, 9), east)(it);
  const { topology } = it.ports;
  const { readGroup } = topology;
  Object.assign(topology, {
    readGroup: async (region: string, id: string) => (region === east ? failed('dark') : readGroup(region, id)),
  });
  expect(await runReconcilePass(it)).toBe('Unconfirmed');
  expect(it.pages).toEqual([]);
});

test.each(['OFF', 'maintenance'])(
  'an outage is paged every hour while the automation switch has the invalid value %s',
  async (word) => {
    const it = stage();
    setAutomationSwitch(word)(it);
    await minutes(it, 65);
    expect(it.pages).toHaveLength(2);
    for (const { body } of it.pages) expect(body).toMatch(/cannot reach us-east-1/);
  },
);

test('a member that is missing from the configuration is reported once a day', async () => {
  const { [east]: home = '', [west]: here = '' } = sessions.replicationGroups;
  const it = calm({ config: configWith({ replicationGroups: { [west]: here, [outside]: home } }) });
  await minutes(it, 70);
  expect(subjects(it)).toEqual(['UnknownMember', 'PrimaryOutOfReach']);
  expect(it.pages[0]?.body).toMatch(/UnknownMember: us-east-1: .*\n/);
});

test('an invalid acknowledgement is reported within minutes', async () => {
  const it = calm();
  it.ports.parameters.set(west, '/failover/sessions/acknowledged', 'yes, ada');
  await minutes(it, 4);
  expect(subjects(it)).toEqual(['AcknowledgementIgnored']);
});

/** Parameter Store in us-west-2 does not return the published record, but Parameter Store in us-east-1 does. */
const ownRecordUnreadable: Change = ({ ports: { parameters } }) => {
  const { read } = parameters;
  const dark = { outcome: 'dark', detail: 'no answer' } as const;
  Object.assign(parameters, {
    read: async (region: string, name: string) =>
      region === west && name === endpointParameter ? dark : read(region, name),
  });
};

/** us-west-2 is the published primary, and both Regions are healthy. */
const asPrimary = async (): Promise<Stage> => {
  const it = calm();
  really({ primary: west })(it);
  await minutes(it, 2);
  publishedAs(recordOf(west, 2), east)(it);
  it.pages.length = 0;
  return it;
};

test.each<[string, Change]>([
  ['its invalid acknowledgement', ({ ports }) => ports.parameters.set(west, '/failover/sessions/acknowledged', 'yes')],
  ['its unreadable parameter', ownRecordUnreadable],
])('a primary that does not accept writes pages about that instead of %s', async (_, happen) => {
  const it = await asPrimary();
  really({ promotion: 'refuses-writes' })(it);
  happen(it);
  await minutes(it, 8);
  expect(it.pages.map(({ body }) => body.split('\n')[1])).toEqual([
    expect.stringMatching(/^Decide whether to fail over/),
  ]);
});

test('a new primary that cannot read its parameter pages about it, because nothing else explains why it is not published', async () => {
  const it = calm();
  really({ primary: west })(it);
  ownRecordUnreadable(it);
  await minutes(it, 8);
  expect(subjects(it)).toEqual(['Unreadable']);
});

test('while the automation switch is off, no failover is offered to a cache that does not respond', async () => {
  const it = stage();
  setAutomationSwitch('off')(it);
  const { touchCache } = it.ports.functions;
  const local = { reach: 'unreachable', shards: [] };
  Object.assign(it.ports.functions, {
    touchCache: async (...call: Parameters<typeof touchCache>) => ({ ...(await touchCache(...call)), local }),
  });
  await minutes(it, 1);
  expect(it.pages[0]?.body).toMatch(/^(?!.*gdf failover).*Repair.*OutageIgnored/s);
});

test('the page about an ignored outage offers no failover to a cluster that is being separated', async () => {
  const it = stage();
  setAutomationSwitch('off')(it);
  const { readGroup } = it.ports.topology;
  Object.assign(it.ports.topology, {
    readGroup: async (...call: Parameters<typeof readGroup>) => {
      const read = await readGroup(...call);
      if (read.outcome !== 'answered') return read;
      const members = read.value.members.map((each) =>
        each.region === west ? { ...each, status: 'disassociating' } : each,
      );
      return { ...read, value: { ...read.value, members } };
    },
  });
  await minutes(it, 1);
  expect(it.pages[0]?.body).toMatch(/^(?!.*gdf failover).*cannot be promoted.*OutageIgnored/s);
});

test('while automation is off, an outage is paged immediately and every hour, with the name of the operator who turned it off', async () => {
  const it = stage();
  const until = instant(now + 86_400_000);
  setAutomationSwitch(JSON.stringify({ automation: 'off', by: 'ada', until, reason: 'maintenance' }))(it);
  await minutes(it, 60);
  expect(subjects(it)).toEqual(['OutageIgnored']);
  expect(it.pages[0]?.body).toContain(
    'but the automation switch is off (by ada, until 2026-11-24 12:00:00 UTC, maintenance)',
  );
  // An invalid value does not count as a decision to turn automation off, so an operator is asked to decide.
  setAutomationSwitch('on')(it);
  await minutes(it, 3);
  expect(subjects(it)).toEqual(['OutageIgnored', expect.stringContaining('outage at')]);
  expect(it.pages[1]?.body).toContain('AutomationOff: the switch cannot be read, which counts as off');

  const configured = stage({ config: configWith({ policy: { ...sessions.policy, automation: 'off' } }) });
  await runReconcilePass(configured);
  expect(configured.pages[0]?.body).toContain('but failover.config.ts sets automation to off.\n');
});

test('the page about an ignored outage offers a plain failover, unless a guard would hold it', async () => {
  const plain = stage();
  setAutomationSwitch('off')(plain);
  await runReconcilePass(plain);
  expect(plain.pages[0]?.body).toMatch(/\nExpected loss: .*with:\n\{"datastore":"sessions"\}\n/s);

  const unread = stage();
  setAutomationSwitch('off')(unread);
  fails('functions.touchCache')(unread);
  await runReconcilePass(unread);
  expect(unread.pages[0]?.body).toMatch(/\nTargetUnfit: its cache could not be read\.\n.*"override":\["TargetUnfit"/s);
});

const off = setAutomationSwitch('off');
test.each<[string, readonly Change[]]>([
  ['automation acts', []],
  ['the automation switch is at observe', [setAutomationSwitch('observe')]],
  ['a manual run is in progress', [off, claimedBy(arnOf('run-1'))]],
  ['the primary is healthy', [off, ({ reality }) => reality.dark.clear()]],
])('an outage is not reported as ignored if %s', async (_, happen) => {
  const it = stage();
  for (const change of happen) change(it);
  await minutes(it, 3);
  expect(subjects(it)).not.toContain('OutageIgnored');
});

test.each<[string, (since: string) => Change]>([
  ['the claim of a run', (since) => claimedBy(arnOf('run-1'), { since })],
  ['the claim of a run that waits', (since) => claimedBy(arnOf('run-1'), { since, yielding: true })],
  [
    'the call of a run that did not publish',
    (calledAt) => (it) => {
      unclaimed(afterCall(it, { calledAt }));
      really({ primary: west })(it);
    },
  ],
])('%s is reported once it is older than any run can be', async (_, happen) => {
  const { persistence, grace, approval, promotion } = sessions.policy;
  // The run may first have waited for the turn of the preferred Region.
  const longest = persistence + grace + promotion + approval + promotion + 600;
  const after = async (seconds: number) => {
    const it = stage();
    happen(instant(ago(seconds)))(it);
    await runReconcilePass(it);
    return it.pages;
  };
  expect(await after(longest)).toEqual([]);
  expect(await after(longest + 1)).toMatchObject([
    { subject: expect.stringContaining('RunAtWork'), body: expect.stringContaining(arnOf('run-1')) },
  ]);
});

test('if the only record is lost with the primary Region, no page directs the operator to that Region', async () => {
  const it = stage();
  it.ports.parameters.set(west, endpointParameter, 'nonsense');
  await minutes(it, 10);
  const pages = it.pages.map(({ body }) => body).join('\n');
  expect(pages).toContain('"failover" state machine in us-west-2');
  expect(pages).not.toContain('"failover" state machine in us-east-1');
});

test('the end of an outage is reported once, even if a difference was resolved before it', async () => {
  const it = stage();
  setAutomationSwitch('off')(it);
  await minutes(it, 2);
  setAutomationSwitch('observe')(it);
  await minutes(it, 4);
  it.reality.dark.clear();
  await minutes(it, 8);
  const ends = it.pages.filter(({ subject }) => subject.startsWith('OK'));
  expect(ends).toMatchObject([{ subject: expect.stringContaining('outage at') }]);
  expect(it.resolved).toEqual(['failover/sessions/us-west-2/DIFFERENCE/OutageIgnored']);
});

test('while clients can write, the reminders about an unreadable switch back off', async () => {
  const it = calm();
  setAutomationSwitch('maintenance')(it);
  await minutes(it, 260);
  expect(subjects(it).filter((subject) => subject === 'SwitchUnreadable')).toHaveLength(4);
});
