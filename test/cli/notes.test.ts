import { expect, test } from '@jest/globals';
import { formatNotes, type Note, selectNotes, toWarningNote } from '../../cli/output/notes.ts';
import { renderLine } from '../../cli/output/text.ts';
import { advice, gdf } from '../../functions/contract/advice.ts';

const options = { config: { account: '1' }, flags: ' --profile p', awsFlags: '' };

const linesOf = (names: string, getNotes: (name: string) => readonly Note[]): string[] =>
  formatNotes(
    names.split(' ').map((name) => ({ name, kind: 'backed-up cache' as const })),
    ({ name }) => getNotes(name),
    options,
  ).map((line) => renderLine(line, false));

test.each([
  ['a', 'resume %', 'a: Run a test: script/gdf resume a'],
  ['a test', 'resume %', 'a, test: Run a test: script/gdf resume NAME'],
  ['a b', 'status % --watch', 'a, b: Run a test: script/gdf status --watch'],
  ['a b', 'restore % --test', 'a, b: Run a test: script/gdf restore a b --test'],
  ['a b', 'restore % --backup x', 'a, b: Run a test: script/gdf restore NAME --backup x'],
  ['a b c test', 'restore % --test', 'Run a test: script/gdf restore --all --test'],
  ['a b c test', 'restore % --existing', 'Run a test: script/gdf restore a b c test --existing'],
])('for %s, the step "%s" is printed once and does not affect any other cache', (names, command, expected) => {
  const lines = linesOf('a b c test', (name) =>
    names.split(' ').includes(name) ? [toWarningNote(advice`Run a test: ${gdf(command.replace('%', name))}`)] : [],
  );
  expect(lines).toEqual([`${expected} --profile p`]);
});

test.each([
  ['a b c d e f', 'Each backed-up cache except c'],
  ['a b c d e', 'a, b, d, e'],
])('among %s, a warning for all but c begins with "%s"', (names, label) => {
  expect(linesOf(names, (name) => (name === 'c' ? [] : [toWarningNote('Look.')]))).toEqual([`${label}: Look.`]);
});

test('the worst note comes first, whichever cache has it', () => {
  const severities = { a: 'warning', b: 'stranded', c: 'loss', d: 'blocker', e: 'outage' } as const;
  const lines = linesOf('a b c d e', (name) => [
    { severity: Object(severities)[name], text: Object(severities)[name] },
  ]);
  expect(lines).toEqual(['c: loss', 'e: outage', 'd: blocker', 'b: stranded', 'a: warning']);
});

test.each([
  ['For 9 s.', 'a, b: For 9 s.'],
  ['For 8 s.', 'a, b: For a while.'],
])('a shared line shows the summary only if the texts differ: %s', (other, expected) => {
  const texts: Record<string, string> = { a: 'For 9 s.', b: other };
  const lines = linesOf('a b c', (name) =>
    texts[name] ? [{ ...toWarningNote(texts[name]), summary: 'For a while.' }] : [],
  );
  expect(lines).toEqual([expected]);
});

test('a note for several Regions of a cache names them once', () => {
  const inBoth = ['us-east-1', 'us-west-2'].map((region) => ({ ...toWarningNote('Look.'), region }));
  expect(linesOf('a b', (name) => (name === 'a' ? inBoth : inBoth.slice(1)))).toEqual([
    'a (us-east-1 and us-west-2): Look.',
    'b (us-west-2): Look.',
  ]);
});

test.each([
  ['loss', true],
  ['blocker', true],
  ['stranded', true],
  ['outage', false],
  ['warning', false],
] as const)('whether a stated cause leaves a %s on the screen is %s', (severity, isKept) => {
  const effect = { severity, text: 'effect', causes: ['Cause'] };
  expect(selectNotes([effect])).toEqual([effect]);
  expect(selectNotes([effect], ['Cause']).includes(effect)).toBe(isKept);
  expect(selectNotes([effect, { ...toWarningNote('cause'), code: 'Cause' }]).includes(effect)).toBe(isKept);
});

test('a routine note is not shown, so it explains nothing', () => {
  const effect = { ...toWarningNote('effect'), causes: ['Cause'] };
  expect(selectNotes([{ severity: 'routine', text: 'cause', code: 'Cause' }, effect])).toEqual([effect]);
});
