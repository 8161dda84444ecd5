import { expect, test } from '@jest/globals';
import {
  detectFalseEpoch,
  findAnnouncementProblem,
  getNextAnnouncement,
} from '../../../functions/publication/announcement.ts';
import { formatEpoch, parseEpoch } from '../../../functions/shared/epoch.ts';

const published = { counter: 5, region: 'us-east-2' };

test.each([
  ['', false, '5 us-east-2'],
  ['4 us-west-2', false, '5 us-east-2'],
  ['4 us-east-2', false, '5 us-east-2'],
  ['5 us-east-1', false, '5 us-east-2'],
  ['5 us-east-2', true, undefined],
  ['9 us-east-2', true, undefined],
  ['5 us-west-2', false, undefined],
  ['5 us-west-2', true, '6 us-east-2'],
  ['40 us-east-1', true, '41 us-east-2'],
  ['999999999998 us-west-2', true, '999999999999 us-east-2'],
  ['999999999999 us-west-2', true, '999999999999 us-east-2'],
  ['999999999999 us-west-2', false, undefined],
])('a key of "%s", with certainty %s, becomes %s', (found, isCertain, next) => {
  const epoch = getNextAnnouncement({ epoch: parseEpoch(found) }, { published, isCertain });
  expect(epoch && formatEpoch(epoch)).toBe(next);
});

test.each([
  [{ epoch: published }, undefined],
  [{ epoch: parseEpoch('9 us-east-2') }, undefined],
  [
    { epoch: parseEpoch('4 us-east-2') },
    'the key failover:primary contains the lower epoch "4 us-east-2" instead of "5 us-east-2"',
  ],
  [
    { epoch: parseEpoch('9 us-west-2') },
    'the key failover:primary contains the higher epoch "9 us-west-2" instead of "5 us-east-2"',
  ],
  [
    { refusal: 'NOPERM' },
    'the key failover:primary contains no epoch instead of "5 us-east-2" (the cache responds with NOPERM)',
  ],
])(
  "a key points to the primary only if it contains the primary's Region with an epoch that is at least as high: %j",
  (found, why) => {
    expect(findAnnouncementProblem(found, published)).toBe(why);
  },
);

test.each([
  ['', 5, undefined],
  ['86400 us-east-2', 5, undefined],
  ['90000 us-east-2', 5, undefined],
  ['90001 us-east-2', 5, 0],
  ['90001 us-east-2', 90_001, undefined],
  ['90001 us-west-2', 5, undefined],
  ['999999999999 us-east-2', 5, 1],
])(
  'a key that is more than an hour ahead of the clock is reported: "%s" with the counter %i',
  (key, counter, facts) => {
    const known = { published: { ...published, counter }, now: Date.parse('2026-01-02T00:00:00Z') };
    expect(detectFalseEpoch({ epoch: parseEpoch(key) }, known)?.facts?.length).toBe(facts);
  },
);
