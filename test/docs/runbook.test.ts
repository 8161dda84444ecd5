import { expect, test } from '@jest/globals';
import { runbookSection } from '../../functions/contract/advice.ts';
import * as catalogue from '../../functions/contract/errors.ts';
import { BlockReason, type Outcome } from '../../functions/contract/execution.ts';
import { guards, switchoverGuards } from '../../functions/contract/request.ts';
import { appliesTo } from '../../functions/decision/guards.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { situations } from '../../functions/health/situation.ts';
import { buildProblemPage } from '../../functions/paging/pages/problem-pages.ts';
import { buildRunFailurePage } from '../../functions/paging/pages/run-failed.ts';
import { buildRunOutcomePage } from '../../functions/paging/pages/run-outcome.ts';
import * as rows from '../../functions/problems/catalogue.ts';
import { toProblemName } from '../../functions/problems/problem.ts';
import { otherErrorSection } from '../../functions/shared/runbook-link.ts';
import { rewritten } from '../../script/write-runbook.ts';
import { messageOf, printed } from '../support/printed.ts';
import { aRun } from '../support/run.ts';
import { instant, now, west } from '../support/sessions.ts';
import { anchorsOf, linksOf, pageOf, targetsOf } from './markdown.ts';
import { releasedAnchors } from './released-anchors.ts';

const runbook = pageOf('docs/runbook.md');
const errors = Object.values(catalogue).map((Failure) => new Failure(''));

test('docs/runbook.md matches the output of `node script/write-runbook.ts`', () => {
  expect(runbook.text).toBe(rewritten(runbook.text));
});

test('the generator replaces an edited line, and rejects a marker that is missing or has no source', () => {
  expect(rewritten('### NoBackup\n\nEdited.<!--what-->\nKept.\n<!--wakes-->\n')).toBe(
    '### NoBackup\n\nThere is no complete backup.<!--what-->\nKept.\nIt has no `DIFFERENCE` page.<!--wakes-->\n',
  );
  expect(() => rewritten('### StandbyDown\n\nDown.\n')).toThrow(/StandbyDown needs a line <!--wakes-->/);
  expect(() => rewritten('### LossAboveLimit\n\nToo much.\n')).toThrow(/LossAboveLimit needs a line <!--guard-->/);
  expect(() => rewritten('### Renamed\n\nOld.<!--what-->\n')).toThrow(/the code has no <!--what--> for Renamed/);
});

/** A section begins with what happened. Its advice follows in paragraphs that begin with a bold label. */
const partsOf = (paragraphs: readonly string[]): Readonly<Record<string, string | undefined>> => {
  const labelled = paragraphs.flatMap((each) => {
    const [, label, said] = /^\*\*(Do|Override only if):?\*\* (.+)/s.exec(each) ?? [];
    return label === undefined ? [] : [[label, said]];
  });
  const [first] = paragraphs;
  return { happened: first?.startsWith('**') ? undefined : first, ...Object.fromEntries(labelled) };
};

