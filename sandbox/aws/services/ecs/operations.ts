import type {
  DescribeServicesRequest,
  DescribeServicesResponse,
  DescribeTaskDefinitionRequest,
  DescribeTaskDefinitionResponse,
  ListClustersRequest,
  ListClustersResponse,
  ListServiceDeploymentsRequest,
  ListServiceDeploymentsResponse,
  ListServicesRequest,
  ListServicesResponse,
  UpdateServiceRequest,
  UpdateServiceResponse,
} from '@aws-sdk/client-ecs';
import { AwsError, type Call, describeEffectCause, type Service } from '../../service.ts';
import type { Scheduler } from './scheduler.ts';
import type { EcsServiceContext } from './tasks.ts';
import {
  buildEcsServiceArn,
  buildTaskDefinitionArn,
  type ServiceLocation,
  toService,
  toServiceDeployments,
  toTaskDefinition,
} from './views.ts';

export interface RegisteredService {
  readonly at: ServiceLocation;
  readonly scheduler: Scheduler;
  readonly note: EcsServiceContext['note'];
}

/** The services of each cluster, by cluster key and name. A cluster outlives its services. */
export type Clusters = Map<string, Map<string, RegisteredService>>;

export const toEcsClusterKey = (region: string, cluster: string): string => `${region} ${cluster}`;

export const createEcsOperations = (clusters: Clusters): Service['operations'] => ({
  DescribeServices: (request: DescribeServicesRequest, call: Call) => describeServices(clusters, request, call),
  DescribeTaskDefinition: (request: DescribeTaskDefinitionRequest, call: Call) =>
    describeTaskDefinition(clusters, request, call),
  ListClusters: (request: ListClustersRequest, call: Call) => listClusters(clusters, request, call),
  ListServices: (request: ListServicesRequest, call: Call) => listServices(clusters, request, call),
  ListServiceDeployments: (request: ListServiceDeploymentsRequest, call: Call) =>
    listDeployments(getService(clusters, request, call), request),
  UpdateService: (request: UpdateServiceRequest, call: Call) =>
    updateService(getService(clusters, request, call), request, call),
});

/** A missing service is listed under `failures` and does not fail the request. */
const describeServices = (
  clusters: Clusters,
  request: DescribeServicesRequest,
  call: Call,
): DescribeServicesResponse => {
  const names = (request.services ?? []).map(extractName);
  if (names.length < 1 || names.length > 10) throw invalidParameterError('services must have from 1 to 10 items.');
  const services = getClusterServices(clusters, request, call);
  const location = { region: call.region, account: call.account, cluster: extractName(request.cluster) };
  return {
    services: names
      .flatMap((name) => services.get(name) ?? [])
      .map(({ at: serviceLocation, scheduler }) => toService(serviceLocation, scheduler.visibleState)),
    failures: names
      .filter((name) => !services.has(name))
      .map((service) => ({ arn: buildEcsServiceArn({ ...location, service }), reason: 'MISSING' })),
  };
};

const describeTaskDefinition = (
  clusters: Clusters,
  { taskDefinition }: DescribeTaskDefinitionRequest,
  { region }: Call,
): DescribeTaskDefinitionResponse => {
  const allItems = [...clusters.values()].flatMap((services) => [...services.values()]);
  const match = allItems
    .flatMap(({ at: serviceLocation, scheduler }) =>
      [scheduler.state, scheduler.visibleState].map((state) => ({ at: serviceLocation, state })),
    )
    .find(
      ({ at: serviceLocation, state }) =>
        serviceLocation.region === region &&
        extractName(buildTaskDefinitionArn(serviceLocation, state.settings)) === extractName(taskDefinition),
    );
  if (!match) throw new AwsError('ClientException', 'Unable to describe task definition.');
  return { taskDefinition: toTaskDefinition(match.at, match.state) };
};

const listClusters = (clusters: Clusters, request: ListClustersRequest, call: Call): ListClustersResponse => {
  const prefix = toEcsClusterKey(call.region, '');
  const arns = [...clusters.keys()]
    .filter((key) => key.startsWith(prefix))
    .map((key) => `arn:aws:ecs:${call.region}:${call.account}:cluster/${key.slice(prefix.length)}`);
  const { items: clusterArns, ...next } = paginate(arns, request, 100);
  return { clusterArns, ...next };
};

const listServices = (clusters: Clusters, request: ListServicesRequest, call: Call): ListServicesResponse => {
  const arns = [...getClusterServices(clusters, request, call).values()].map(({ at: serviceLocation }) =>
    buildEcsServiceArn(serviceLocation),
  );
  const { items: serviceArns, ...next } = paginate(arns, request, 10);
  return { serviceArns, ...next };
};

const paginate = <Item>(
  allItems: readonly Item[],
  { maxResults, nextToken = '0' }: ListClustersRequest,
  defaultSize: number,
) => {
  const size = maxResults ?? defaultSize;
  if (size < 1 || size > 100) throw invalidParameterError('maxResults must be from 1 to 100.');
  const end = Number(nextToken) + size;
  return { items: allItems.slice(Number(nextToken), end), ...(end < allItems.length && { nextToken: String(end) }) };
};

const listDeployments = (
  { at: serviceLocation, scheduler }: RegisteredService,
  { createdAt: { after, before } = {}, status, ...paging }: ListServiceDeploymentsRequest,
): ListServiceDeploymentsResponse => {
  const allItems = toServiceDeployments(serviceLocation, scheduler.visibleState)
    .filter(({ createdAt = new Date(0) }) => (!after || createdAt > after) && (!before || createdAt < before))
    .filter((deployment) => !status || status.some((requestedStatus) => requestedStatus === deployment.status));
  const { items: serviceDeployments, ...next } = paginate(allItems, paging, 20);
  return { serviceDeployments, ...next };
};

const updateService = (
  { at: serviceLocation, scheduler, note: recordEffect }: RegisteredService,
  { cluster: _, service: __, forceNewDeployment, desiredCount, ...otherFields }: UpdateServiceRequest,
  call: Call,
): UpdateServiceResponse => {
  const [unsupported] = Object.keys(otherFields);
  if (unsupported) throw invalidParameterError(`The sandbox does not support changing ${unsupported}.`);
  const { controller } = scheduler.state.settings;
  if (forceNewDeployment && controller !== 'ECS')
    throw invalidParameterError(
      `Unable to force a new deployment on services with a ${controller} deployment controller.`,
    );
  if (desiredCount !== undefined) scheduler.change({ desiredCount });
  const deployment = forceNewDeployment ? scheduler.deploy() : undefined;
  recordEffect('ecs:UpdateService', { deployment, desiredCount, ...describeEffectCause(call) });
  return { service: toService(serviceLocation, scheduler.state) };
};

const getService = (clusters: Clusters, request: Pick<UpdateServiceRequest, 'cluster' | 'service'>, call: Call) => {
  const match = getClusterServices(clusters, request, call).get(extractName(request.service));
  if (!match) throw new AwsError('ServiceNotFoundException', 'Service not found.');
  return match;
};

const getClusterServices = (
  clusters: Clusters,
  { cluster }: Pick<UpdateServiceRequest, 'cluster'>,
  { region }: Call,
) => {
  const services = clusters.get(toEcsClusterKey(region, extractName(cluster)));
  if (!services) throw new AwsError('ClusterNotFoundException', 'Cluster not found.');
  return services;
};

/** Requests specify a name or an ARN. Only the cluster is optional. */
const extractName = (reference = 'default'): string => reference.slice(reference.lastIndexOf('/') + 1);

const invalidParameterError = (message: string): AwsError => new AwsError('InvalidParameterException', message);
