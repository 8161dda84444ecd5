import { expect, test } from '@jest/globals';
import { openIncident } from '../../../functions/handlers/open-incident.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { arnOf, claimBy, claimedBy, executionOf, incidentOf, setIncident } from '../../support/run.ts';
import { ago, instant, now } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

const open = ({ ports, settings }: Stage, request: unknown, name = 'run-1') =>
  openIncident(ports, settings)({ request, execution: executionOf(name) });
const byAlarm = { datastore: 'sessions', requestedBy: 'alarm' };
const byOperator = { datastore: 'sessions' };
const other = arnOf('other');

test('a request with only the name of a datastore starts a manual failover and claims the datastore', async () => {
  const it = stage();
  expect(await open(it, byOperator)).toEqual({
    datastore: 'sessions',
    mode: 'failover',
    trigger: 'manual',
    override: [],
    execution: executionOf('run-1'),
    openedAt: instant(now),
    claim: 'held',
    waits: { poll: 1, approval: 900 },
  });
  expect(incidentOf(it)?.claim).toEqual(claimBy(arnOf('run-1')));
});

test.each([
  ['automatic', 'alarm'],
  ['automatic', 'reconcile'],
  ['manual', 'ada'],
  ['manual', 'Alarm'],
])('a run is %s if %s requests it', async (trigger, requestedBy) => {
  expect(await open(stage(), { datastore: 'sessions', requestedBy })).toMatchObject({ trigger });
});

test('a failover rejects allowStaleDns, which belongs to a switchover', async () => {
  await expect(open(stage(), { datastore: 'sessions', allowStaleDns: true })).rejects.toThrow(/^allowStaleDns: /);
});

test.each<[error: string, says: string, request: unknown]>([
  ['InvalidRequest', 'datastore', {}],
  ['InvalidRequest', 'datastore', { datastore: '../carts' }],
  ['InvalidRequest', 'override[0]', { datastore: 'sessions', override: ['Everything'] }],
  ['InvalidRequest', '"forse"', { datastore: 'sessions', forse: true }],
  ['InvalidRequest', 'the input', null],
  ['UnknownDatastore', 'constructor', { datastore: 'constructor' }],
])(
  'an invalid request fails with %s, names %s and the configured datastores, and changes nothing',
  async (name, says, request) => {
    const it = stage();
    const refusal = open(it, request);
    await expect(refusal).rejects.toMatchObject({ name, message: expect.stringContaining(says) });
    await expect(refusal).rejects.toThrow('sessions');
    expect(it.hooks.calls).toEqual([]);
  },
);

test.each([undefined, 'YOUR NAME', ' ', 'Alarm'])(
  "an override that may lose data requires a person's name, which %j is not",
  async (requestedBy) => {
    const it = stage();
    const request = { datastore: 'sessions', override: ['LossAboveLimit'], ...(requestedBy && { requestedBy }) };
    await expect(open(it, request)).rejects.toMatchObject({
      name: 'InvalidRequest',
      message: expect.stringMatching(/^requestedBy: /),
    });
    expect(it.hooks.calls).toEqual([]);
    expect(await open(it, { ...request, mode: 'dry-run' })).toMatchObject({ claim: 'none' });
    expect(await open(it, { ...request, override: ['NotPersistent'] })).toMatchObject({ claim: 'held' });
    expect(await open(stage(), { ...request, requestedBy: 'ada' })).toMatchObject({ claim: 'held' });
  },
);

test('a dry run claims nothing', async () => {
  const it = stage();
  expect(await open(it, { datastore: 'sessions', mode: 'dry-run' })).toMatchObject({ claim: 'none' });
  expect(it.hooks.calls).toEqual([]);
});

