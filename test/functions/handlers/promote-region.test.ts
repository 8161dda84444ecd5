import { describe, expect, test } from '@jest/globals';
import type { Run } from '../../../functions/contract/execution.ts';
import type { Intent } from '../../../functions/contract/journal.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { assessHealth } from '../../../functions/handlers/assess-health.ts';
import { promoteRegion } from '../../../functions/handlers/promote-region.ts';
import { requestApproval } from '../../../functions/handlers/request-approval.ts';
import type { Stage } from '../../support/ports.ts';
import { epochRecord, record, stage, switchParameter } from '../../support/ports.ts';
import { probeMemory, recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import {
  approvalIn,
  aRun,
  arnOf,
  claimedBy,
  dataArrives,
  executionOf,
  fails,
  holding,
  incidentOf,
  promotedIntent,
  publishedAs,
  really,
  setAutomationSwitch,
  setIncident,
} from '../../support/run.ts';
import {
  ago,
  clockCounter,
  east,
  endpointOf,
  instant,
  metricAlarm,
  now,
  outside,
  west,
} from '../../support/sessions.ts';
import { memory } from '../../support/standing.ts';
import { third, threeStage, threeView } from '../../support/three-regions.ts';

const promote = (it: Stage, state: RunState = holding(it)) => promoteRegion(it.ports, it.settings)({ state });
const promoted = [`accept ${clockCounter} ${west}`, 'promote sessions-usw2'];
const remember =
  (parts: Parameters<typeof probeMemory>[0]): Change =>
  ({ ports }) =>
    ports.journal.probes.set('sessions', probeMemory(parts));
const later =
  (ms: number): Change =>
  ({ reality }) =>
    Object.assign(reality, { now: reality.now + ms });

test('PromoteRegion accepts the epoch and records the call in one write, then calls once, even if it is invoked again', async () => {
  const it = stage();
  it.reality.promotion = 'ignored';
  const state = holding(it);
  const promotion = {
    outcome: 'requested',
    epoch: { counter: clockCounter, region: west },
    from: east,
    calledAt: instant(now),
    evidenceReadAt: instant(now),
  };
  expect(await promote(it, state)).toEqual({
    ...promotion,
    lastCheck: {
      decision: expect.objectContaining({ action: 'promote' }),
      evidence: expect.objectContaining({ readAt: now }),
    },
  });
  expect(incidentOf(it)?.intent).toEqual({
    ...promotedIntent,
    epoch: promotion.epoch,
    calledAt: instant(now),
    lossBoundMs: 800,
    loss: { boundMs: 10_000, recoveryPoint: now - 60_000 },
  });

  later(3000)(it);
  expect(await promote(it, state)).toMatchObject({ epoch: promotion.epoch, calledAt: instant(now) });
  expect(it.hooks.changes).toEqual(promoted);
});

test('the new epoch is above every epoch that can be read', async () => {
  const it = stage();
  const state = holding(it);
  setIncident(it.ports.journal.incidents, { epoch: { counter: clockCounter + 6, region: west } });
  expect((await promote(it, state)).epoch).toEqual({ counter: clockCounter + 7, region: west });
});

test.each(['before', 'after'] as const)(
  'a call that fails %s its effect is recorded, and not repeated',
  async (when) => {
    const it = stage();
    it.hooks[when]('topology.promote', () => {
      throw Object.assign(new Error('no answer'), { name: 'TimeoutError' });
    });
    await expect(promote(it)).rejects.toMatchObject({ name: 'TimeoutError' });
    expect(incidentOf(it)?.intent).toMatchObject({ calledAt: instant(now) });
    expect(it.hooks.calls.filter((call) => call === 'topology.promote')).toHaveLength(1);
  },
);

test('if PromoteRegion is invoked twice concurrently, it makes only one call', async () => {
  const it = stage();
  const state = holding(it);
  it.reality.promotion = 'ignored';
  const ends: Promise<unknown>[] = [];
  const start = () => ends.push(promote(it, state).catch((error: Error) => error.name));
  // The second call begins a moment later, between the readings of the first call and its acceptance of the epoch.
  it.hooks.before('journal.setPreemptible', () => {
    later(1)(it);
    if (ends.length === 1) start();
  });
  start();
  await ends[0];
  expect((await Promise.all(ends)).filter((end) => end === 'ClaimLost')).toHaveLength(1);
  expect(it.hooks.changes).toEqual([expect.stringMatching(/^accept/), 'promote sessions-usw2']);
});

test.each<[error: string, what: string, happen: Change]>([
  ['PlanChanged', 'data arrives again', dataArrives],
  ['PlanChanged', 'the primary accepts a write again', ({ reality }) => reality.dark.delete(east)],
  ['PlanChanged', 'the automation switch is off', setAutomationSwitch('off')],
  ['PlanChanged', 'the automation switch is at observe', setAutomationSwitch('observe')],
  ['PlanChanged', 'the automation switch requests approval first', setAutomationSwitch('approve')],
  ['PlanChanged', 'the automation switch is unreadable', setAutomationSwitch('perhaps')],
  ['PlanChanged', 'someone promoted this Region', really({ primary: west })],
  ['PlanChanged', 'Probe saw the primary once more', remember({ badSince: undefined })],
  [
    'PlanChanged',
    'clients are fine and the witness fails',
    (it) => {
      it.alarms.set(outside, [metricAlarm('sessions-client-errors', { state: 'OK' })]);
      fails('functions.witness')(it);
    },
  ],
  [
    'PlanChanged',
    'someone used up the epochs: the journal could not be read any more',
    publishedAs(recordOf(east, 999_999_999_999)),
  ],
  ['ClaimLost', 'another run has the claim', claimedBy('another')],
  [
    'ClaimLost',
    'another run takes the claim at the last moment',
    (it) => it.hooks.before('journal.accept', () => claimedBy('another')(it)),
  ],
  [
    'PlanChanged',
    'its readings are more than 20 s old by the time of the call',
    (it) => it.hooks.before('journal.setPreemptible', () => later(20_001)(it)),
  ],
  [
    'PlanChanged',
    'one of its readings took more than 20 s',
    (it) => it.hooks.before('functions.touchCache', () => later(20_001)(it)),
  ],
  ['ServiceUnavailable', 'the journal does not accept writes', fails('journal.accept')],
])('PromoteRegion stops with %s, and neither notes nor calls anything, if %s', async (name, _, happen) => {
  const it = stage();
  const state = holding(it);
  happen(it);
  await expect(promote(it, state)).rejects.toMatchObject({ name });
  expect([it.hooks.changes, incidentOf(it)?.intent]).toEqual([[], undefined]);
});

test('evidence that is 20 s old is accepted, but evidence that gets older before the call blocks it', async () => {
  const it = stage();
  it.hooks.before('journal.setPreemptible', () => later(20_000)(it));
  expect(await promote(it)).toMatchObject({ outcome: 'requested' });

  const slow = stage();
  slow.hooks.after('journal.accept', () => later(20_001)(slow));
  await expect(promote(slow)).rejects.toMatchObject({ name: 'PlanChanged' });
  expect(slow.hooks.changes).toEqual([`accept ${clockCounter} ${west}`]);
});

const byHand = (override: Run['override'] = []) => aRun({ trigger: 'manual', requestedBy: 'ada', override });

test('a manual run in a manually promoted Region accepts an epoch but does not make a call', async () => {
  const it = stage();
  it.reality.primary = west;
  it.ports.journal.reconciles.set('sessions', memory(1));
  expect(await promote(it, holding(it, byHand()))).toMatchObject({ outcome: 'already-primary', from: west });
  expect(it.hooks.changes).toEqual([`accept ${clockCounter} ${west}`]);
  expect(incidentOf(it)?.intent).toMatchObject({ kind: 'adopt', to: west });
});

const separatedBefore = (seconds: number, parts: Partial<Intent> = {}): { it: Stage; separating: Intent } => {
  const it = stage();
  const separateCalledAt = instant(ago(seconds));
  const separating = { ...promotedIntent, owner: arnOf('another'), separateCalledAt, ...parts };
  setIncident(it.ports.journal.incidents, { intent: separating, epoch: separating.epoch });
  it.reality.status = 'modifying';
  return { it, separating };
};
const separatingRun = byHand(['TargetUnfit', 'ChangeInProgress']);

test('no run promotes a Region that is being separated, and the separation record is kept', async () => {
  // Half an hour later, ElastiCache may still show the member as associated.
  const { it, separating } = separatedBefore(1800);
  await expect(promote(it, holding(it, separatingRun))).rejects.toMatchObject({ name: 'PlanChanged' });
  expect([it.hooks.changes, incidentOf(it)?.intent]).toEqual([[], separating]);
});

test('a separation that ElastiCache rejected does not block other runs', async () => {
  const { it } = separatedBefore(10, { separateRefusedAt: instant(ago(9)) });
  expect(await promote(it, holding(it, separatingRun))).toMatchObject({ outcome: 'requested' });
});

/** Approval was requested as in the workflow. `answer` is the approval that the page tells the operator to send. */
const asked = async (it: Stage = stage(), run: Run = aRun(), ports: Stage['ports'] = it.ports) => {
  if (run.trigger === 'automatic') setAutomationSwitch('approve')(it);
  const assessment = await assessHealth(ports, it.settings)({ state: holding(it, run) });
  expect(assessment.next).toBe('ask');
  await requestApproval(ports, it.settings)({ state: { run, assessment }, token: 'AQC+token==' });
  const answer = approvalIn(it.pages.at(-1)?.body ?? '');
  return { it, answer, state: (approval: unknown = answer): RunState => ({ run, assessment, approval }) };
};

describe('after an operator approved', () => {
  test('one write accepts the epoch and uses up the approval, which allows one promotion', async () => {
    const { it, state } = await asked();
    later(899_000)(it);
    remember({ lookedAt: it.reality.now })(it);
    const counter = clockCounter + 899;
    const changes = [`accept ${counter} ${west}`, 'promote sessions-usw2'];
    expect(await promote(it, state())).toMatchObject({ outcome: 'requested', epoch: { counter, region: west } });
    expect(it.hooks.changes).toEqual(changes);
    expect(incidentOf(it)?.approval).toMatchObject({ usedAt: instant(now + 899_000) });

    it.reality.primary = east;
    const run = aRun({ execution: executionOf('run-2') });
    claimedBy(run.execution.id)(it);
    await expect(promote(it, { ...state(), run })).rejects.toMatchObject({ name: 'PlanChanged' });
    expect(it.hooks.changes).toEqual(changes);
  });

  test('an approval is valid while another run is only waiting, but not once that run is active', async () => {
    for (const yielding of [true, false]) {
      const { it, state } = await asked();
      claimedBy('another', { yielding })(it);
      const end = promote(it, state()).catch(({ name }: Error) => name);
      expect(await end).toEqual(yielding ? expect.objectContaining({ outcome: 'requested' }) : 'ClaimLost');
    }
  });

  test.each<[why: string, what: string, happen: Change]>([
    ['DataStillArriving', 'data arrives', dataArrives],
    [
      'TooFewConfirmations',
      'a confirmation is missing',
      (it) => {
        it.alarms.clear();
        fails('functions.witness')(it);
      },
    ],
    ['LossAboveLimit', 'the loss is no longer known', remember({ lastDelayMs: undefined })],
    [
      'the approval expired',
      'the answer is late',
      (it) => {
        later(901_000)(it);
        remember({ lookedAt: it.reality.now })(it);
      },
    ],
  ])('an approved promotion stops with "%s" if %s', async (why, _, happen) => {
    const { it, state } = await asked();
    happen(it);
    const end = promote(it, state());
    await expect(end).rejects.toMatchObject({ name: 'PlanChanged', message: expect.stringContaining(why) });
    expect(it.hooks.changes).toEqual([]);
    expect(incidentOf(it)?.approval).not.toHaveProperty('usedAt');
  });

  test.each([{ epoch: 3 }, { action: undefined }])(
    'a wrong answer with %j is rejected, and nothing is changed',
    async (parts) => {
      const { it, answer, state } = await asked();
      await expect(promote(it, state({ ...answer, ...parts }))).rejects.toMatchObject({
        name: 'InvalidRequest',
        message: expect.stringMatching(`^approval: ${Object.keys(parts)[0]}: `),
      });
      expect(it.hooks.changes).toEqual([]);
    },
  );

  test('an override that may lose data requires a second person', async () => {
    const it = stage();
    remember({ lastDelayMs: undefined })(it);
    const run = byHand(['LossAboveLimit']);
    await expect(promote(it, holding(it, run))).rejects.toThrow(
      /promotion requires approval\. The override of LossAboveLimit/,
    );
    const { answer, state } = await asked(it, run);
    await expect(promote(it, state({ ...answer, approvedBy: ' ADA ' }))).rejects.toThrow(
      'someone else must approve it',
    );
    expect(it.hooks.changes).toEqual([]);
    expect(await promote(it, state())).toMatchObject({ outcome: 'requested' });
  });

  /**
   * us-west-2 is lost. us-east-1 sorts first by name, which breaks the tie between equal counters if both Regions can
   * take an epoch.
   */
  test.each([
    ['never', false, false],
    ['only while approval is requested', true, false],
    ['only at the promotion', false, true],
    ['both times', true, true],
  ])('an approval stays valid if the Parameter Store of the lost Region answers %s', async (_, first, then) => {
    const it = stage({ region: east });
    really({ primary: west })(it);
    it.reality.dark.clear();
    it.reality.dark.add(west);
    for (const region of [east, west]) publishedAs(recordOf(west, 1), region)(it);
    it.ports.records.sets.splice(
      0,
      2,
      { name: record, type: 'CNAME', ttl: 5, values: [endpointOf(west)], isUnsupported: false },
      { name: epochRecord, type: 'TXT', ttl: 5, values: [`"1 ${west}"`], isUnsupported: false },
    );
    const { parameters } = it.ports;
    let answers = first;
    const read: typeof parameters.read = async (region, name) =>
      region === west && answers
        ? { outcome: 'answered', value: parameters.current(west, name) }
        : parameters.read(region, name);
    const ports = { ...it.ports, parameters: { ...parameters, read } };
    const { state } = await asked(it, aRun(), ports);
    answers = then;
    expect(await promoteRegion(ports, it.settings)({ state: state() })).toMatchObject({ epoch: { region: east } });
    expect(parameters.current(east, switchParameter)?.value).toBe('approve');
  });
});

describe('with three Regions', () => {
  const byOperator = aRun({ trigger: 'manual', requestedBy: 'arn:aws:iam::111122223333:user/ann' });

  test('an operator may promote a Region that is not preferred, even if the preferred one is unreachable', async () => {
    const it = threeStage(third);
    expect(await promote(it, holding(it, byOperator))).toMatchObject({
      epoch: { counter: clockCounter, region: third },
    });
    const alone = threeStage(third);
    alone.reality.dark.add(west);
    expect(await promote(alone, holding(alone, byOperator))).toMatchObject({ outcome: 'requested' });
  });

  test.each<[string, here: string, run: Run, happen: Change]>([
    [
      'is being promoted',
      third,
      byOperator,
      ({ reality }) => reality.views.set(west, threeView(east, { status: 'modifying' })),
    ],
    ['is the primary', third, byOperator, ({ reality }) => reality.views.set(west, threeView(west))],
    ['publishes a higher epoch', third, byOperator, publishedAs(recordOf(west, 2))],
    ['is the primary', west, aRun(), ({ reality }) => reality.views.set(third, threeView(third))],
  ])('a promotion stops if the other secondary %s after the readings, in %s', async (_, localRegion, run, happen) => {
    const it = threeStage(localRegion);
    it.hooks.before('journal.setPreemptible', () => happen(it));
    await expect(promote(it, holding(it, run))).rejects.toMatchObject({
      name: 'PlanChanged',
      message: expect.stringContaining('another Region was faster'),
    });
    expect(it.hooks.changes).toEqual([]);
  });

  test('a Region that is not preferred never promotes itself without an operator', async () => {
    const it = threeStage(third, 500);
    await expect(promote(it)).rejects.toMatchObject({ name: 'PlanChanged' });
  });
});
