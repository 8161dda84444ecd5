import { expect, test } from '@jest/globals';
import * as catalogue from '../../functions/contract/errors.ts';
import { HoldName, type Outcome } from '../../functions/contract/execution.ts';
import { readiness } from '../../functions/contract/findings.ts';
import { guards, switchoverGuards } from '../../functions/contract/request.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { situations } from '../../functions/health/situation.ts';
import { differencePage } from '../../functions/paging/pages/difference.ts';
import { renderPage } from '../../functions/paging/pages/page.ts';
import { helpPage } from '../../functions/paging/pages/run-failed.ts';
import { outcomePage } from '../../functions/paging/pages/run-outcome.ts';
import type { HoldReason } from '../../functions/reconcile/action.ts';
import { anotherError, runbookSection } from '../../functions/shared/runbook-link.ts';
import { aRun } from '../support/run.ts';
import { instant, now, west } from '../support/sessions.ts';
import { anchorsOf, pageOf } from './markdown.ts';

const runbook = pageOf('docs/runbook.md');
const errors = Object.values(catalogue).map((Failure) => new Failure(''));

/** The sections under a heading of the second level, by their own headings, each with its labelled lines. */
const sectionsUnder = (heading: string): ReadonlyMap<string, Readonly<Record<string, string>>> => {
  const [, part = ''] = new RegExp(`^## ${heading}$(.*?)^## `, 'ms').exec(runbook.prose) ?? [];
  return new Map(
    part
      .split(/^### /m)
      .slice(1)
      .map((section) => {
        const lines = [...section.matchAll(/^(?:- )?\*\*([^:]+):\*\* (.+)$/gm)];
        return [section.split('\n')[0] ?? '', Object.fromEntries(lines.map(([, label, said]) => [label, said]))];
      }),
  );
};
const holds = sectionsUnder('Holds');
const differences = sectionsUnder('Differences');
const failures = sectionsUnder('Failures');
const sentence = expect.stringMatching(/^.{5,}/);

test.each(guards)('the runbook says of the guard %s when it holds, what an override risks, and what to do', (guard) => {
  expect(holds.get(guard)).toEqual({ 'Holds when': sentence, 'Before you waive it': sentence, Do: sentence });
});

test.each(switchoverGuards)('the runbook says of the guard %s when it holds, and what to do', (guard) => {
  expect(holds.get(guard)).toEqual({ 'Holds when': sentence, Do: sentence });
});

test.each(errors.map(({ name, remedy }) => [name, remedy] as const))(
  'the runbook says of the error %s what it means, what was changed, and the same remedy as the page',
  (name, remedy) => {
    expect(failures.get(name) ?? holds.get(name)).toEqual({ Means: sentence, Changed: sentence, Do: remedy });
  },
);

test('the runbook lists the situations in the order of their table, each with what ends it', () => {
  const [, part = ''] = /^## Situations$(.*?)^## /ms.exec(runbook.prose) ?? [];
  const rows = [...part.matchAll(/^\| `(\w+)` \|[^|]+\| ([^|]+) \|/gm)].map(([, name, endsBy]) => [name, endsBy]);
  expect(rows).toEqual(Object.entries(situations).map(([name, row]) => [name, 'endsBy' in row ? row.endsBy : '–']));
});

/** All reasons of a hold. If one is missing here, the compiler reports it. */
const holdReasons: Readonly<Record<HoldReason, true>> = {
  RunAtWork: true,
  JournalBehind: true,
  RolesUnclear: true,
  PrimaryUnpublished: true,
  Unconfirmed: true,
  TakesNoWrites: true,
  CameBackEmpty: true,
  Unreadable: true,
  NotAMember: true,
};
/** The other reasons for which `Reconcile` pages people. */
const otherReasons = [
  'OutageIgnored',
  'NotFollowing',
  'Separated',
  'AutomationOff',
  'SwitchUnreadable',
  'AcknowledgementIgnored',
  ...Object.keys(readiness).filter((name) => name !== 'RecordConflict'),
  'StandbyDown',
  'UnknownMember',
  'RecordNotChanged',
];
const reasons = [...Object.keys(holdReasons), ...otherReasons];

test('the runbook explains only names that exist', () => {
  const names: readonly string[] = [
    ...guards,
    ...switchoverGuards,
    ...HoldName.options,
    ...reasons,
    ...errors.map(({ name }) => name),
  ];
  const explained = [...holds.keys(), ...differences.keys(), ...failures.keys()];
  expect(explained.filter((name) => !names.includes(name))).toEqual([anotherError]);
});

const service: Availability = { state: 'unknown', detail: 'd' };

const held = (parts: Partial<Outcome>): string =>
  renderPage(
    outcomePage({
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
      run: aRun(),
      service,
    }),
  ).body;

const failed = (name: string, remedy: string | undefined): string =>
  renderPage(
    helpPage({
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
  renderPage(differencePage({ datastore: 'sessions', region: west, reason, detail: 'd', service })).body;

test.each([
  ...[...guards, ...switchoverGuards].map((guard) => [guard, held({ objections: [{ guard, reason: 'r' }] })]),
  ...HoldName.options.map((heldBy) => [heldBy, held({ heldBy })]),
  ...errors.map(({ name, remedy }) => [name, failed(name, remedy)]),
  [anotherError, failed('States.Timeout', undefined)],
  ...reasons.map((reason) => [reason, differs(reason)]),
  [anotherError, differs('ThrottlingException')],
])('a page on %s links to its section', (name = '', body = '') => {
  const [, link = ''] = /\nRunbook: docs\/runbook\.md#([\w-]+).*$/.exec(body) ?? [];
  expect(runbookSection(name)).toBe(`docs/runbook.md#${link}`);
  expect([...anchorsOf(runbook)]).toContain(link);
});

test.each([...sectionsUnder('Alarms')])(
  'the runbook says of the alarm %s what it means, where to look, and what to do',
  (_, section) => {
    expect(section).toEqual({ Means: sentence, 'Look at': sentence, Do: sentence });
  },
);
