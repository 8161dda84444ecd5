import type { ContainerDefinition, Service } from '@aws-sdk/client-ecs';

/** The parts of an ECS service that `gdf init` reads. */
export interface MockService {
  readonly cluster: string;
  readonly name: string;
  readonly containers: readonly ContainerDefinition[];
  /** Services in the same family share a task definition. */
  readonly family?: string;
  /** Overrides members of the ECS response. */
  readonly shown?: Service;
}

export const definitionArn = (family: string): string =>
  `arn:aws:ecs:us-east-1:111122223333:task-definition/${family}:1`;

export const container = (
  environment: Readonly<Record<string, string>>,
  secrets: Readonly<Record<string, string>> = {},
): ContainerDefinition => ({
  name: 'app',
  environment: Object.entries(environment).map(([name, value]) => ({ name, value })),
  secrets: Object.entries(secrets).map(([name, valueFrom]) => ({ name, valueFrom })),
});

/** A service with one container. */
export const service = (name: string, environment: Record<string, string>, more: Partial<MockService> = {}) => ({
  cluster: 'production',
  name,
  containers: [container(environment)],
  ...more,
});

interface Request {
  readonly cluster?: string;
  readonly services?: readonly string[];
  readonly taskDefinition?: string;
  readonly maxResults?: number;
  readonly nextToken?: string;
}

/**
 * Simulates ECS in one Region, including its token buckets. `denied` lists actions and clusters. `answer` throws like
 * the SDK. https://docs.aws.amazon.com/AmazonECS/latest/APIReference/request-throttling.html
 */
export const mockEcs = (
  services: readonly MockService[],
  { denied = [], now = Date.now }: { readonly denied?: readonly string[]; readonly now?: () => number } = {},
) => {
  const calls: { readonly action: string; readonly at: number; readonly isThrottled: boolean }[] = [];
  const buckets = new Map<string, { readonly tokens: number; readonly at: number }>();
  const takeToken = (action: string): boolean => {
    const [bucket, size] = action.endsWith('Services') ? ['services', 100] : [action, 50];
    const last = buckets.get(bucket) ?? { tokens: size, at: now() };
    const tokens = Math.min(size, last.tokens + ((now() - last.at) / 1000) * 20);
    buckets.set(bucket, { tokens: tokens >= 1 ? tokens - 1 : tokens, at: now() });
    return tokens >= 1;
  };
  const answer = (action: string, request: Request): object => {
    const isThrottled = !takeToken(action);
    calls.push({ action, at: now(), isThrottled });
    if (isThrottled) throw refusal('ThrottlingException', 'Rate exceeded');
    if (denied.includes(action) || denied.includes(request.cluster ?? ''))
      throw refusal('AccessDeniedException', `User: ada is not authorized to perform: ecs:${action}`);
    return outputOf(action, request, services);
  };
  return { answer, calls };
};

const refusal = (name: string, message: string): Error =>
  Object.assign(new Error(message), { name, $metadata: { httpStatusCode: 400 } });

const arnOf = (resource: string): string => `arn:aws:ecs:us-east-1:111122223333:${resource}`;

const viewOf = ({ cluster, name, family = `${cluster}-${name}`, shown }: MockService): Service => ({
  serviceName: name,
  serviceArn: arnOf(`service/${cluster}/${name}`),
  status: 'ACTIVE',
  taskDefinition: definitionArn(family),
  ...shown,
});

const outputOf = (action: string, request: Request, services: readonly MockService[]): object => {
  const page = (member: string, all: readonly unknown[]) => {
    const from = Number(request.nextToken ?? 0);
    const to = from + (request.maxResults ?? 10);
    return { [member]: all.slice(from, to), ...(to < all.length && { nextToken: String(to) }) };
  };
  const inCluster = services.filter(({ cluster }) => cluster === request.cluster).map(viewOf);
  if (action === 'ListClusters')
    return page('clusterArns', [...new Set(services.map(({ cluster }) => arnOf(`cluster/${cluster}`)))]);
  if (action === 'ListServices')
    return page(
      'serviceArns',
      inCluster.map(({ serviceArn }) => serviceArn),
    );
  if (action === 'DescribeServices') {
    if ((request.services ?? []).length > 10) throw refusal('InvalidParameterException', 'too many services');
    return { services: inCluster.filter(({ serviceArn = '' }) => request.services?.includes(serviceArn)) };
  }
  const found = services.find(
    ({ cluster, name, family = `${cluster}-${name}` }) => definitionArn(family) === request.taskDefinition,
  );
  if (!found) throw refusal('ClientException', 'Unable to describe task definition.');
  return {
    taskDefinition: { containerDefinitions: found.containers, executionRoleArn: 'arn:aws:iam::111122223333:role/run' },
  };
};
