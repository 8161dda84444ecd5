import type { Scenario } from '../stage/stage.ts';
import { automaticSteps, losePrimary, minute, untilPaged } from './moves.ts';

export const sleepingFunctions: Scenario = {
  name: 'blackout-with-sleeping-functions',
  about: 'Lambda has deactivated the functions of the workflow: one run waits for each of them, and fails over.',
  play: async (stage) => {
    for (const step of automaticSteps) stage.functions.deactivate(stage.preferred, step);
    losePrimary(stage);
    await untilPaged(stage, 'FAILED OVER', 20 * minute);
    const failed = stage.see.executions().find(({ status }) => status === 'FAILED');
    if (failed) throw new Error(`${failed.name} failed`);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
};
