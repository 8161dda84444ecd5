import { expect, test } from '@jest/globals';
import { updateDns } from '../../../functions/handlers/update-dns.ts';
import type { Stage } from '../../support/ports.ts';
import { epochRecord, record, stage } from '../../support/ports.ts';
import type { Change } from '../../support/run.ts';
import { afterCall, aRun, claimedBy, fails, really, setAutomationSwitch } from '../../support/run.ts';
import { configWith, east, endpointOf, west } from '../../support/sessions.ts';
import { takeover, withTakeover } from '../../support/takeover.ts';
import { third, threeView } from '../../support/three-regions.ts';

const promoted = (parts: Parameters<typeof stage>[0] = {}): Stage => {
  const it = afterCall(stage(parts));
  it.reality.primary = west;
  return it;
};
const update = (it: Stage) => updateDns(it.ports, it.settings)({ state: { run: aRun() } });
const led = `change ${record}=${endpointOf(west)} ${epochRecord}="2 ${west}"`;

test('UpdateDns changes the record and its epoch in one batch, and a retry changes nothing', async () => {
  const it = promoted();
  expect(await update(it)).toMatchObject({ outcome: 'changed' });
  expect(await update(it)).toEqual({ outcome: 'already-so' });
  expect(it.hooks.changes).toEqual([led]);
});

test('a batch that the SDK retries after a lost response counts as done', async () => {
  const it = promoted();
  const { records } = it.ports;
  const change: typeof records.change = async (zone, batch) => {
    await records.change(zone, batch);
    return records.change(zone, batch);
  };
  const ports = { ...it.ports, records: { ...records, change } };
  expect(await update({ ...it, ports })).toEqual({ outcome: 'already-so' });
});

test('a record is changed only if it points to an endpoint that was published before', async () => {
  const it = promoted();
  afterCall(it, { replaces: [] });
  await expect(update(it)).rejects.toMatchObject({ name: 'RecordConflict' });
  expect(it.hooks.changes).toEqual([]);

  const memory = { datastore: 'sessions', sawItselfSecondary: true, attempts: 0 };
  it.ports.journal.reconciles.set('sessions', { ...memory, knownHosts: [endpointOf(east)] });
  expect(await update(it)).toMatchObject({ outcome: 'changed' });
});

test('UpdateDns does nothing without a configured record', async () => {
  const it = promoted({ config: configWith({ dns: 'none' }) });
  expect(await update(it)).toEqual({ outcome: 'not-configured' });
  expect(it.hooks.calls).toEqual([]);
});

const editedBy =
  (name: string, value: string): Change =>
  ({ ports }) => {
    const sets = ports.records.sets.map((set) => (set.name === name ? { ...set, values: [value] } : set));
    ports.records.sets.splice(0, sets.length, ...sets);
  };
test.each<[error: string, what: string, happen: Change]>([
  ['ClaimLost', 'another run holds the lock', claimedBy('another')],
  ['SwitchedOff', 'the automation switch was turned off', setAutomationSwitch('off')],
  ['PublicationFailed', 'this Region still reports the previous primary', really({ primary: east })],
  ['AnotherRegionPromoted', 'a third Region is primary', ({ reality }) => reality.views.set(west, threeView(third))],
  ['Superseded', 'the zone has a higher epoch', editedBy(epochRecord, `"3 ${east}"`)],
  [
    'RecordConflict',
    'someone edits the record between the reading and the change',
    (it) => it.hooks.before('records.change', () => editedBy(record, 'by.hand.example.com')(it)),
  ],
  ['ServiceUnavailable', 'Route 53 cannot be read', fails('records.read')],
  ['ServiceUnavailable', 'Route 53 rejects the change', fails('records.change')],
])('UpdateDns fails with %s and changes nothing if %s', async (name, _, happen) => {
  const it = promoted();
  happen(it);
  await expect(update(it)).rejects.toMatchObject({ name });
  expect(it.hooks.changes).toEqual([]);
});

const refuge = (changes: Partial<typeof takeover> = {}) =>
  promoted({ config: configWith({ dns: { ...Object(withTakeover.dns), takeover: { ...takeover, ...changes } } }) });

test('the takeover Region raises its flag when the change first fails, and the error says so', async () => {
  const it = refuge();
  fails('records.read')(it);
  const message = expect.stringMatching(/^\[FlagRaised\] /);
  await expect(update(it)).rejects.toMatchObject({ name: 'ServiceUnavailable', message });
  expect(it.hooks.changes).toEqual(['raise sessions']);
});

const down = fails('records.read');
test.each<[what: string, Stage, Change]>([
  ['another Region is the takeover Region', refuge({ region: third }), down],
  ['the configured endpoint is wrong', refuge({ endpoint: endpointOf(east) }), down],
  ['the zone has a higher epoch', refuge(), editedBy(epochRecord, `"3 ${east}"`)],
  ['S3 fails too', refuge(), (it) => [down, fails('flags.raise')].map((happen) => happen(it))],
  [
    'the automation switch was turned off meanwhile',
    refuge(),
    (it) => {
      it.hooks.before('records.read', () => setAutomationSwitch('off')(it));
      fails('records.change')(it);
    },
  ],
])('no flag is raised if %s', async (_, it, happen) => {
  happen(it);
  await expect(update(it)).rejects.toMatchObject({ message: expect.not.stringContaining('FlagRaised') });
  expect(it.hooks.changes).toEqual([]);
});
