import { expect, test } from '@jest/globals';
import { FailoverRequest } from '../../../../functions/contract/request.ts';
import type { Stage } from '../../../support/ports.ts';
import { stage, switchParameter } from '../../../support/ports.ts';
import { probeMemory } from '../../../support/readings.ts';
import type { Change } from '../../../support/run.ts';
import { arnOf, claimedBy, dataArrives, fails, really, setAutomationSwitch } from '../../../support/run.ts';
import { ago, instant, now, west } from '../../../support/sessions.ts';
import { advanceOneMinute, runReconcilePass } from './a-pass.ts';

const startedBy = ({ started }: Stage) => started.map(({ name }) => name);
const attempts = (count: number) =>
  Array.from({ length: count }, (_, index) => `sessions-20261123T120000000Z-r${index + 1}`);

test('during an outage, Reconcile starts runs at growing intervals, each with its own name', async () => {
  const it = stage();
  for (let minute = 0; minute < 16; minute++) {
    await runReconcilePass(it);
    advanceOneMinute(it);
  }
  expect(startedBy(it)).toEqual(attempts(13));
  expect(FailoverRequest.parse(JSON.parse(it.started[0]?.input ?? ''))).toMatchObject({
    datastore: 'sessions',
    requestedBy: 'reconcile',
    mode: 'failover',
    override: [],
  });
});

const ended: Change = ({ endings }) => endings.set(arnOf('run-1'), { state: 'ended', at: new Date(ago(61)) });
test.each<[runs: number, what: string, happen: Change]>([
  [0, 'a run is in progress', claimedBy(arnOf('run-1'))],
  [
    1,
    'a run is only waiting for approval, and nothing blocks a promotion',
    claimedBy(arnOf('run-1'), { yielding: true }),
  ],
  [1, 'the run that has the claim is dead', (it) => [claimedBy(arnOf('run-1')), ended].map((happen) => happen(it))],
  [0, 'the automation switch is off', setAutomationSwitch('off')],
  [0, 'the automation switch is unreadable', setAutomationSwitch('?')],
  [1, 'the automation switch is at observe: the run decides and reports', setAutomationSwitch('observe')],
  [0, 'data arrives', dataArrives],
  [0, 'the primary accepts writes', ({ reality }) => reality.dark.clear()],
  [0, 'this Region is the primary', really({ primary: west })],
  [
    1,
    'it is lost for 19 s: the run watches',
    ({ ports }) => ports.journal.probes.set('sessions', probeMemory({ badSince: ago(19) })),
  ],
  [1, 'TouchCache is inconclusive, and the Probe checks failed', fails('functions.touchCache')],
])('Reconcile starts %d runs if %s', async (runs, _, happen) => {
  const it = stage();
  happen(it);
  await runReconcilePass(it);
  expect(startedBy(it)).toEqual(attempts(runs));
});

test('a run starts as soon as the automation switch allows it, and the outage counts from its first check', async () => {
  for (const word of ['off', JSON.stringify({ automation: 'off', until: instant(now + 60_000), by: 'ada' })]) {
    const it = stage();
    setAutomationSwitch(word)(it);
    await runReconcilePass(it);
    expect(startedBy(it)).toEqual([]);
    if (word === 'off') it.ports.parameters.remove(west, switchParameter);
    advanceOneMinute(it);
    await runReconcilePass(it);
    expect(startedBy(it)).toEqual(attempts(1));
  }
});

test('a failed check does not end the outage, and a failed start does not count as an attempt', async () => {
  const it = stage();
  await runReconcilePass(it);
  advanceOneMinute(it);
  fails('functions.touchCache')(it);
  await runReconcilePass(it);
  expect(it.ports.journal.reconciles.get('sessions')).toMatchObject({ downSince: instant(now), attempts: 2 });

  const failing = stage();
  fails('executions.start')(failing);
  await expect(runReconcilePass(failing)).rejects.toThrow();
  failing.hooks.before('executions.start', () => {});
  await runReconcilePass(failing);
  expect(startedBy(failing)).toEqual(attempts(1));
});

test('a run starts within a minute once the witness can confirm the outage, however long the pause has become', async () => {
  const it = stage();
  const { witness } = it.ports.functions;
  Object.assign(it.ports.functions, { witness: () => Promise.reject(new Error('dark')) });
  it.alarms.clear();
  for (let minute = 0; minute < 30; minute++) {
    await runReconcilePass(it);
    advanceOneMinute(it);
  }
  const held = it.started.length;
  Object.assign(it.ports.functions, { witness });
  for (const _ of ['new evidence', 'the same evidence']) {
    await runReconcilePass(it);
    advanceOneMinute(it);
    expect(it.started).toHaveLength(held + 1);
  }
});
