import type { Config } from './config.ts';
import { getGameDayTarget } from './game-day-setup.ts';
import { names } from './names.ts';
import { listConfiguredCaches } from './protected-caches.ts';
import type { Region } from './region.ts';

/** The state machine of a workflow, such as `names.restore`, in one Region. */
export interface RegionalWorkflow {
  readonly region: Region;
  readonly workflow: string;
}

/** Lists the state machines whose runs can be part of moving these caches. */
export const listMoveWorkflows = (config: Config, caches: readonly string[]): readonly RegionalWorkflow[] => {
  const workflows = listConfiguredCaches(config)
    .filter(([name]) => caches.includes(name))
    .flatMap(([, cache]) =>
      Object.keys(cache.replicationGroups).flatMap((region) =>
        ('home' in cache
          ? [names.backup, names.restore]
          : [names.stateMachine, ...(getGameDayTarget(cache) === region ? [names.gameDay] : [])]
        ).map((workflow) => ({ region, workflow })),
      ),
    );
  return [...new Map(workflows.map((item) => [`${item.region} ${item.workflow}`, item])).values()];
};

export const listGameDayWorkflows = (config: Config, caches: readonly string[]): readonly RegionalWorkflow[] =>
  listMoveWorkflows(config, caches).filter(({ workflow }) => workflow === names.gameDay);
