import { DescribeExecutionCommand } from '@aws-sdk/client-sfn';
import { expect } from '@jest/globals';
import { createStepFunctionsClient } from '../../cli/runs/start-run.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { loseHome, regionsInUse, restoresIn } from '../simulation/several-caches.ts';
import { away, saying, told } from '../simulation/with-gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedFunctions, releasedHandlers } from './released.ts';

const steps = ['OpenRestore', 'CreateCluster', 'CheckCluster', 'WarmUp', 'PublishCache', 'CloseRestore'];

const readOutputs = (stage: Stage): Promise<unknown[]> =>
  Promise.all(
    restoresIn(stage).map(async ({ arn }) => {
      const command = new DescribeExecutionCommand({ executionArn: arn });
      return JSON.parse(String((await createStepFunctionsClient(stage.session, away).send(command)).output));
    }),
  );

withRelease.each([
  ['an upgrade', true, false],
  ['a downgrade', false, true],
  ['a time in which only gdf is upgraded', true, true],
])(`restores finish, and gdf prints each note once, during %s${skipped}`, async (_, startsOld, endsOld) => {
  const code = await releasedHandlers(newestRelease);
  let isOld = startsOld;
  const story: Parameters<typeof told>[1] = async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    const restoring = gdf('gdf restore --all');
    await stage.until('all have started', () => restoresIn(stage).length === 3, { within: 5 * minuteMs });
    await stage.advance(minuteMs);
    isOld = endsOld;
    for (const name of steps) stage.functions.kill(away, name);
    const output = await restoring;
    expect(output).toMatchObject(saying(0, /^carts: The cache is unproven.*Restored 3 of 3/ms));
    expect(output.result.match(/all later writes|contains data as of|node type/g)).toEqual(['all later writes']);
    expect(regionsInUse(stage)).toEqual([away, away, away]);
    for (const runOutput of await readOutputs(stage)) expect(runOutput).toHaveProperty('codedNotes');
  };
  await told('caches', story, () => (isOld ? code : undefined));
});

withRelease(`the gdf of ${newestRelease} reads the same report that this gdf prints as JSON${skipped}`, async () => {
  const load = (file: string) => import(new URL(`contract/${file}`, releasedFunctions(newestRelease)).href);
  const [{ RestoreReport }, { parseLenient }] = await Promise.all([load('restore.ts'), load('lenient-parse.ts')]);
  await told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    const printed = RestoreReport.parse(JSON.parse((await gdf('gdf restore carts --json')).result));
    const [output] = await readOutputs(stage);
    expect(output).toHaveProperty('codedNotes');
    expect(parseLenient(RestoreReport, output)).toMatchObject(printed);
  });
});
