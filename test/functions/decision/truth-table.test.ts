import { expect, test } from '@jest/globals';
import {
  combination,
  combinations,
  decideFor,
  evidenceOf,
  type Initiator,
  type Sources,
  sourceNames,
  values,
  walk,
} from './truth-table/table.ts';

/** Every source has its first value, which allows a promotion. */
const promotable = combination(0);
const withValue = (sources: Sources, name: keyof Sources, value: string): Sources => ({ ...sources, [name]: value });
const oneStepFrom = (sources: Sources): Sources[] =>
  sourceNames.flatMap((name) => values[name].map((value) => withValue(sources, name, value)));
/** Every combination that differs from the promotable one in at most two sources. */
const near = new Map(
  oneStepFrom(promotable)
    .flatMap(oneStepFrom)
    .map((it) => [JSON.stringify(it), it]),
);
// The strides are primes, so that a walk combines every value of each source with every value of every other source.
const sample = [...near.values(), ...combinations(0, 40_009)];

test('a sample of the truth table is decided according to the rules and covers every possible decision', () => {
  const { wrong, counts } = walk([...near.values(), ...combinations(0, 4001)]);
  expect(wrong).toEqual([]);
  const automatic = ['ask', 'hold', 'promote', 'wait'].map((action) => `automatic ${action}`);
  const byOperator = ['adopt', 'ask', 'hold', 'promote', 'wait'].map((action) => `by people ${action}`);
  expect(Object.keys(counts).sort()).toEqual([...automatic, ...byOperator]);
});

test('N1 to N3: an automatic promotion needs stopped data, and no other single source is sufficient or necessary', () => {
  const looks = ['data', 'reach', 'api', 'witness', 'client'] as const;
  const all = looks.reduce<Sources[]>(
    (rows, name) => rows.flatMap((row) => values[name].map((value) => withValue(row, name, value))),
    [promotable],
  );
  const promoted = all.filter((sources) => decideFor(sources, ['automatic'])[0]?.action === 'promote');
  expect(
    Object.fromEntries(looks.map((name) => [name, [...new Set(promoted.map((row) => row[name]))].sort()])),
  ).toEqual({
    data: ['stopped'],
    // If the other two sources confirm the outage, this source can report anything except that writes succeed or that
    // the views differ.
    reach: ['contradictory', 'missing', 'refuses', 'stale', 'unreachable'],
    api: ['agrees', 'dark', 'refuses', 'unknown'],
    witness: ['alive', 'contradictory', 'dark', 'missing'],
    client: ['contradictory', 'failsHere', 'failsOutside', 'fine', 'missing', 'stale'],
  });
});

/** Changes that weaken the evidence of an outage: "down" becomes unknown, and unknown becomes fine. */
const less: { readonly [Source in keyof Sources]?: Readonly<Record<string, readonly string[]>> } = {
  data: {
    stopped: ['unreadable', 'unremembered', 'stale', 'arriving'],
    unreadable: ['arriving'],
    unremembered: ['arriving'],
    stale: ['arriving', 'contradictory'],
  },
  reach: {
    unreachable: ['missing', 'stale', 'contradictory', 'writes', 'refuses'],
    missing: ['writes', 'refuses'],
    stale: ['writes', 'refuses'],
    contradictory: ['writes', 'refuses'],
  },
  api: { dark: ['unknown', 'agrees', 'refuses'], unknown: ['agrees', 'refuses'] },
  witness: { dark: ['missing', 'contradictory', 'alive'], missing: ['alive'], contradictory: ['alive'] },
  client: {
    failsOutside: ['failsHere', 'missing', 'stale', 'fine', 'contradictory'],
    failsHere: ['missing', 'stale', 'fine', 'contradictory'],
    missing: ['fine'],
    stale: ['fine'],
  },
};

test('N3: missing evidence never turns another decision into a promotion', () => {
  const asking: readonly Initiator[] = ['automatic', [], ['TooFewConfirmations'], ['DataUnknown']];
  const promotes = (sources: Sources): boolean[] =>
    decideFor(sources, asking).map(({ action }) => action === 'promote');
  const turned = sample.flatMap((sources) => {
    const before = promotes(sources);
    const fewer = sourceNames.flatMap((name) =>
      (less[name]?.[sources[name]] ?? []).map((value) => withValue(sources, name, value)),
    );
    return fewer.filter((each) => promotes(each).some((promoted, asked) => promoted && !before[asked]));
  });
  expect(turned).toEqual([]);
});

test('the evidence does not depend on who starts the run', () => {
  for (const sources of sample.filter((_, at) => at % 7 === 0)) {
    const { trigger, override, ...seen } = evidenceOf(sources, 'automatic');
    expect([trigger, override]).toEqual(['automatic', []]);
    expect(evidenceOf(sources, ['DataUnknown'])).toEqual({ ...seen, trigger: 'manual', override: ['DataUnknown'] });
  }
});
