import { expect, test } from '@jest/globals';
import type { ActiveAlert } from '../../../functions/contract/journal.ts';
import { notifyProblems } from '../../../functions/paging/io/notify-problems.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { buildProblemPage } from '../../../functions/paging/pages/problem-pages.ts';
import { buildProblemsResolvedPage } from '../../../functions/paging/pages/problems-resolved.ts';
import {
  listFailoverBlockers,
  listOpenAlerts,
  markPaged,
  reviewAlerts,
} from '../../../functions/problems/active-alerts.ts';
import { describeFinding, type Problem } from '../../../functions/problems/problem.ts';
import { stage } from '../../support/ports.ts';
import { messageOf } from '../../support/printed.ts';
import { aProblem } from '../../support/problem.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';

/** A and B are paged immediately. a and b are paged only if they persist. */
const problems: Readonly<Record<string, readonly Problem[]>> = {
  A: [aProblem('A')],
  B: [aProblem('B')],
  a: [aProblem('a', { afterMs: 90_000 })],
  b: [aProblem('b', { afterMs: 90_000 })],
  m: [aProblem('A', { isMuted: true })],
  d: [aProblem('NobodyIsPaged')],
  r: [aProblem('ReplicationStopped')],
  2: [east, west].map((of) => aProblem('A', { of })),
};

/**
 * Returns the messages for a story, each prefixed with its minute. Each character is one minute and identifies the
 * problem in that minute. `-`: nothing is found. `x`: nothing is found, but clients may be unable to write. `!`: A is
 * found and SNS fails. `?`: only SNS fails.
 */
const runStory = async (minutes: string, endPagedIn?: number): Promise<string> => {
  const sent: string[] = [];
  let activeAlerts: readonly ActiveAlert[] | undefined;
  for (const [minute, letter] of [...minutes].entries()) {
    const send =
      (how: string) =>
      async (page: Page): Promise<undefined> => {
        if (letter === '!' || letter === '?') throw new Error('SNS fails');
        sent.push(`${minute}${how} ${messageOf(page).subject.split(': ').at(-1)}`);
      };
    const place = { datastore: 'sessions', region: west, availability: { state: 'served', detail: 'd' } } as const;
    const pager = { ...stage().ports.pager, page: send(''), resolve: send(' quietly') };
    await notifyProblems(
      { clock: { now: () => new Date(now + minute * 60_000), sleep: async () => {} }, pager },
      {
        problems: problems[letter === '!' ? 'A' : letter] ?? [],
        activeAlerts,
        saveAlerts: async (next) => {
          activeAlerts = next;
        },
        buildPage: (problem) => buildProblemPage(place, problem),
        buildResolutionPage:
          letter === 'x'
            ? undefined
            : buildProblemsResolvedPage({ ...place, clients: place.availability, runbookSections: ['Differences'] }),
        endPagedAt: endPagedIn === undefined ? undefined : instant(now + endPagedIn * 60_000),
      },
    ).catch(() => {});
  }
  return sent.join(', ');
};

