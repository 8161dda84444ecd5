import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { readEntries } from '../../cli/inspect/explain/entries.ts';
import { formatEntryLines } from '../../cli/inspect/explain/entry-lines.ts';
import { findEntries } from '../../cli/inspect/explain/look-up.ts';
import { parseManualSections, readSections } from '../../cli/inspect/explain/manual.ts';
import { formatRunbookReference } from '../../cli/output/format-advice.ts';
import { renderLine } from '../../cli/output/text.ts';
import * as errors from '../../functions/contract/errors.ts';
import { BlockReason } from '../../functions/contract/execution.ts';
import { subjectPrefixes } from '../../functions/contract/page.ts';
import { Guard } from '../../functions/contract/request.ts';
import { situations } from '../../functions/health/situation.ts';
import { differences, findings, restoreFindings } from '../../functions/problems/catalogue.ts';
import { getAlertName, getRunbookHeading, toProblemName } from '../../functions/problems/problem.ts';
import { alarms } from '../../script/write-runbook.ts';
import { codeUnder, pageOf } from '../docs/markdown.ts';
import { releasedAnchors } from '../docs/released-anchors.ts';
import { allPages } from '../functions/paging/a-page-of-each-kind.ts';
import { messageOf } from '../support/printed.ts';
import { runGdf } from './run-gdf.ts';

const entries = readEntries();
const titles = (typed: string) => findEntries(entries, typed).map(({ title }) => title);

test('each problem is explained, with or without a suffix on its name', () => {
  for (const reason of Object.keys({ ...differences, ...findings, ...restoreFindings }).map(toProblemName))
    for (const suffix of [undefined, 'us-east-1', 'false epoch'])
      expect(titles(getAlertName({ reason, of: suffix }))).toContain(getRunbookHeading(reason));
});

test('each guard, hold and error is explained, regardless of case', () => {
  for (const name of [...Guard.options, ...BlockReason.options, ...Object.keys(errors)])
    for (const typed of [name, name.toLowerCase(), name.toUpperCase()]) expect(titles(typed)[0]).toBe(name);
});

test('each workflow error and each situation is explained', () => {
  const named = globSync('state-machines/*.json').flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/"Error(?:Equals)?": (\[[^\]]*\]|"[^"]*")/g)].flatMap(([, json = '']) =>
      JSON.parse(json),
    ),
  );
  expect(named).toContain('HelpFailed');
  for (const name of named) expect(titles(name)).toEqual([name in errors ? name : 'Another error']);
  for (const name of Object.keys(situations)) expect(titles(name)).toContain('Situations');
});

test('each alarm is explained, including by its full name and ARN', () => {
  const prefixes = [
    '',
    'failover-',
    'staging-failover-',
    'failover-holds-',
    'arn:aws:cloudwatch:us-west-2:1:alarm:failover-',
  ];
  for (const alarm of Object.keys(alarms))
    for (const prefix of prefixes) expect(titles(`${prefix}${alarm}`)).toEqual([alarm]);
});

test.each(['flush', 'FLUSHALL', 'flushdb', 'lost keys', 'DATA LOST'])(
  '%s leads to the section on lost keys',
  (typed) => {
    expect(titles(typed)).toContain('An emptied cache');
  },
);

test('the first words of each subject are explained', () => {
  for (const prefix of [...Object.values(subjectPrefixes), 'NOT PAGED'])
    expect(titles(prefix)).toContain(prefix.split(/[:,]/)[0]);
});

test.each(allPages)('the subject and last line of the page for %s can be pasted', (_, page) => {
  const { subject, body } = messageOf(page);
  expect(subject.startsWith(String(titles(subject)[0]))).toBe(true);
  expect(titles(String(body.split('\n').at(-1)))).toEqual([...new Set(page.runbookSections)]);
});

test('each heading that the code links to is explained', () => {
  const named = globSync(['functions/**/*.ts', 'cli/**/*.ts']).flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/(?:runbookSection\(|about: \[|\bsee\()'([^']+)'/g)].map(
      ([, name = '']) => name,
    ),
  );
  expect(named).toContain('Break glass');
  for (const heading of named) expect(titles(heading)).toContain(heading);
});

test('each link in a released page is explained', () => {
  for (const anchor of releasedAnchors) expect(titles(`docs/runbook.md#${anchor}`)).toHaveLength(1);
});

test.each([
  ['break glass', ['Break glass']],
  ['https://wiki.example.com/holds#Break-Glass', ['Break glass']],
  ['docs/runbook.md#with-cluster-mode', ['Break glass']],
  ['held', ['HELD', 'Holds']],
  ['APPROVE?', ['APPROVE?', 'A request for approval']],
  ['separated', ['Separated', 'Situations', 'SEPARATED']],
  ['HELP: backups in us-west-2: PromotionRefused', ['HELP', 'PromotionRefused']],
  ['APPROVE? sessions in us-west-2: SEPARATE us-west-2', ['APPROVE?', 'SEPARATE', 'Last resort: separate']],
  ['ALARM: "failover-sessions-probe-ran" in US West (Oregon)', ['ALARM', 'probe-ran']],
  ['DataUnknown,NotPersistent', ['DataUnknown', 'NotPersistent']],
  ['unreadable us-east-1', ['Unreadable']],
  ['TasksFail', ['RestartStuck']],
  ['AccessDeniedException', ['Another error']],
  ['InvalidGlobalReplicationGroupStateFault', ['Another error']],
  ['Lambda.ServiceException', ['Another error']],
  ['fence', ['failover, switchover, fence']],
  ['rejoined', ['After it is over']],
])('gdf explain %s prints %j', (typed, expected) => {
  expect(titles(typed)).toEqual(expected);
});

