import { namesIn } from '../../../functions/contract/deployment.ts';
import { regionsWithServices, servicesOf } from '../../../functions/contract/ecs-services.ts';
import { awayOf } from '../../../functions/contract/game-day-setup.ts';
import { names } from '../../../functions/contract/names.ts';
import { protectedCaches, servicesIn } from '../../../functions/contract/protected-caches.ts';
import { arns, type RegionContext } from '../region-context.ts';
import { grant, together } from './grant.ts';

/** Permissions for this Region's ECS services, for the parameters that `Restart` reads, and for querying `Restart`. */
export const serviceGrants = (context: RegionContext) => {
  const { config, region } = context;
  const arn = arns(context);
  const caches = protectedCaches(config).filter(([, cache]) => servicesOf(cache, region).length > 0);
  const others = new Set(caches.flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups)));
  others.delete(region);
  const rehearsed = Object.values(config.datastores).filter((datastore) => awayOf(datastore) === region);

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
    restartServices: together(
      grant({
        sid: 'RestartServices',
        actions: ['ecs:UpdateService', 'ecs:DescribeServices', 'ecs:ListServiceDeployments'],
        resources: servicesIn(config, region).map(arn.ecsService),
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
      resources: [...new Set(rehearsed.flatMap(regionsWithServices))].map((each) =>
        arn.function(namesIn(config).restart, each),
      ),
    }),
  };
};