/** The sections under a level 2 heading, keyed by their own headings. */
const sectionsUnder = (heading: string): ReadonlyMap<string, ReturnType<typeof partsOf>> => {
  const [, part = ''] = new RegExp(`^## ${heading}$(.*?)^## `, 'ms').exec(runbook.prose) ?? [];
  const sections = part.split(/^### /m).map((section) => section.split('\n\n'));
  return new Map(sections.slice(1).map(([name = '', ...paragraphs]) => [name, partsOf(paragraphs)]));
};
const holds = sectionsUnder('Holds');
const differences = new Map([...sectionsUnder('Differences'), ...sectionsUnder('Findings')]);
const failures = sectionsUnder('Failures');
const sentence = expect.stringMatching(/^.{5,}/s);
const explained = { happened: sentence, Do: sentence };

test.each(guards)(
  'the section on the guard %s explains what happened, what to do, and when to override it',
  (guard) => {
    const risk = appliesTo(guard, 'manual') && { 'Override only if': sentence };
    expect(holds.get(guard)).toEqual({ ...explained, ...risk });
  },
);

test.each([...switchoverGuards, ...BlockReason.options])(
  'the section on the hold %s explains what happened and what to do',
  (name) => expect(holds.get(name)).toEqual(explained),
);

test.each(errors.map(({ name }) => name))(
  'the section on the error %s explains what happened and what to do',
  (name) => {
    expect(failures.get(name) ?? holds.get(name)).toEqual(explained);
  },
);

test.each([...differences, ...sectionsUnder('Alarms')])(
  'the section on the problem or alarm %s explains what happened and what to do',
  (_, section) => expect(section).toEqual(explained),
);

test('the section on each restore finding explains what happened and what to do', () => {
  const wanted = Object.keys(rows.restoreFindings).map((name) => [name, explained]);
  expect(Object.fromEntries(sectionsUnder('Restore findings'))).toEqual(Object.fromEntries(wanted));
});

test('the runbook lists the situations in the order of their table', () => {
  const [, part = ''] = /^## Situations$(.*)/ms.exec(runbook.prose) ?? [];
  expect([...part.matchAll(/^\| `(\w+)` \|/gm)].map(([, name]) => name)).toEqual(Object.keys(situations));
});

const reasons = Object.keys({ ...rows.differences, ...rows.findings }).filter((name) => name !== 'ReconcileFailed');

test('the runbook explains only names that exist', () => {
  const names: readonly string[] = [
    ...guards,
    ...switchoverGuards,
    ...BlockReason.options,
    ...reasons,
    ...errors.map(({ name }) => name),
  ];
  const headings = [...holds.keys(), ...differences.keys(), ...failures.keys()];
  expect(headings.filter((name) => !names.includes(name))).toEqual([otherErrorSection]);
});

const availability: Availability = { state: 'unknown', detail: 'd' };

const held = (parts: Partial<Outcome>): string =>
  messageOf(
    buildRunOutcomePage({
      outcome: {
        datastore: 'sessions',
        outcome: 'held',
        degraded: [],
        reason: 'r',
        region: west,
        objections: [],
        closedAt: instant(now),
        ...parts,
      },
      state: { run: aRun() },
      availability,
    }),
  ).body;

const failed = (name: string, remedy: string | undefined): string =>
  messageOf(
    buildRunFailurePage({
      region: west,
      execution: 'arn',
      datastore: 'sessions',
      error: { Error: name },
      remedy,
      state: {},
      intent: undefined,
      now: new Date(now),
    }),
  ).body;

const differs = (reason: string): string =>
  messageOf(
    buildProblemPage(
      { datastore: 'sessions', region: west, availability },
      { reason: toProblemName(reason), detail: 'd' },
    ),
  ).body;

test.each([
  ...[...guards, ...switchoverGuards].map((guard) => [guard, held({ objections: [{ guard, reason: 'r' }] })]),
  ...BlockReason.options.map((heldBy) => [heldBy, held({ heldBy })]),
  ...errors.map(({ name, remedy }) => [name, failed(name, printed(remedy))]),
  [otherErrorSection, failed('States.Timeout', undefined)],
  ...reasons.map((reason) => [reason, differs(reason)]),
  [otherErrorSection, differs('ThrottlingException')],
])('a page about %s links to its section', (name = '', body = '') => {
  const [, link = ''] = /\nRunbook: docs\/runbook\.md#([\w-]+).*$/.exec(body) ?? [];
  expect(printed(runbookSection(name))).toBe(`docs/runbook.md#${link}`);
  expect([...anchorsOf(runbook)]).toContain(link);
});

test.each(errors.map(({ name, remedy }) => [name, remedy] as const))(
  'the page about %s includes the remedy, so the runbook does not need to repeat it',
  (name, remedy) => expect(failed(name, printed(remedy))).toContain(printed(remedy)),
);

test('every anchor of a released runbook is still there', () => {
  const anchors = targetsOf(runbook);
  expect(releasedAnchors.filter((anchor) => !anchors.has(anchor))).toEqual([]);
});

test('the first screen explains how to check whether clients can write, approve, fail over and break glass', () => {
  const screen = runbook.text.split('\n').slice(0, 24).join('\n');
  for (const way of ['gdf status', 'gdf approve', 'gdf failover', '(#break-glass)']) expect(screen).toContain(way);
});

test('the part to read before going on call comes first, and has about 2,500 words at most', () => {
  const [onCall = ''] = runbook.text.split(/^# Reference$/m);
  expect(onCall.match(/(?<=^## ).+/gm)).toEqual([
    'Before your shift',
    'What wakes you',
    'What you decide',
    'After it is over',
  ]);
  expect(onCall.split(/\s+/).length).toBeLessThan(2600);
});

test('the index links to every hold, difference, finding, failure and alarm', () => {
  const [, index = ''] = /^## Index$(.*?)^## /ms.exec(runbook.prose) ?? [];
  const [, named = ''] = /^## Holds$(.*)^## Other tasks$/ms.exec(runbook.prose) ?? [];
  const links = linksOf({ ...runbook, prose: index });
  const anchors = anchorsOf({ ...runbook, prose: named.replace(/^## .*/gm, '') });
  expect([...anchors].filter((anchor) => !links.includes(`#${anchor}`))).toEqual([]);
});
