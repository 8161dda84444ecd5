import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { listEcsServices, regionsWithServices } from '../../../functions/contract/ecs-services.ts';
import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import { names } from '../../../functions/contract/names.ts';
import { listServicesInRegion, protectedCaches } from '../../../functions/contract/protected-caches.ts';
import { arns, type RegionContext } from '../region-context.ts';
import { combineGrants, grant } from './grant.ts';

/** Permissions for this Region's ECS services, for the parameters that `Restart` reads, and for querying `Restart`. */
export const serviceGrants = (context: RegionContext) => {
  const { config, region } = context;
  const arn = arns(context);
  const caches = protectedCaches(config).filter(([, cache]) => listEcsServices(cache, region).length > 0);
  const others = new Set(caches.flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups)));
  others.delete(region);
  const gameDayDatastores = Object.values(config.datastores).filter(
    (datastore) => getGameDayTarget(datastore) === region,
  );

  return {
    readHosts: grant({
      sid: 'ReadHosts',
      actions: ['ssm:GetParameters'],
      resources: [
        arn.parameter(names.anyParameter),
        ...[...others].map((each) => arn.parameter(names.endpointParameter('*'), each)),
      ],
      because: 'Listing the plain parameters could exceed the policy size limit. None of them contains a secret.',
    }),
    /**
     * IAM has no condition key for a forced deployment, so `UpdateService` also allows other changes to these services.
     */
    restartServices: combineGrants(
      grant({
        sid: 'RestartServices',
        actions: ['ecs:UpdateService', 'ecs:DescribeServices', 'ecs:ListServiceDeployments'],
        resources: listServicesInRegion(config, region).map(arn.ecsService),
      }),
      grant({
        sid: 'ReadTaskDefinitions',
        actions: ['ecs:DescribeTaskDefinition'],
        resources: ['*'],
        conditions: { StringEquals: { 'aws:RequestedRegion': region } },
        because: 'ECS has no resource-level permission for this action.',
      }),
    ),
    /** A game day queries `Restart` in each Region for the progress of its rollouts. */
    askRestarts: grant({
      sid: 'AskRestarts',
      actions: ['lambda:InvokeFunction'],
      resources: [...new Set(gameDayDatastores.flatMap(regionsWithServices))].map((each) =>
        arn.function(deploymentNames(config).restart, each),
      ),
    }),
  };
};
