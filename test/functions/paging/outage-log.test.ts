import { expect, test } from '@jest/globals';
import type { Outage } from '../../../functions/contract/journal.ts';
import type { Topic } from '../../../functions/paging/outage-log.ts';
import {
  beganAfterRecovery,
  excludeSwitchoverPause,
  findOpeningError,
  isEndPending,
  recordDifferencePage,
  recordFailedPage,
  recordOutagePage,
  trackOutage,
} from '../../../functions/paging/outage-log.ts';
import { isPageDue, wasFailurePaged } from '../../../functions/paging/repeat.ts';
import { ago, east, instant, now } from '../../support/sessions.ts';

const minuteMs = 60_000;

/** Builds an outage with these pages, one per minute starting at time 0. */
const paged = ([first, ...others]: readonly [Topic, ...Topic[]]): Outage =>
  others.reduce(
    (outage, topic, index) => recordOutagePage(outage, { topic, now: (index + 1) * minuteMs }),
    recordOutagePage(undefined, { topic: first, now: 0 }),
  );

test.each<[isNews: boolean, why: string, Topic, Topic, minutes: number]>([
  [false, 'the same guards within the hour', 'held:CoolingDown', 'held:CoolingDown', 59],
  [true, 'the same guards after an hour', 'held:CoolingDown', 'held:CoolingDown', 60],
  [false, 'the same guards, recorded a moment later', 'held:CoolingDown', 'held:CoolingDown', -1],
  [true, 'the same guards, recorded in the future', 'held:CoolingDown', 'held:CoolingDown', -1.01],
  [false, 'other guards after less than ten minutes', 'held:CoolingDown', 'held:DataUnknown', 9],
  [true, 'other guards after ten minutes', 'held:CoolingDown', 'held:DataUnknown', 10],
  [false, 'an end, after the replaced Region has followed', 'follows', 'over', 120],
  [true, 'another kind of page', 'held:CoolingDown', 'over', 0],
  [true, 'another failure, immediately', 'failed:PromotionRefused', 'failed:PromotionTimedOut', 1],
])('a page has new information: %s, for %s', (expected, _, before, topic, minutes) => {
  const outage = recordOutagePage(undefined, { topic: before, now: 0 });
  expect(isPageDue(outage, topic, minutes * minuteMs)).toBe(expected);
});

test('a failure and a hold that alternate are each reported once an hour, and again in the next outage', () => {
  const storm = paged(['began', 'failed:PromotionRefused', 'held:']);
  expect([isPageDue(storm, 'failed:PromotionRefused', 2 * minuteMs), isPageDue(storm, 'held:', 2 * minuteMs)]).toEqual([
    false,
    false,
  ]);
  const over = paged(['began', 'failed:PromotionRefused', 'held:', 'over']);
  expect([isPageDue(over, 'failed:PromotionRefused', 3 * minuteMs), isPageDue(over, 'over', 3 * minuteMs)]).toEqual([
    true,
    false,
  ]);
});

test('a Region that was replaced stays awaited through a later outage of its successor', () => {
  const replaced = { since: instant(ago(3600)), told: [{ topic: 'over', at: instant(ago(3000)) }], revision: 4 };
  const before = { ...replaced, servedSince: instant(ago(3000)), replaced: east };
  const down = trackOutage(before, { isAvailable: false, since: ago(60), now });
  expect(down).toMatchObject({ since: instant(ago(60)), replaced: east });
  expect(trackOutage(down, { isAvailable: true, since: now, now })).toMatchObject({ replaced: east });
  const calm = { isAvailable: true, since: now, now };
  expect(trackOutage(before, calm)).toBe(before);
  // Its successor was replaced, too.
  expect(trackOutage(before, { ...calm, isReplaced: true })).toBeUndefined();
});

test.each<[awaited: string | undefined, when: string, before: Topic[], replaced?: string]>([
  [east, 'it has not followed yet', ['began']],
  [undefined, 'it has followed', ['follows']],
  [undefined, 'it followed before a recurrence', ['follows', 'began']],
  [east, 'it has followed and is replaced again', ['follows', 'began'], east],
])('a second end of an outage awaits the replaced Region (%s) if %s', (...[awaited, , before, replaced]) => {
  const outage = before.reduce(
    (each, topic) => recordOutagePage(each, { topic, now: minuteMs }),
    recordOutagePage(undefined, { topic: 'over', now: 0, replaced: east }),
  );
  expect(recordOutagePage(outage, { topic: 'over', now: 2 * minuteMs, replaced }).replaced).toBe(awaited);
});

const ended = recordOutagePage(recordOutagePage(undefined, { topic: 'began', now: 0 }), {
  topic: 'over',
  now: 3 * minuteMs,
});
const down = { isAvailable: false, since: 9 * minuteMs, now: 9 * minuteMs };
const recurrence = trackOutage(ended, down);
const pagedRecurrence = recordOutagePage(recurrence, { topic: 'held:', now: 10 * minuteMs });

test('a recurrence moves the end of an outage only if it was paged', () => {
  const served = { isAvailable: true, since: 0, now: 12 * minuteMs };
  const ends = [recurrence, pagedRecurrence].map((outage) => trackOutage(outage, served)?.servedSince);
  expect(ends).toEqual([instant(3 * minuteMs), instant(12 * minuteMs)]);
});

