import { UnknownRun } from '../../report/find-run.ts';
import { readSource } from '../../report/read-source.ts';
import type { Source } from '../../report/source.ts';
import type { World } from '../world.ts';
import type { Observation } from './observation.ts';

/** Reads the drill's run through the SDK, the same way as a run in AWS. Undefined if no run was started. */
export const readRun = async (world: World, { entries, scenario }: Observation): Promise<Source | undefined> => {
  const finalState = scenario.kind === 'game-day' ? 'JudgeGameDay' : 'VerifyCutover';
  const run = entries.find(({ kind, name }) => kind === 'state' && name === finalState)?.detail?.execution;
  const target = {
    connect: world.client,
    deployment: world.config,
    datastore: scenario.datastore,
    regions: scenario.members,
    ecsServices: world.config.datastores[scenario.datastore]?.ecsServices,
  };
  try {
    return await readSource(target, { now: world.clock.now(), ...(typeof run === 'string' && { run }) });
  } catch (error) {
    if (error instanceof UnknownRun) return undefined;
    throw error;
  }
};
