import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { getReportedLossMs } from '../../../functions/decision/data-loss.ts';
import { type AssessedLoss, faultKinds, play, type Story } from './true-world.ts';

const faultPeriod = fc.record({
  trouble: fc.constantFrom(...faultKinds),
  from: fc.nat(12).map((step) => step * 100),
  lasts: fc.constantFrom(15, 70, 200, 700, 3000),
});
const stories: fc.Arbitrary<Story> = fc.record({
  profile: fc.constantFrom('fast', 'economy'),
  shards: fc.constantFrom(1, 2),
  hasNetworkPath: fc.boolean(),
  goneAt: fc.integer({ min: 600, max: 1300 }),
  spells: fc.array(faultPeriod, { maxLength: 5, size: 'max' }),
});

const holds = (rule: (judged: AssessedLoss, story: Story) => boolean): Promise<void> =>
  fc.assert(
    fc.property(stories, (story) => expect(play(story).find((judged) => !rule(judged, story))).toBeUndefined()),
    { seed: Number(process.env.SEED ?? 42), numRuns: Number(process.env.RUNS ?? 400) },
  );

/**
 * A limitation listed in docs/safety.md: without a test write, only the API shows the primary's state, and it is called
 * once a minute.
 */
const unseenMs = ({ hasNetworkPath, spells }: Story): number =>
  !hasNetworkPath && spells.some(({ trouble }) => trouble === 'delegateSilent') ? 60_000 : 0;

test('the reported loss is unknown or at least the true loss', () =>
  holds(
    ({ evidence, trueLossMs }, story) => (getReportedLossMs(evidence) ?? trueLossMs) + unseenMs(story) >= trueLossMs,
  ));

/**
 * The bound excludes the gaps that every outage has: the interval between two checks, and one lost run of heartbeats.
 */
const usualGapMs = { fast: 160_000, economy: 360_000 };

// Without a path, an automatic run needs a client alarm, and this world has none.
test('the bound for automatic runs is unknown, or misses the true loss by no more than the usual gaps', () =>
  holds(
    ({ evidence: { target, badSince }, trueLossMs }, { profile, hasNetworkPath }) =>
      !hasNetworkPath ||
      badSince === undefined ||
      (target.lossBoundMs ?? trueLossMs) + usualGapMs[profile] >= trueLossMs,
  ));

test("the series of failed checks never begins before the primary's last response", () =>
  holds(({ evidence: { badSince }, lastSignAt }) => badSince === undefined || badSince > lastSignAt));

test.each([true, false])(
  'a simple loss is reported to within two checks of the true loss, with a network path: %s',
  (hasNetworkPath) => {
    const { evidence } = play({ profile: 'fast', shards: 2, hasNetworkPath, goneAt: 605, spells: [] }).at(
      -1,
    ) as AssessedLoss;
    expect(getReportedLossMs(evidence)).toBeLessThanOrEqual(23_000);
    expect(evidence.target.lossBoundMs).toBe(3000);
  },
);
