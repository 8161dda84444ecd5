import { expect, test } from '@jest/globals';
import { matchOpenStories } from './match-open.ts';
import type { OpenStory } from './open.ts';
import type { Sequence } from './sequence.ts';
import { summaryOf } from './summary.ts';

const sequenceOf = (...acts: string[]): Sequence => ({
  automation: 'auto',
  lastsMinutes: 10,
  steps: acts.map((act) => ({ act, region: 0, after: 'the beginning', seconds: 0, minutes: 0 })),
});

const lockout: OpenStory = {
  ...{ id: 'lockout', fault: '', world: { shape: 'two', profile: 'economy' } },
  ...{ sequence: sequenceOf('lockout'), kinds: ['false outage'] },
};

/** Each act causes the findings that are listed for it. */
const match = (causes: Record<string, readonly string[]>) =>
  matchOpenStories(sequenceOf(...Object.keys(causes)), {
    kinds: [...new Set(Object.values(causes).flat())],
    openStories: [lockout],
    play: async ({ steps }) => steps.flatMap(({ act }) => causes[act] ?? []),
    shrink: async (kind) => sequenceOf(...Object.keys(causes).filter((act) => causes[act]?.includes(kind))),
  });

test.each<[string, Record<string, readonly string[]>, { open: string[]; kinds: string[] }]>([
  [
    'known if it shrinks to the acts of an open story',
    { lockout: ['false outage'], flush: [] },
    { open: ['lockout'], kinds: [] },
  ],
  ['new if those acts are missing', { flush: ['false outage'] }, { open: [], kinds: ['false outage'] }],
  ['new if other acts cause it', { lockout: [], flush: ['false outage'] }, { open: [], kinds: ['false outage'] }],
  [
    'new if the open story does not have it',
    { lockout: ['false outage', 'loss'] },
    { open: ['lockout'], kinds: ['loss'] },
  ],
])('a finding is %s', async (_, causes, expected) => {
  expect(await match(causes)).toEqual(expected);
});

test('a finding that depends on timing is known if shrinking it leaves the acts of an open story', async () => {
  const comparison = { kinds: lockout.kinds, openStories: [lockout], play: async () => [] };
  expect(
    await matchOpenStories(sequenceOf('flush', 'lockout'), { ...comparison, shrink: async () => lockout.sequence }),
  ).toEqual({ open: ['lockout'], kinds: [] });
});

test('a search fails only for a new finding, and counts each class and the open findings', () => {
  const passed = { seed: 1, storyClass: 'ordinary', kinds: [], open: [], limits: [] } as const;
  const played = [
    passed,
    { ...passed, seed: 2, open: ['lockout'] },
    { ...passed, seed: 3, storyClass: 'tampering', limits: ['a limit, its place'] },
  ] as const;
  expect(summaryOf(played, [lockout])).toEqual({
    lines: [
      '○    1 × stated limit: a limit, its place (3)',
      '△    1 × open story: lockout (2)',
      'ordinary: 2 played, 0 with a new finding, 1 with an open one, 0 at a stated limit',
      'compound: 0 played, 0 with a new finding, 0 with an open one, 0 at a stated limit',
      'tampering: 1 played, 0 with a new finding, 0 with an open one, 1 at a stated limit',
      'all: 3 played, 0 with a new finding, 1 with an open one, 1 at a stated limit',
      'Open findings in test/explore/open.ts: 1',
    ],
    status: 0,
  });
  expect(summaryOf([...played, { ...passed, kinds: ['loss'] }], [lockout]).status).toBe(1);
});
