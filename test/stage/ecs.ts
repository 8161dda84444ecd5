import { restartKey } from '../../functions/contract/restarts.ts';
import type { ServiceRef } from '../../sandbox/aws/services/ecs/model.ts';
import type { Ecs } from '../../sandbox/aws/services/ecs.ts';
import { callAsAdministrator } from '../../sandbox/world/administrator.ts';
import { getHostVariableName, listPlannedServices } from '../../sandbox/world/ecs-services.ts';
import { webService } from '../simulation/assembly/shapes.ts';
import type { SimulatedWorld } from '../simulation/world.ts';

/** The simulated ECS, in a world with `ecsServices`. */
export interface StageEcs extends Ecs {
  /** The service that the configuration lists in a Region. */
  readonly web: (region: string) => ServiceRef;
  /** The distinct hosts of this datastore or cache that the service's tasks use. */
  readonly hosts: (region: string) => readonly string[];
  /** Restarts the service or ships a release, as an operator would. */
  readonly redeploy: (region: string) => Promise<unknown>;
  /** Deploys a task definition that has this host in place of the parameter, as Terraform does with an old one. */
  readonly revert: (region: string, host: string) => void;
  /** The host that is hard-coded in the current task definition. Undefined while it reads the parameter. */
  readonly fixedHost: (region: string) => string | undefined;
  /** Deploys the task definition that reads each host from its parameter. */
  readonly undoRevert: (region: string) => void;
  /** Deletes the item that `Restart` keeps in the journal. */
  readonly forgetNote: (region: string) => void;
  /** When our functions forced a deployment of the service. */
  readonly restarts: (region: string) => readonly number[];
}

export const ecsOf = ({ services, history, config, layout }: SimulatedWorld, cache: string): StageEcs => {
  const { ecs, dynamodb } = services;
  const variable = getHostVariableName(cache);
  const web = (region: string): ServiceRef => ({ region, ...webService });
  return {
    ...ecs,
    web,
    hosts: (region) => [
      ...new Set(ecs.getState(web(region))?.tasks.flatMap(({ environment }) => environment[variable] ?? [])),
    ],
    redeploy: (region) => {
      const input = { ...webService, forceNewDeployment: true };
      return callAsAdministrator(ecs.service, 'UpdateService', { input, region, account: config.account });
    },
    revert: (region, host) => {
      const { secrets, environment } = { ...ecs.getState(web(region))?.settings };
      const { [variable]: _, ...others } = { ...secrets };
      ecs.release(web(region), { secrets: others, environment: { ...environment, [variable]: host } });
    },
    fixedHost: (region) => ecs.getState(web(region))?.settings.environment[variable],
    undoRevert: (region) => {
      const { secrets = {} } = { ...listPlannedServices(config, layout).find((each) => each.region === region) };
      ecs.release(web(region), { secrets, environment: {} });
    },
    forgetNote: (region) => dynamodb.deleteItem(region, restartKey),
    restarts: (region) =>
      history.entries
        .filter((entry) => entry.kind === 'effect' && entry.name === 'ecs:UpdateService' && entry.region === region)
        .filter(({ detail }) => detail?.principal !== 'administrator')
        .map(({ at }) => at),
  };
};
