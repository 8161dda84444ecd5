import { expect } from '@jest/globals';
import { hourMs } from '../../functions/shared/time.ts';
import { simulateRun } from '../simulation.ts';
import { type Gdf, openGdf } from '../stage/actors/gdf.ts';
import type { Scenario, Shape, Stage } from '../stage/stage.ts';
import type { FleetPorts } from './functions/fleet.ts';

export const home = 'us-east-1';
export const away = 'us-west-2';

/** Runs a story in which operators can use gdf. */
export const told = async (
  setting: Shape | Omit<Scenario, 'name' | 'about' | 'play'>,
  story: (stage: Stage, gdf: Gdf['run']) => Promise<void>,
  codeIn?: FleetPorts['codeIn'],
): Promise<void> => {
  const play = (stage: Stage): Promise<void> => {
    const gdf = openGdf(stage);
    return story(stage, gdf.run).finally(gdf.close);
  };
  const pace = { writeEveryMs: hourMs, lookEveryMs: hourMs };
  const { failure } = await simulateRun({
    seed: 1,
    codeIn,
    scenario: {
      name: 'tasks',
      about: 'People type.',
      ...(typeof setting === 'string' ? { shape: setting } : setting),
      pace,
      play,
    },
  });
  expect(failure).toBeUndefined();
};

export const saying = (status: number, words: RegExp) => ({ status, text: expect.stringMatching(words) });
export const inUse = (stage: Stage) => stage.see.published(away)?.primaryRegion;