type Ending = ReturnType<typeof endedAt> | undefined;
const endedAt = (seconds: number) => ({ state: 'ended' as const, at: new Date(ago(seconds)) });
test.each<[claim: string, what: string, request: object, yielding: boolean, ending: Ending]>([
  ['refused', 'it is in progress', byAlarm, false, undefined],
  ['refused', 'it is in progress, and an operator starts a run', byOperator, false, undefined],
  ['contended', 'it is waiting, and an alarm starts a run', byAlarm, true, undefined],
  ['held', 'it is waiting, and an operator starts a run', byOperator, true, undefined],
  ['held', 'it ended 61 s ago', byAlarm, false, endedAt(61)],
])('the claim is %s if another run has it and %s', async (claim, _, request, yielding, ending) => {
  const it = stage();
  claimedBy(other, { yielding })(it);
  if (ending) it.endings.set(other, ending);
  expect(await open(it, request)).toMatchObject({ claim });
  expect(incidentOf(it)?.claim?.owner).toBe(claim === 'held' ? arnOf('run-1') : other);
});

const automatic = arnOf('sessions-20261123T080621566Z-r3');

test('a manual run waits for the first assessment of an automatic run, which may stop without a page', async () => {
  const it = stage();
  claimedBy(automatic, { since: instant(ago(29)) })(it);
  await expect(open(it, byOperator)).rejects.toMatchObject({ name: 'ReconcileAtWork' });
  expect(await open(it, byAlarm)).toMatchObject({ claim: 'refused' });
  it.reality.now += 1000;
  expect(await open(it, byOperator)).toMatchObject({ claim: 'refused' });

  const late = stage();
  late.hooks.before('journal.acquireLock', () => claimedBy(automatic, { since: instant(now) })(late));
  await expect(open(late, byOperator)).rejects.toMatchObject({ name: 'ReconcileAtWork' });
});

test('a manual run does not wait for an automatic run that has called its promotion', async () => {
  const it = stage();
  const claim = { owner: automatic, since: instant(now), yielding: false };
  setIncident(it.ports.journal.incidents, { claim, intent: intent(2, { owner: automatic }) });
  expect(await open(it, byOperator)).toMatchObject({ claim: 'refused', claimedBy: automatic });
});

test('a run waits until the last function of a stopped run has certainly ended', async () => {
  const it = stage();
  claimedBy(other)(it);
  it.endings.set(other, endedAt(59));
  await expect(open(it, byOperator)).rejects.toMatchObject({ name: 'ReconcileAtWork' });
  it.reality.now += 2000;
  expect(await open(it, byOperator)).toMatchObject({ claim: 'held' });
});

test('an execution that opens its incident again renews its claim', async () => {
  const it = stage();
  await open(it, byAlarm);
  it.reality.now += 5000;
  expect(await open(it, byAlarm)).toMatchObject({ claim: 'held' });
  expect(incidentOf(it)?.claim).toMatchObject({ owner: arnOf('run-1'), since: instant(now + 5000) });
});

test('if two runs start concurrently, one gets the claim and the other reports its owner', async () => {
  const it = stage();
  const both = await Promise.all([open(it, byAlarm, 'run-1'), open(it, byAlarm, 'run-2')]);
  expect(both.map(({ claim }) => claim).sort()).toEqual(['held', 'refused']);
  expect(both.find(({ claim }) => claim === 'refused')?.claimedBy).toBe(incidentOf(it)?.claim?.owner);
});

test('a run that stops waiting keeps its claim, even if another run has just read it as yielding', async () => {
  const it = stage();
  claimedBy(other, { yielding: true })(it);
  it.hooks.before('journal.acquireLock', () => claimedBy(other)(it));
  expect(await open(it, byOperator)).toMatchObject({ claim: 'refused' });
});

test('while Reconcile has the claim, OpenIncident fails as ReconcileAtWork, which is retried', async () => {
  const it = stage();
  claimedBy('reconcile/1', { since: instant(ago(60)) })(it);
  await expect(open(it, byOperator)).rejects.toMatchObject({ name: 'ReconcileAtWork' });
  it.reality.now += 1;
  expect(await open(it, byOperator)).toMatchObject({ claim: 'held' });

  const late = stage();
  late.hooks.before('journal.acquireLock', () => claimedBy('reconcile/1')(late));
  await expect(open(late, byAlarm)).rejects.toMatchObject({ name: 'ReconcileAtWork' });
});
