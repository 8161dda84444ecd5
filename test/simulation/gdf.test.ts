import { expect, test } from '@jest/globals';
import { simulateRun } from '../simulation.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';

/** Returns the output of each command, which is run after its delay in seconds. */
const typed = async (
  fault: (stage: Stage) => void,
  commands: readonly (readonly [seconds: number, line: string])[],
) => {
  const seen: { text: string; status: number; ms: number }[] = [];
  const play = async (stage: Stage): Promise<void> => {
    const gdf = openGdf(stage);
    fault(stage);
    try {
      for (const [seconds, line] of commands) {
        await stage.advance(seconds * 1000);
        const began = stage.now();
        seen.push({ ...(await gdf.run(line)), ms: stage.now() - began });
      }
    } finally {
      await gdf.close();
    }
  };
  const { failure } = await simulateRun({ seed: 1, scenario: { name: 'gdf', about: 'People type.', play } });
  expect(failure).toBeUndefined();
  return seen;
};

test('gdf neither waits for a failed Region nor starts a run there', async () => {
  const [acknowledge, plan, report, unknown] = await typed(
    ({ network, primary }) => network.blackout(primary),
    [
      [50, 'gdf acknowledge sessions --dry-run'],
      [90, 'gdf plan'],
      [0, 'gdf report --json'],
      [0, 'gdf report --json --run other'],
    ],
  );
  expect(acknowledge).toMatchObject({ status: 2, text: expect.stringContaining('us-west-2 is taking over: wait') });
  expect(plan).toMatchObject({ status: 2, text: expect.stringContaining('us-west-2 is already the primary') });
  expect(report?.text).toContain('the alarms in us-east-1: no response');
  expect(report?.ms).toBeLessThan(6000);
  expect(unknown?.text).toContain('other was not found, and us-east-1 is not responding');
});

test('during a network partition, a dry run with an override reports that clients can write', async () => {
  const [dryRun] = await typed(
    ({ network, primary, preferred }) => network.cut(primary, preferred),
    [[60, 'gdf failover --override TooFewConfirmations --expected-primary us-east-1 --reason x --dry-run']],
  );
  expect(dryRun?.text).toMatch(/overrides TooFewConfirmations.*sessions: The cache accepts writes/s);
});