test('a planned move removes the record of its pause, but nothing that is older or was paged', () => {
  const unpaged = trackOutage(undefined, down);
  expect(excludeSwitchoverPause(unpaged, 8 * minuteMs)).toBeUndefined();
  expect(excludeSwitchoverPause(recurrence, 8 * minuteMs)).toEqual({ ...ended, revision: expect.any(Number) });
  expect(excludeSwitchoverPause(unpaged, 10 * minuteMs)).toBe(unpaged);
  for (const outage of [undefined, ended, pagedRecurrence])
    expect(excludeSwitchoverPause(outage, 8 * minuteMs)).toBe(outage);
});

test('another failed check does not change an ongoing outage', () => {
  expect(trackOutage(pagedRecurrence, { ...down, now: 11 * minuteMs })).toBe(pagedRecurrence);
});

test.each<[error: string | undefined, pages: [Topic, ...Topic[]]]>([
  ['Superseded', ['failed:Superseded', 'held:']],
  [undefined, ['began', 'failed:Superseded']],
])('an outage is only the failure of a run (%s) after the pages %j', (error, pages) => {
  expect(findOpeningError(paged(pages))).toBe(error);
});

test.each<[isCovered: boolean, pages: [Topic, ...Topic[]], minute: number]>([
  [true, ['failed:X', 'held:'], 59],
  [false, ['failed:X'], 60],
  [false, ['failed:X', 'over'], 2],
])('the page for a failed run still applies: %s, after %j in minute %i', (isCovered, pages, minute) => {
  expect(wasFailurePaged(paged(pages), minute * minuteMs)).toBe(isCovered);
});

const servedAgain = { ...paged(['began']), servedSince: instant(minuteMs) };
test.each<[isPending: boolean, what: string, outage: Outage, minute: number]>([
  [false, 'the outage continues', paged(['began']), 2],
  [true, 'clients can write again', servedAgain, 5],
  [false, 'that was five minutes ago', servedAgain, 6],
  [false, 'its end was paged', ended, 4],
])('the page about the end of the outage is imminent: %s, if %s', (isPending, _, outage, minute) => {
  expect(isEndPending(outage, minute * minuteMs)).toBe(isPending);
});

test('failed checks are a new outage only if they began after clients were able to write again', () => {
  expect([minuteMs, minuteMs + 1].map((since) => beganAfterRecovery(servedAgain, since))).toEqual([false, true]);
});

const silent = { since: instant(0), downSince: instant(0), told: [], revision: 1 };
test.each<[topics: Topic[], what: string, outage: Outage, reason?: string, pagedAt?: number]>([
  [['difference'], 'it reports the outage', silent, 'OutageIgnored', 1],
  [[], 'it is about something else', silent, 'NoStandby', 1],
  [[], 'it was paged before the outage', silent, 'TakesNoWrites', -1],
  [[], 'it was not paged', silent, 'TakesNoWrites'],
  [[], 'there are none', silent],
  [['began'], 'another page reported the outage', paged(['began']), 'OutageIgnored', 1],
])('with a difference, an outage has the pages %j if %s', (...[topics, , outage, reason, at]) => {
  const pagedAt = at === undefined ? undefined : instant(at);
  const differences = reason === undefined ? undefined : [{ reason, lastSeenAt: instant(minuteMs), pagedAt }];
  expect(recordDifferencePage(outage, differences).told.map(({ topic }) => topic)).toEqual(topics);
});

test('incidents that no page has resolved stay with the next outage', () => {
  const old = {
    since: instant(ago(9000)),
    servedSince: instant(ago(8000)),
    told: [],
    incidents: ['HELD/1'],
    revision: 1,
  };
  expect(trackOutage(old, { isAvailable: false, since: now, now })).toMatchObject({
    since: instant(now),
    incidents: ['HELD/1'],
  });
});

test('an outage without a page is kept until it ends if it inherited an open incident from an earlier outage', () => {
  const since = new Date(0).toISOString();
  const outage = { since, downSince: since, told: [], incidents: ['HELD'], revision: 1 };
  const check = { isAvailable: true, since: 0, now: 0 };
  expect(trackOutage(outage, check)).toMatchObject({ servedSince: since, incidents: ['HELD'] });
  expect(excludeSwitchoverPause(outage, 0)).toBe(outage);
  expect(trackOutage({ ...outage, incidents: [] }, check)).toBeUndefined();
});

test('a recurrence is a new outage if the end page has failed, unless that page was sent later', () => {
  const recovered = trackOutage(paged(['began']), { isAvailable: true, since: 0, now: minuteMs }) as Outage;
  const failed = recordFailedPage(recovered, 'over');
  const sentLater = recordOutagePage(failed, { topic: 'over', now: 2 * minuteMs });
  const recur = (outage: Outage) => trackOutage(outage, { isAvailable: false, since: 3 * minuteMs, now: 3 * minuteMs });
  expect([recovered, failed, sentLater].map((outage) => Date.parse(String(recur(outage)?.since)))).toEqual([
    0,
    3 * minuteMs,
    0,
  ]);
  expect(isPageDue(recur(failed), 'began', 4 * minuteMs)).toBe(true);
  expect(recordFailedPage(recovered, 'began')).toBe(recovered);
});
