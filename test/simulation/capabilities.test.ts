import { expect, test } from '@jest/globals';
import { simulateRun } from '../simulation.ts';
import { problemsOf } from '../stage/verdict.ts';
import { loadScenarios } from './campaign/scenarios.ts';

const scenarios = await loadScenarios();

/** The subset of scenarios in the quick part. The seed differs from the one in test/scenarios.test.ts. */
test.each([
  ['an automatic failover', 'blackout'],
  ['an approval', 'second-person-approves'],
  ['a separation', 'separated-then-old-region-back'],
  ['a switchover', 'switchover'],
  ['a game day', 'game-day'],
  ['a game day with an outage', 'outage-day'],
  ['a takeover', 'takeover-until-the-control-plane-is-back'],
  ['a restart of services', 'restart-after-a-failover-and-a-failback'],
  ['a restore', 'restore-in-the-other-region'],
  ['an isolated network', 'restore-into-an-isolated-network'],
  ['a rollback', 'rollback-after-a-flush'],
  ['a restore test', 'restore-test-passes'],
  ['the trial', 'trial-as-assumed'],
])('%s ends as expected, and violates no guarantee: %s', async (_, name) => {
  const scenario = scenarios.get(name);
  if (!scenario) throw new RangeError(`no scenario called ${name}`);
  expect(problemsOf(await simulateRun({ seed: 1, scenario }), scenario)).toEqual([]);
});
