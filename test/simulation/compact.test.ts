import { expect, test } from '@jest/globals';
import { simulateRun } from '../simulation.ts';
import { problemsOf } from '../stage/verdict.ts';
import { loadScenarios } from './campaign/scenarios.ts';

const scenarios = await loadScenarios();

/** Runs a scenario, and returns its problems and the most functions that called AWS with one role. */
const played = async (name: string, compact?: true) => {
  const found = scenarios.get(name);
  if (!found) throw new RangeError(`no scenario called ${name}`);
  const scenario = { ...found, compact };
  const run = await simulateRun({ seed: 1, scenario });
  const calls = run.history.filter(({ kind, detail }) => kind === 'call' && detail?.function && detail.principal);
  const byRole = Map.groupBy(calls, ({ detail }) => detail?.principal);
  const sharing = [...byRole.values()].map((each) => new Set(each.map(({ detail }) => detail?.function)).size);
  return { problems: problemsOf(run, scenario), sharing: Math.max(...sharing) };
};

const stories = [
  'second-person-approves',
  'separated-then-old-region-back',
  'outage-day',
  'restart-after-a-failover-and-a-failback',
  'restore-in-the-other-region',
  'restore-test-passes',
];

test.each(stories)('with compact, %s ends as expected, and violates no guarantee', async (name) => {
  const { problems, sharing } = await played(name, true);
  expect(problems).toEqual([]);
  expect(sharing).toBeGreaterThan(2);
});

// A shared role would hide that a step uses a permission which only another step declares.
test.each(['outage-day', 'restore-in-the-other-region'])(
  'without it, each step of %s needs only the permissions that it declares',
  async (name) => expect(await played(name)).toEqual({ problems: [], sharing: 1 }),
);
