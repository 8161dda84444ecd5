import { expect, test } from '@jest/globals';
import type { Run } from '../../../functions/contract/execution.ts';
import { separateRegion } from '../../../functions/handlers/separate-region.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import {
  afterCall,
  aRun,
  arnOf,
  claimedBy,
  dataArrives,
  incidentOf,
  publishedAs,
  really,
  setAutomationSwitch,
  setIncident,
} from '../../support/run.ts';
import { config, configWith, east, groupView, instant, now, sessions, west } from '../../support/sessions.ts';

const asked = {
  action: 'separate' as const,
  datastore: 'sessions',
  target: west,
  epoch: 2,
  waives: [],
  lossBoundMs: 60_000,
};
const approved = { ...asked, approvedBy: 'ada' };
const request = {
  owner: arnOf('run-1'),
  asked,
  askedAt: instant(now - 60_000),
  expiresAt: instant(now + 840_000),
};

/** The promotion is stuck in `modifying`, the primary Region is unreachable, and an operator has answered. */
const stuck = (settings: Parameters<typeof stage>[0] = {}): Stage => {
  const config = configWith({ policy: { ...sessions.policy, separation: 'approve' } });
  const it = afterCall(stage({ config, ...settings }));
  it.reality.status = 'modifying';
  claimedBy(arnOf('run-1'), { yielding: true })(it);
  setIncident(it.ports.journal.incidents, { approval: request });
  return it;
};
const separate = (it: Stage, { run = aRun(), answer = approved }: { run?: Run; answer?: unknown } = {}) =>
  separateRegion(it.ports, it.settings)({ state: { run, separationApproval: answer } });
const called = ({ hooks }: Stage) => hooks.changes.filter((change) => change.startsWith('separate'));

test('SeparateRegion records the call and uses up the approval in one write, then calls once', async () => {
  const it = stuck();
  it.reality.separation = 'ignored';
  const separation = { epoch: { counter: 2, region: west }, calledAt: instant(now), approvedBy: 'ada' };
  expect(await separate(it)).toEqual(separation);
  expect(it.hooks.changes).toEqual([`note separation 2 ${west}`, 'separate sessions-usw2']);
  expect(incidentOf(it)).toMatchObject({
    claim: { yielding: false },
    intent: { separateCalledAt: instant(now) },
    approval: { usedAt: instant(now) },
  });

  it.reality.now += 2000;
  expect(await separate(it)).toEqual(separation);
  expect(called(it)).toHaveLength(1);
});

test.each(['before', 'after'] as const)(
  'a call that fails %s its effect is recorded, and not repeated',
  async (when) => {
    const it = stuck();
    it.hooks[when]('separation.separate', () => {
      throw Object.assign(new Error('no answer'), { name: 'TimeoutError' });
    });
    await expect(separate(it)).rejects.toMatchObject({ name: 'TimeoutError' });
    expect(incidentOf(it)?.intent?.separateCalledAt).toBe(instant(now));
    expect(it.hooks.calls.filter((call) => call === 'separation.separate')).toHaveLength(1);
  },
);

const failWith = (name: string) => (it: Stage) =>
  it.hooks.before('separation.separate', () => {
    throw Object.assign(new Error('no'), { name });
  });
test.each<[isNoted: boolean, what: string, happen: Change]>([
  [true, 'ElastiCache rejects the call', failWith('InvalidGlobalReplicationGroupStateFault')],
  [
    true,
    'it is never sent',
    (it) => it.hooks.after('journal.recordSeparation', () => really({ now: now + 25_000 })(it)),
  ],
  [false, 'its effect is unknown', failWith('TimeoutError')],
])('the call is recorded as having had no effect: %s, if %s', async (isRecorded, _, happen) => {
  const it = stuck();
  happen(it);
  await expect(separate(it)).rejects.toThrow();
  expect(incidentOf(it)?.intent?.separateRefusedAt !== undefined).toBe(isRecorded);
});

test.each<[error: string, what: string, happen: Change]>([
  ['PlanChanged', 'data arrives again', dataArrives],
  ['PlanChanged', 'the published primary accepts writes', ({ reality }) => reality.dark.clear()],
  ['PlanChanged', 'this Region is now PRIMARY', really({ primary: west })],
  [
    'PlanChanged',
    'another Region reports this one as PRIMARY',
    (it) => {
      it.reality.dark.clear();
      it.reality.views.set(east, groupView(west));
      it.reality.promotion = 'refuses-writes';
    },
  ],
  ['PlanChanged', 'someone separated it manually', really({ separated: west })],
  ['PlanChanged', 'a higher epoch is published', publishedAs(recordOf(east, 3))],
  ['SwitchedOff', 'the automation switch was turned off', setAutomationSwitch('off')],
  ['ClaimLost', 'another run took over', claimedBy(arnOf('other'))],
  [
    'ClaimLost',
    'another run takes over at the last moment',
    (it) => it.hooks.before('journal.setPreemptible', () => claimedBy(arnOf('other'))(it)),
  ],
  [
    'PlanChanged',
    'the readings are old by the time of the call',
    (it) => it.hooks.after('journal.readIncident', () => really({ now: it.reality.now + 25_000 })(it)),
  ],
  ['PlanChanged', 'the approval expired', really({ now: now + 841_000 })],
  [
    'PlanChanged',
    'approval was not requested',
    (it) => setIncident(it.ports.journal.incidents, { approval: undefined }),
  ],
])('SeparateRegion stops with %s, and neither notes nor calls anything, if %s', async (name, _, happen) => {
  const it = stuck();
  happen(it);
  await expect(separate(it)).rejects.toMatchObject({ name });
  expect([called(it), incidentOf(it)?.intent?.separateCalledAt]).toEqual([[], undefined]);
});

test('SeparateRegion stops if the policy no longer allows a separation', async () => {
  const it = stuck({ config });
  await expect(separate(it)).rejects.toMatchObject({ message: expect.stringContaining('policy') });
  expect(called(it)).toEqual([]);
});

test.each<[string, unknown]>([
  ['a name alone', { approvedBy: 'ada' }],
  ['the approval of the promotion', { ...approved, action: 'promote' }],
  ['the approval of another epoch', { ...approved, epoch: 3 }],
])('%s is not accepted as an approval', async (_, answer) => {
  const it = stuck();
  await expect(separate(it, { answer })).rejects.toMatchObject({ name: 'InvalidRequest' });
  expect(called(it)).toEqual([]);
});

test('a manual run must be approved by someone other than the person who started it', async () => {
  const it = stuck();
  const run = aRun({ trigger: 'manual', requestedBy: 'ada' });
  await expect(separate(it, { run })).rejects.toMatchObject({ message: expect.stringContaining('someone else') });
  await separate(it, { run, answer: { ...approved, approvedBy: 'grace' } });
  expect(called(it)).toHaveLength(1);
});

test('if a manual run was started anonymously, one named approver is enough', async () => {
  const it = stuck();
  const run = aRun({ trigger: 'manual', requestedBy: undefined });
  await expect(separate(it, { run, answer: { ...approved, approvedBy: 'YOUR NAME' } })).rejects.toThrow('approvedBy');
  await separate(it, { run });
  expect(called(it)).toHaveLength(1);
});
