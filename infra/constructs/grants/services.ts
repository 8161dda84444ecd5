import { namesIn } from '../../../functions/contract/deployment.ts';
import { regionsWithServices, servicesOf } from '../../../functions/contract/ecs-services.ts';
import { awayOf } from '../../../functions/contract/game-day-setup.ts';
import { names } from '../../../functions/contract/names.ts';
import { protectedCaches, servicesIn } from '../../../functions/contract/protected-caches.ts';
import { arns, type RegionContext } from '../region-context.ts';
import { grant, together } from './grant.ts';

/** Permissions for the ECS services of this Region, and for what `Restart` reads and knows. */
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
      because: 'A list of the plain parameters could outgrow the policy. No parameter of ours holds a secret.',
    }),
    /** IAM has no condition key for a forced deployment, so `UpdateService` could also change these services. */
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
    /** A game day asks `Restart` in each Region how far the rollouts are. */
    askRestarts: grant({
      sid: 'AskRestarts',
      actions: ['lambda:InvokeFunction'],
      resources: [...new Set(rehearsed.flatMap(regionsWithServices))].map((each) =>
        arn.function(namesIn(config).restart, each),
      ),
    }),
  };
};
