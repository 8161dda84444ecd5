import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { commands, groups, program } from '../../cli/commands/program.ts';
import { createLineWriter, terminal } from '../../cli/output/terminal.ts';
import { columns, indented, type Line, renderLine, table } from '../../cli/output/text.ts';
import { wrapLine } from '../../cli/output/wrap-line.ts';
import { createStepPrinter } from '../../cli/runs/step-lines.ts';
import { gdfVerbs } from '../../functions/contract/gdf-verbs.ts';

const shown = (width: number, ...lines: readonly Line[]): readonly string[] =>
  lines.flatMap((line) => wrapLine(line, width)).map((line) => renderLine(line, false));

test('a long line wraps with a hanging indent and keeps a number with its unit', () => {
  expect(shown(32, '  No data has arrived here for 26 s, so gdf cannot say what is lost.')).toEqual([
    '  No data has arrived here for',
    '    26 s, so gdf cannot say what',
    '    is lost.',
  ]);
});

test.each([
  "gdf failover sessions --reason 'it is down, says ada. Really' --sandbox",
  "gdf pause sessions --reason 'it'\\''s down. Really'",
  'script/gdf approve sessions --config my.config.ts',
  'aws --endpoint-url http://127.0.0.1:4566 ssm delete-parameter --name /failover/sessions/switch',
  'npx cdk deploy "failover-*"',
  'export SSL_CERT_FILE=/tmp/gdf-1/ca.pem NODE_EXTRA_CA_CERTS=/tmp/gdf-1/ca.pem',
  "sh 'infra/my stacks/gdf-deploy.sh'",
  'sh infra/stacks/failover/gdf-deploy.sh',
])('%s gets its own line, without the trailing punctuation', (command) => {
  expect(shown(30, `Run this: ${command}. Then wait.`)).toEqual(['Run this:', `  ${command}`, '  Then wait.']);
  expect(shown(200, `If it lasts, see ${command}`)).toEqual(['If it lasts, see', `  ${command}`]);
  expect(shown(30, `  ${command}`)).toEqual([`  ${command}`]);
});

test('a command inside a sentence stays inline and is not broken', () => {
  expect(shown(24, 'Follow it with `gdf status`, or did you mean gdf plan?')).toEqual([
    'Follow it with',
    '  `gdf status`, or did',
    '  you mean gdf plan?',
  ]);
});

test('JSON is never broken, because a line break inside a string would make a copy invalid', () => {
  const json = '{"datastore":"sessions","reason":"YOUR REASON"}';
  expect(shown(30, `Start it with ${json}`)).toEqual(['Start it with', `  ${json}`]);
});

test('the text between two code spans can wrap, but the second span cannot', () => {
  expect(shown(24, '`a` is one of them, see `gdf status`')).toEqual(['`a` is one of them, see', '  `gdf status`']);
  expect(shown(20, '`a` is one of them, and so is `b`')).toEqual(['`a` is one of them,', '  and so is `b`']);
});

test('every gdf command is recognised as a command', () => {
  expect(gdfVerbs).toEqual(commands.map((command) => command.name()));
});

test("a row's last cell wraps within its column, and a word that is too long for the column moves left", () => {
  const host = 'sessions-usw2.ng.0001.usw2.example.com';
  expect(shown(40, ...columns([['DNS record', `since a minute ago, the record points to ${host}`]]))).toEqual([
    'DNS record  since a minute ago, the',
    '            record points to',
    `  ${host}`,
  ]);
});

test('columns that do not fit in the terminal move below their row', () => {
  const rows = [
    ['us-east-1', 'not responding'],
    ['us-west-2', 'SECONDARY', '', 'us-east-1 (epoch 1)'],
  ];
  const lines = table(['REGION', 'ROLE', 'LAG', 'PARAMETER'], rows).map(indented);
  expect(shown(48, ...lines)).toEqual(lines.map((line) => renderLine(line, false)));
  expect(shown(47, ...lines)).toEqual([
    '  REGION     ROLE       LAG',
    '  us-east-1  not responding',
    '  us-west-2  SECONDARY  ',
    '    PARAMETER  us-east-1 (epoch 1)',
  ]);
});

test('a style continues after a line break', () => {
  const lines = wrapLine(['a ', { text: 'red words', style: 'bad' }], 7).map((line) => renderLine(line, true));
  expect(lines).toEqual(['a \x1b[31mred\x1b[39m', '  \x1b[31mwords\x1b[39m']);
});

test('no word is lost or split, and only a single word can be wider than the terminal', async () => {
  const words = fc.array(fc.stringMatching(/^[A-Z:/.-]{1,50}$/), { minLength: 1, maxLength: 30 });
  await fc.assert(
    fc.property(words, fc.integer({ min: 20, max: 120 }), (all, width) => {
      const lines = shown(width, all.join(' '));
      expect(lines.flatMap((line) => line.trim().split(' '))).toEqual(all);
      expect(lines.filter((line) => line.length > width && line.trim().includes(' '))).toEqual([]);
    }),
  );
});

test.each([
  ['output to a terminal is wrapped', true, 'one two\n  three\n'],
  ['output to a pipe is not wrapped', false, 'one two three\n'],
])('%s', (_, isTTY, expected) => {
  const written: unknown[] = [];
  createLineWriter({ isTTY, columns: 10, hasColors: () => false, write: (text) => written.push(text) > 0 })(
    'one two three',
  );
  expect(written.join('')).toBe(expected);
});

test.each([
  ['a terminal keeps one line up to date', true, 'CheckPromotion', ['waiting', 'ERASE', 'waiting', 'ERASE', 'done']],
  ['a restore redraws its line only if it changes', true, 'CheckCluster', ['waiting', 'ERASE', 'done']],
  ['a log gets each change', false, 'CheckPromotion', ['waiting', 'done']],
])('while a step repeats, %s', (_, isTTY, state, expected) => {
  const written: unknown[] = [];
  const { printMessage } = terminal;
  terminal.printMessage = createLineWriter({
    isTTY,
    columns: 80,
    hasColors: () => false,
    write: (text) => written.push(text) > 0,
  });
  const print = createStepPrinter(({ payload }) => String(payload));
  for (const payload of ['waiting', 'waiting', 'done']) print({ kind: 'left', state, at: new Date(0), payload });
  terminal.printMessage = printMessage;
  expect(written).toEqual(
    expected.map((each) => (each === 'ERASE' ? '\x1b[1F\x1b[J' : `    0 s  ${state.padEnd(18)}${each}\n`)),
  );
});

test("each command's help fits in 80 columns", () => {
  const lines = [program, ...commands].flatMap((command) => command.helpInformation().split('\n'));
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test('the help starts with the outage commands and puts every command in a group', () => {
  const lines = program.helpInformation().split('\n');
  expect(lines.slice(2, 4)).toEqual(['In an outage:', expect.stringMatching(/^ {2}status /)]);
  expect(lines.filter((line) => line.endsWith(':'))).toEqual(Object.keys(groups).map((heading) => `${heading}:`));
});
