import { expect, test } from '@jest/globals';
import { differenceDue, endedDifferences } from '../../../functions/paging/repeat.ts';
import { ago, instant, now } from '../../support/sessions.ts';

interface Options {
  /** Reasons that may resolve themselves, so that people are paged later. */
  readonly passing?: readonly string[];
  readonly isReminder?: boolean;
}
/**
 * The minutes in which people are paged. Each character of `minutes` is the difference found in that minute, and `-`
 * means none.
 */
const pagedIn = (minutes: string, { passing = [], isReminder = false }: Options = {}): number[] => {
  let memory: Parameters<typeof differenceDue>[0];
  return [...minutes].flatMap((reason, minute) => {
    const found = reason === '-' ? [] : [{ reason, pageAfterMs: passing.includes(reason) ? 90_000 : 0, isReminder }];
    const step = differenceDue(memory, { found, now: new Date(now + minute * 60_000) });
    memory = step.afterPage;
    return step.due ? [minute] : [];
  });
};

test.each<[rule: string, minutes: string, paged: number[], options?: Options]>([
  ['a difference is paged at once, and every hour while it stands', 'A'.repeat(122), [0, 60, 120]],
  ['nothing is paged without a difference', '-'.repeat(5), []],
  ['differences that take turns are each paged once', 'AB'.repeat(20), [0, 1]],
  ['a difference that comes and goes is paged once', 'A-'.repeat(20), [0]],
  ['a difference that returns after nine minutes is not paged again', `A${'-'.repeat(8)}A`, [0]],
  ['a difference that returns after ten minutes is paged again', `A${'-'.repeat(9)}A`, [0, 10]],
  ['a difference that may end by itself is not paged if it ends soon', 'AA-AA', [], { passing: ['A'] }],
  ['a difference that may end by itself is paged from its third minute in a row', 'AAAA', [2], { passing: ['A'] }],
  [
    'a difference that may end by itself is paged in its third minute, even under changing names',
    'ABABA',
    [2, 3],
    { passing: ['A', 'B'] },
  ],
  [
    'a lasting difference is paged beside a passing one, and does not restart its count',
    'AABAA',
    [2, 3],
    { passing: ['A'] },
  ],
  ['a reminder is paged once a day', 'A'.repeat(49 * 60), [0, 24 * 60, 48 * 60], { isReminder: true }],
])('%s', (_, minutes, paged, options = {}) => {
  expect(pagedIn(minutes, options)).toEqual(paged);
});

const found = { reason: 'A', pageAfterMs: 0 };
const at = new Date(now);

test('a page that could not be sent is sent again in the next minute', () => {
  const first = differenceDue(undefined, { found: [found], now: at });
  const second = differenceDue(first.memory, { found: [found], now: new Date(now + 60_000) });
  expect([first.due, second.due]).toEqual([found, found]);
});

test('a page with a time in the future does not silence later pages', () => {
  const tomorrow = instant(now + 86_400_000);
  const standing = [{ reason: 'A', lastSeenAt: instant(ago(60)), pagedAt: tomorrow }];
  expect(differenceDue({ standing }, { found: [found], now: at }).due).toBeDefined();
  const passing = [{ reason: 'A', lastSeenAt: instant(ago(60)), firstSeenAt: tomorrow }];
  const slow = { ...found, pageAfterMs: 90_000 };
  expect(differenceDue({ standing: passing }, { found: [slow], now: at }).due).toBeDefined();
});

test('each difference has a page of its own, also if they differ only in their Region', () => {
  const all = ['us-west-2', 'eu-west-1'].map((of) => ({ ...found, of, isReminder: true }));
  const first = differenceDue(undefined, { found: all, now: at });
  expect([first.due, differenceDue(first.afterPage, { found: all, now: at }).due]).toEqual(all);
});

test('what an alarm has paged is not paged again, but its end is', () => {
  const alarmed = { ...found, isReminder: true, isAlarmed: true };
  const { due, memory } = differenceDue(undefined, { found: [alarmed], now: at });
  const { news } = endedDifferences(memory, { now: new Date(now + 180_000), endPagedAt: undefined });
  expect([due, news]).toEqual([undefined, ['A']]);
});

test.each([
  [ago(301), [], 'before'],
  [ago(299), ['A'], 'after'],
])(
  'the end of a difference that was paged at %s is paged: %j, if it was paged %s the end of the outage',
  (paged, news) => {
    const standing = [{ reason: 'A', lastSeenAt: instant(ago(300)), pagedAt: instant(paged) }];
    expect(endedDifferences({ standing }, { now: at, endPagedAt: instant(ago(300)) }).news).toEqual(news);
  },
);

test.each([
  [true, 'paged an hour ago', ago(3600), instant(ago(3600))],
  [false, 'never paged', ago(3600), undefined],
  [false, 'noted with a time in the future', ago(-3600), instant(ago(3600))],
])('a difference that is long gone is remembered for its end: %s, if it was %s', (isKept, _, seenAt, pagedAt) => {
  const standing = [{ reason: 'A', lastSeenAt: instant(seenAt), pagedAt }];
  expect(differenceDue({ standing }, { found: [], now: new Date(now) }).memory).toEqual(isKept ? { standing } : {});
});

test('only a difference that was paged and is still there counts as remaining', () => {
  const time = instant(now);
  const standing = [
    { reason: 'Paged', firstSeenAt: time, lastSeenAt: time, pagedAt: time },
    { reason: 'Unpaged', firstSeenAt: time, lastSeenAt: time },
    { reason: 'Absent', lastSeenAt: time, pagedAt: time },
  ];
  expect(endedDifferences({ standing }, { now: at, endPagedAt: undefined }).remaining).toEqual(['Paged']);
});
