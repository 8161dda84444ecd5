import {
  DescribeServicesCommand,
  DescribeTaskDefinitionCommand,
  ECSClient,
  ListClustersCommand,
  ListServicesCommand,
  type Service,
} from '@aws-sdk/client-ecs';
import { readAllPages } from '../../../functions/aws/paginate.ts';
import type { EcsService } from '../../../functions/contract/ecs-services.ts';
import type { Clock } from '../../../functions/ports.ts';
import { attempt, isDenial } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import { createRateLimiter, mapWithConcurrency } from '../../aws/concurrency.ts';
import type { Aws } from '../../aws/connect-to-aws.ts';
import { retryIfThrottled } from '../../aws/retry-throttled.ts';
import type { ReadFailure } from '../account/read-failures.ts';
import { type ContainerReferences, findCacheReferences, type HostSearch } from './cache-uses.ts';

/** An ECS service and the cache references in its task definition. */
export interface DiscoveredService extends EcsService, Definition {
  readonly region: string;
  readonly controller: string;
  /** Services created before 2021 may have an ARN that does not include the cluster name. */
  readonly hasShortArn: boolean;
}

interface Definition {
  readonly containers: readonly ContainerReferences[];
  readonly hasExecutionRole: boolean;
}

interface Search extends HostSearch {
  readonly clock: Clock;
  /** Called after each response. */
  readonly onProgress: (text: string) => void;
}

/**
 * ECS allows 20 reads per second per account and Region. The remainder is left for the account's deployments.
 * https://docs.aws.amazon.com/AmazonECS/latest/APIReference/request-throttling.html
 */
const callsPerSecond = 15;
/** Enough to sustain that rate if each response takes half a second. */
const maxConcurrentCalls = 8;
/** The maximum page size of a list call, and the maximum batch size of `DescribeServices`. */
const [maxResults, maxBatchSize] = [100, 10];

/** Reads the ECS services in one Region, fetching each task definition once. Read-only, and never rejects. */
export const readServices = async (
  aws: Pick<Aws, 'connect'>,
  search: Search,
): Promise<{ readonly services: readonly DiscoveredService[]; readonly readFailures: readonly ReadFailure[] }> => {
  const { region, clock } = search;
  const client = aws.connect(ECSClient, region);
  const awaitSlot = createRateLimiter(clock, callsPerSecond);
  const callEcs: EcsCaller = (call) => retryIfThrottled(() => awaitSlot().then(() => call(client)));
  const clusters = await attempt(() => listClusters(callEcs));
  if (clusters.outcome !== 'answered')
    return { services: [], readFailures: [{ resource: 'the ECS clusters', region, detail: clusters.detail }] };
  const listing = await listServices(callEcs, clusters.value, search);
  const arns = [...new Set(listing.services.flatMap(({ description }) => getTaskDefinitionArn(description) ?? []))];
  const { definitions, readFailures } = await readTaskDefinitions(callEcs, arns, search);
  const services = listing.services.flatMap(({ cluster, description }) => {
    const definition = definitions.get(getTaskDefinitionArn(description) ?? '');
    const { serviceName: service = '', serviceArn = '', deploymentController } = description;
    const hasShortArn = serviceArn.split('/').length === 2;
    return definition
      ? [{ region, cluster, service, controller: deploymentController?.type ?? 'ECS', hasShortArn, ...definition }]
      : [];
  });
  const servicesWithoutDefinition = listing.services.filter(({ description }) => !getTaskDefinitionArn(description));
  const resource = `the ECS services ${abbreviateList(servicesWithoutDefinition.map(({ cluster, description }) => `${cluster}/${description.serviceName}`))}`;
  const missingDefinitions =
    servicesWithoutDefinition.length > 0
      ? [{ resource, region, detail: `${region} does not report a task definition for them` }]
      : [];
  return { services, readFailures: [...listing.readFailures, ...missingDefinitions, ...readFailures] };
};

/** Sends a call, subject to the rate limit. */
type EcsCaller = <T>(call: (client: ECSClient) => Promise<T>) => Promise<T>;

const listClusters = async (callEcs: EcsCaller): Promise<readonly string[]> => {
  const pages = await readAllPages(
    (nextToken) => callEcs((client) => client.send(new ListClustersCommand({ maxResults, nextToken }))),
    (page) => page.nextToken,
  );
  return pages.flatMap(({ clusterArns = [] }) => clusterArns.map((arn) => arn.slice(arn.indexOf('/') + 1)));
};

