import { expect, test } from '@jest/globals';
import { RestartRecord, type ServiceRecord } from '../../../functions/contract/restarts.ts';
import { fitToItemLimit } from '../../../functions/restart/fit-record.ts';
import { aNote, aRestart } from './fixtures.ts';

const times = <T>(count: number, make: (index: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));
const findings = (count: number, reason = 'RestartWouldFail') =>
  times(count, (index) => ({ reason, detail: String(index).padEnd(250, '.') }));

/** The maximum number of services in a Region, plus one that has not been checked yet. */
const noteOf = (service: ServiceRecord): RestartRecord =>
  aNote({ services: { ...Object.fromEntries(times(99, (index) => [`production/s${index}`, service])), new: {} } });

test('a record that fits loses nothing', () => {
  const note = noteOf({ findings: findings(5), restart: aRestart(), earlier: times(3, () => aRestart()) });
  expect(fitToItemLimit(note)).toEqual(note);
});

test('a record that is too large keeps a finding of each reason, and counts the others', () => {
  const kept = { restart: aRestart(), earlier: [aRestart()] };
  const note = fitToItemLimit(noteOf({ ...kept, findings: [...findings(20), ...findings(2, 'RestartRisky')] }));
  const count = { reason: 'RestartWouldFail', detail: expect.stringMatching(/^production\/s0 has 19 more problems/) };
  expect(note.services['production/s0']).toEqual({
    ...kept,
    findings: [...findings(1), count, ...findings(2, 'RestartRisky')],
  });
  expect(note.services.new).toEqual({});
});

test('100 services that have moved four times with 55 caches each lose their earlier restarts, but not the last one', () => {
  const restart = aRestart({ caches: times(55, (index) => `c${index}`.padEnd(24, 'x')) });
  const note = fitToItemLimit(noteOf({ restart, earlier: times(3, () => restart), findings: findings(110) }));
  expect(JSON.stringify(note).length).toBeLessThan(400_000);
  expect(note.services['production/s0']).toEqual({ restart, findings: expect.any(Array) });
  expect(fitToItemLimit(RestartRecord.parse(note))).toEqual(note);
});
