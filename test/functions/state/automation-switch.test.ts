import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  describeSwitch,
  getEffectiveAutomation,
  getObservedAutomation,
  mayAct,
} from '../../../functions/state/automation-switch.ts';
import { answered, failed } from '../../support/readings.ts';
import { instant, now } from '../../support/sessions.ts';

const words = ['off', 'observe', 'approve', 'auto'] as const;
type Word = (typeof words)[number];
const inForce = (value: string | object, configured: Word = 'auto') => {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return getEffectiveAutomation(configured, { read: answered({ value: text, version: 1 }), now: new Date(now) });
};

test.each(words.flatMap((configured, most) => words.map((word, asked) => [configured, word, Math.min(most, asked)])))(
  'with %s configured and the automation switch at %s, the more restrictive mode applies',
  (configured, word, careful) => {
    const expected = words[Number(careful)];
    expect(inForce(String(word), configured as Word).automation).toBe(expected);
    expect(inForce({ automation: word }, configured as Word).automation).toBe(expected);
  },
);

test('without an automation switch the configuration applies; an unreadable switch stops automation', () => {
  const at = new Date(now);
  expect(getEffectiveAutomation('auto', { read: answered(undefined), now: at })).toEqual({ automation: 'auto' });
  for (const outcome of ['dark', 'refused', 'unknown'] as const)
    expect(getEffectiveAutomation('auto', { read: failed(outcome), now: at }).automation).toBe('unreadable');
  expect([...words, 'unreadable' as const].filter(mayAct)).toEqual(['approve', 'auto']);
});

const day = 86_400_000;
test.each<[automation: string, what: string, value: string | object]>([
  ['off', 'an end in the future', { automation: 'off', until: instant(now + 1) }],
  ['auto', 'an end that is reached: as configured', { automation: 'off', until: instant(now) }],
  ['off', 'an end in 30 days', { automation: 'off', until: instant(now + 30 * day) }],
  ['unreadable', 'a later end, which is a mistake', { automation: 'off', until: instant(now + 30 * day + 1) }],
  ['unreadable', 'an invalid end time', { automation: 'auto', until: '2026-11-24' }],
  ['unreadable', 'a misspelt member', { automation: 'auto', untill: instant(now) }],
  ['unreadable', 'an unknown word in JSON', { automation: 'on' }],
  ['unreadable', 'no word', {}],
  ['unreadable', 'an unknown word', 'on'],
  ['off', 'a word in capitals', 'OFF'],
  ['off', 'a word in capitals in JSON', { automation: 'Off' }],
  ['off', 'an end with an offset', { automation: 'off', until: '2026-11-23T14:00:00+01:00' }],
  ['auto', 'an end with an offset that has ended', { automation: 'off', until: '2026-11-23T13:00:00+01:00' }],
  ['unreadable', 'nothing', ''],
  ['unreadable', 'truncated JSON', '{"automation": "auto"'],
  ['observe', 'blanks around a word', ' observe\n'],
])('the automation switch is read as %s: %s', (automation, _, value) => {
  const found = inForce(value);
  expect(found.automation).toBe(automation);
  if (automation === 'unreadable') expect(found.note).toEqual(expect.any(String));
});

test('the description of the automation switch says who set it, until when, and why', () => {
  const until = instant(now + 1000);
  const turned = inForce({ automation: 'off', by: 'ada', reason: 'maintenance', until });
  for (const fact of ['off', 'ada', '2026-11-23 12:00:01 UTC', 'maintenance'])
    expect(describeSwitch(turned)).toContain(fact);
  expect(describeSwitch(inForce('off'))).toBe('off');
  expect(describeSwitch({ automation: 'unreadable' })).toContain('counts as off');
  expect(getObservedAutomation({ automation: 'off', switchNote: 'by ada' })).toEqual({
    automation: 'off',
    note: 'by ada',
  });
  expect(getObservedAutomation({ automation: 'off' })).toEqual({ automation: 'off' });
});

test('the automation switch never allows more than the configuration, regardless of its value', async () => {
  const values = fc.oneof(fc.string(), fc.json(), fc.record({ automation: fc.string(), until: fc.string() }));
  await fc.assert(
    fc.property(values, fc.constantFrom(...words), (value, configured) => {
      const { automation } = inForce(value, configured);
      if (automation !== 'unreadable') expect(words.indexOf(automation)).toBeLessThanOrEqual(words.indexOf(configured));
    }),
  );
});