const listServices = async (callEcs: EcsCaller, clusters: readonly string[], { region, onProgress }: Search) => {
  const services: { readonly cluster: string; readonly description: Service }[] = [];
  const readCluster = async (cluster: string): Promise<void> => {
    const pages = await readAllPages(
      (nextToken) => callEcs((client) => client.send(new ListServicesCommand({ cluster, maxResults, nextToken }))),
      (page) => page.nextToken,
    );
    const arns = [...new Set(pages.flatMap(({ serviceArns = [] }) => serviceArns))];
    for (let index = 0; index < arns.length; index += maxBatchSize) {
      const batch = { cluster, services: arns.slice(index, index + maxBatchSize) };
      const { services: batchServices = [] } = await callEcs((client) =>
        client.send(new DescribeServicesCommand(batch)),
      );
      // ECS continues to list a deleted service for a while.
      services.push(
        ...batchServices.filter(({ status }) => status === 'ACTIVE').map((description) => ({ cluster, description })),
      );
      onProgress(`found ${services.length} services`);
    }
  };
  // A policy may allow some clusters and deny any number of others, so denials do not count as failures.
  const { failed: failedItems, detail } = await readEach(clusters, { read: readCluster, countsDenials: false });
  const resource = `the services of the ECS cluster${failedItems.length > 1 ? 's' : ''} ${abbreviateList(failedItems)}`;
  return { services, readFailures: detail === undefined ? [] : [{ resource, region, detail }] };
};

/**
 * In Express Mode, only the deployments specify a task definition. With an external controller, only the task sets do.
 */
const getTaskDefinitionArn = ({ taskDefinition, deployments = [], taskSets = [] }: Service): string | undefined =>
  taskDefinition ??
  ([...deployments, ...taskSets].find(({ status }) => status === 'PRIMARY') ?? taskSets[0])?.taskDefinition;

const readTaskDefinitions = async (callEcs: EcsCaller, arns: readonly string[], search: Search) => {
  const definitions = new Map<string, Definition>();
  const read = async (arn: string): Promise<void> => {
    const command = new DescribeTaskDefinitionCommand({ taskDefinition: arn });
    const { taskDefinition } = await callEcs((client) => client.send(command)).catch(redactParseError);
    definitions.set(arn, {
      containers: (taskDefinition?.containerDefinitions ?? []).map((container) =>
        findCacheReferences(container, search),
      ),
      hasExecutionRole: Boolean(taskDefinition?.executionRoleArn),
    });
    search.onProgress(`read ${definitions.size} of ${arns.length} task definitions`);
  };
  const { failed: failedItems, detail } = await readEach(arns, { read, countsDenials: true });
  const resource = `${failedItems.length < arns.length ? `${failedItems.length} of the ${arns.length}` : 'the'} ECS task definitions`;
  return { definitions, readFailures: detail === undefined ? [] : [{ resource, region: search.region, detail }] };
};

/** A JSON parser's error message quotes the response, which may contain a password. */
const redactParseError = (error: unknown): never => {
  const isParseError = error instanceof SyntaxError || Object(error).$metadata?.httpStatusCode === 200;
  throw isParseError ? new Error('the response is incomplete or malformed') : error;
};

/**
 * The remaining items are skipped after this many consecutive failures. Otherwise, a missing permission would waste
 * minutes.
 */
const maxFailures = 10;

/** Returns the items that could not be read, and the first failure. */
const readEach = async (
  items: readonly string[],
  { read, countsDenials }: { readonly read: (item: string) => Promise<void>; readonly countsDenials: boolean },
): Promise<{ readonly failed: readonly string[]; readonly detail: string | undefined }> => {
  let consecutiveFailures = 0;
  const results = await mapWithConcurrency(
    maxConcurrentCalls,
    items,
    async (item): Promise<CallResult<void> | undefined> => {
      if (consecutiveFailures >= maxFailures) return undefined;
      const result = await attempt(() => read(item));
      if (result.outcome === 'answered') consecutiveFailures = 0;
      else if (countsDenials || !isDenial(result.code)) consecutiveFailures++;
      return result;
    },
  );
  const [detail] = results.flatMap((result) => (result && result.outcome !== 'answered' ? result.detail : []));
  return { failed: items.filter((_, index) => results[index]?.outcome !== 'answered'), detail };
};

const abbreviateList = (names: readonly string[], limit = 5): string =>
  `${names.slice(0, limit).join(', ')}${names.length > limit ? ` and ${names.length - limit} more` : ''}`;