test.each<[rule: string, minutes: string, sent: string, endPagedIn?: number]>([
  ['a difference is paged immediately, and every hour', 'A'.repeat(122), '0 A, 60 A, 120 A'],
  ['a blocker is paged once a day', 'd'.repeat(25 * 60), '0 NobodyIsPaged, 1440 NobodyIsPaged'],
  ['the resolution is paged once, in the third pass without the problem', 'A------', '0 A, 3 A resolved'],
  ['a problem that recurs after its resolution is new', 'A---A', '0 A, 3 A resolved, 4 A'],
  ['alternating differences are each paged once', 'AB'.repeat(20), '0 A, 1 B'],
  ['a difference that comes and goes is paged once', 'A-'.repeat(20), '0 A'],
  ['a transient problem is not paged', 'aa-aa----', ''],
  ['a persistent problem is paged in its third minute', 'aaaa', '2 a'],
  ['a persistent problem is paged even if its name changes', 'ababa', '2 a, 3 b'],
  ['problems that differ in their Region have a page each', '22', '0 A, 0 A'],
  ['a page that fails is sent in the next pass', '!AA', '1 A'],
  ['a muted problem is neither paged nor resolved', 'mmmmAmmmmm', '4 A'],
  [
    'stopped replication is paged without an alarm',
    'rrrrrr------',
    '5 ReplicationStopped, 11 ReplicationStopped resolved',
  ],
  ['replication that stops repeatedly is paged once', 'rr----'.repeat(5), '6 ReplicationStopped'],
  ['short stops that are far apart are not paged', 'rr------'.repeat(5), ''],
  ['a resolution is delayed while clients may be unable to write', `A${'x'.repeat(20)}-`, '0 A, 21 A resolved'],
  ['a resolution is still sent if the problem briefly recurred', `aaa${'x'.repeat(20)}a---`, '2 a, 26 a resolved'],
  ['a resolution waits for a difference that is about to be paged', 'A--bbb', '0 A, 5 b, 5 A resolved'],
  ['the end of an outage covers the problems that ended with it', 'A---', '0 A, 3 quietly A resolved', 0],
  ['a resolution that the pager rejects is sent in the next pass', 'A--?--', '0 A, 4 quietly A resolved', 0],
  ['the end of an outage does not cover a problem that lasted longer', 'AA---', '0 A, 4 A resolved', 0],
])('%s', async (...[, minutes, sent, endPagedIn]) => {
  expect(await runStory(minutes, endPagedIn)).toBe(sent);
});

const at = new Date(now);
const [lately, tomorrow] = [instant(ago(60)), instant(now + 86_400_000)];

test('a time in the future neither suppresses a page nor requires a resolution', () => {
  const after = (known: Partial<ActiveAlert>, problems: readonly Problem[] = []) =>
    reviewAlerts([{ reason: 'a', lastSeenAt: lately, ...known }], { problems, now: at });
  expect(after({ firstSeenAt: instant(ago(99)), pagedAt: tomorrow }, problems.a).due).toHaveLength(1);
  expect(after({ firstSeenAt: tomorrow }, problems.a).due).toHaveLength(1);
  expect(after({ lastSeenAt: tomorrow, pagedAt: lately }).activeAlerts).toEqual([]);
});

test('a problem that a run has paged is not paged again', () => {
  expect(reviewAlerts(markPaged([], 'A', at), { problems: [aProblem('A')], now: at }).due).toEqual([]);
});

test("the obstacles combine the check results with the notifier's memory, with blockers first", () => {
  const seen = { firstSeenAt: lately, lastSeenAt: lately, detail: 'seen' };
  const memory = {
    obstacles: ['NotRedundant', 'NobodyIsPaged'].map((reason) => ({ reason, detail: 'checked' })),
    standing: [
      ...[`StandbyAway (${east})`, 'NobodyIsPaged', 'RolesUnclear'].map((reason) => ({ reason, ...seen })),
      // Release 0.2.0 wrote this value.
      { reason: 'StandbyDown', firstSeenAt: lately, lastSeenAt: lately, pagedAt: lately },
      { reason: 'JournalBehind', lastSeenAt: lately, pagedAt: lately },
    ],
  };
  const listed = (...checked: [] | [[]]) =>
    listFailoverBlockers(memory, ...checked).map((one) => `${one.reason}: ${one.detail}`);
  const [down, away] = ['StandbyDown: the standby cache cannot be read', 'StandbyAway: seen'];
  expect(listed()).toEqual([down, 'NobodyIsPaged: checked', away, 'NotRedundant: checked']);
  expect(listed([])).toEqual([down, away]);
  expect([listFailoverBlockers(undefined), listOpenAlerts()]).toEqual([[], []]);
});

test('a resolved finding is not a blocker, even though a difference continues', () => {
  const before = [{ reason: 'ReplicationStopped', firstSeenAt: lately, lastSeenAt: lately }];
  const { activeAlerts } = reviewAlerts(before, { problems: [aProblem('RolesUnclear')], now: new Date(lately) });
  expect(listFailoverBlockers({ standing: [...activeAlerts] })).toEqual([]);
});

test('a finding of a newer release is shown without advice', () => {
  expect(describeFinding({ reason: 'Unheard', detail: 'd' })).toBe('Warning: Unheard: d');
});
