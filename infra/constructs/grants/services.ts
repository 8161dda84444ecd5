import { listClusterIdsInRegion } from '../../../functions/contract/backup-clusters.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { listEcsServices, listRegionsWithServices } from '../../../functions/contract/ecs-services.ts';
import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import { listGameDayWorkflows, listMoveWorkflows } from '../../../functions/contract/move-workflows.ts';
import { names } from '../../../functions/contract/names.ts';
import { listConfiguredCaches, listServicesInRegion } from '../../../functions/contract/protected-caches.ts';
import { createArnBuilder, type RegionContext } from '../region-context.ts';
import { combineGrants, grant } from './grant.ts';
import { describePermissions } from './kinds.ts';

/** Permissions for this Region's ECS services, for the parameters that `Restart` reads, and for querying `Restart`. */
export const serviceGrants = (context: RegionContext) => {
  const { config, region } = context;
  const arn = createArnBuilder(context);
  const caches = listConfiguredCaches(config).filter(([, cache]) => listEcsServices(cache, region).length > 0);
  const otherRegions = new Set(caches.flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups)));
  otherRegions.delete(region);
  const clusters = caches.flatMap(([, cache]) =>
    Object.keys(cache.replicationGroups).flatMap((member) =>
      listClusterIdsInRegion(cache, member).map((id) => ({ region: member, id })),
    ),
  );
  const gameDayDatastores = Object.values(config.datastores).filter(
    (datastore) => getGameDayTarget(datastore) === region,
  );
  const sharedCaches = listServicesInRegion(config, region).flatMap((service) =>
    service.caches.length > 1 ? service.caches : [],
  );
  const moveWorkflows = [
    ...listMoveWorkflows(config, sharedCaches),
    ...listGameDayWorkflows(
      config,
      caches.map(([name]) => name),
    ),
  ];

  return {
    readHosts: grant({
      sid: 'ReadHosts',
      actions: ['ssm:GetParameters'],
      resources: [
        arn.parameter(names.anyParameter),
        ...[...otherRegions].map((otherRegion) => arn.parameter(names.endpointParameter('*'), otherRegion)),
      ],
      because: 'Listing the plain parameters could exceed the policy size limit. None of them contains a secret.',
    }),
    /** Check a new host against ElastiCache before a restart. */
    confirmHosts: grant({
      sid: 'ConfirmHosts',
      ...describePermissions(context, clusters, { isPattern: true }),
      because: 'One ARN per cluster and Region could exceed the policy size limit.',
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
    /** A split service is paged later while a run is moving one of its caches. A game day may strand any service. */
    listMoves: grant({
      sid: 'ListMoves',
      actions: ['states:ListExecutions', 'states:DescribeExecution'],
      resources: [...new Map(moveWorkflows.map((item) => [`${item.region} ${item.workflow}`, item])).values()].flatMap(
        ({ workflow, region: member }) => [arn.workflow(workflow, member), arn.executionPattern(workflow, member)],
      ),
      because: 'Execution names are not known in advance. Each pattern matches only one state machine.',
    }),
    /** After a move, `Restart` asks the other Regions whether a service has tasks there. */
    queryOtherRestarts: grant({
      sid: 'AskOtherRestarts',
      actions: ['lambda:InvokeFunction'],
      resources: config.regions
        .filter((other) => other !== region && listServicesInRegion(config, other).length > 0)
        .map((other) => arn.function(deploymentNames(config).restart, other)),
    }),
    /** A game day queries `Restart` in each Region for the progress of its rollouts. */
    queryRestarts: grant({
      sid: 'AskRestarts',
      actions: ['lambda:InvokeFunction'],
      resources: [...new Set(gameDayDatastores.flatMap(listRegionsWithServices))].map((serviceRegion) =>
        arn.function(deploymentNames(config).restart, serviceRegion),
      ),
    }),
  };
};