test.each([
  ['StandbyDwn', /called 'StandbyDwn': did you mean StandbyDown\?$/],
  ['test the page', /did you mean test-the-pages\?$/],
  ['docs/runbook.md#brake-glass', /did you mean break-glass\?$/],
  ['Replication', /did you mean ReplicationStopped, ReplicationBehind, replication-broken\?$/],
  ['OOM', /but these sections mention it: .*CacheFull/],
  ['???', /explain lists the names/],
  ['x\n'.repeat(5000), /^.{100,300}$/],
])('an unknown name produces a one-line error: %#', (typed, line) => {
  expect(() => titles(typed)).toThrow(line);
});

test('only the start of a very long argument is read, and the error gives its full length', () => {
  const long = 'x'.repeat(100_000);
  expect(titles(`StandbyDown ${long}`)).toEqual(['StandbyDown']);
  expect(() => titles(`${long} StandbyDown`)).toThrow(/called 'x{100}… 100012 characters in total'/);
});

test('entries contain no leftover Markdown, and all their links resolve', () => {
  const prose = entries
    .flatMap((entry) => formatEntryLines(entry, { entries, printedEntries: [entry], flags: '' }))
    .flatMap((line) => (typeof line === 'object' && 'code' in line ? [] : [renderLine(line, false)]));
  expect(prose.filter((line) => /\]\(|\*\*|<!--|<a id|```|^ *\||^#/.test(line))).toEqual([]);
  const targets = prose.flatMap((line) => /^\[\d+\] +(.*)/.exec(line)?.[1] ?? []);
  expect(targets.length).toBeGreaterThan(100);
  for (const target of targets.filter((each) => !each.startsWith('https://'))) {
    const [, name] = /gdf explain (.*)/.exec(target) ?? [];
    expect(name ? titles(name).length > 0 : existsSync(target.replace(/#.*/, ''))).toBe(true);
  }
});

test('in a narrow terminal, the break-glass block is printed byte for byte and the prose is wrapped', async () => {
  const [block] = codeUnder(pageOf('docs/runbook.md'), 'Break glass');
  const { out, err, status } = await runGdf(['explain', 'break', 'glass'], { TYPED: '', COLUMNS: '70' });
  const [before = '', after] = out.split(`\n${block}`);
  expect({ err, status, after }).toEqual({ err: '', status: 0, after: expect.stringMatching(/are examples/) });
  expect(before.split('\n').filter((line) => line.length > 70)).toEqual([]);
});

test('a checkout with Windows line endings prints the same commands', () => {
  expect(parseManualSections(pageOf('docs/runbook.md').text.replaceAll('\n', '\r\n'))).toEqual(
    readSections('runbook.md'),
  );
});

test('gdf explain does not read a configuration, and can print JSON', async () => {
  const { out, status } = await runGdf(['--config', 'missing.ts', '--sandbox', 'explain', 'runatwork', '--json']);
  const text = expect.stringMatching(/^RunAtWork\n\nA run is stuck/);
  const link = 'docs/runbook.md#runatwork';
  expect([status, JSON.parse(out)]).toEqual([
    0,
    [{ name: 'RunAtWork', kind: 'section', title: 'RunAtWork', under: 'Differences', link, text }],
  ]);
});

test('without an argument, gdf explain lists the names, and the shell completes them', async () => {
  const [list, completion, wrong] = await Promise.all([
    runGdf(['explain']),
    runGdf(['complete', '--', 'explain', 'Roles']),
    runGdf(['explain', 'RolesUnclaer']),
  ]);
  expect(list.out).toMatch(/\nHolds\n {2}.* RolesUnclear, /);
  expect(completion.out).toMatch(/^RolesUnclear\tHolds\n/);
  expect(wrong).toEqual({ status: 2, out: '', err: expect.stringMatching(/^gdf: .* did you mean RolesUnclear\?\n$/) });
});

test('gdf refers to gdf explain unless the configuration has a runbook URL', () => {
  expect(formatRunbookReference({ account: '1' }, 'RolesUnclear')).toBe('script/gdf explain RolesUnclear');
  expect(formatRunbookReference({ account: '1', name: 'x' }, 'Break glass')).toBe(
    'script/gdf explain break-glass --deployment x',
  );
  expect(formatRunbookReference({ account: '1', runbook: 'https://wiki/r' }, 'Break glass')).toBe(
    'https://wiki/r#break-glass',
  );
});
