import type { Config } from '../../functions/contract/config.ts';
import { parseEmbeddedMetrics } from '../aws/services/cloudwatch/put-metric-data.ts';
import { createLogs } from '../aws/services/logs.ts';
import type { AdjustableClock } from '../clock.ts';
import { type DeployedResource, type DeployedStack, deployAssembly, type Targets } from '../cloudformation.ts';
import { createResolver } from '../dns/resolver.ts';
import type { History } from '../history.ts';
import { createLambdaRuntime, type LambdaRuntime } from '../lambda.ts';
import type { Network } from '../network.ts';
import { Credentials, callAsAdministrator } from './administrator.ts';
import type { PlannedDatastore } from './datastores.ts';
import type { WorldOptions } from './options.ts';
import type { WorldRedis } from './redis-servers.ts';
import { createServices, type Services } from './services.ts';

/** The dependencies shared by every part of a world. */
export interface WorldDependencies {
  readonly options: WorldOptions;
  readonly config: Config;
  readonly account: string;
  readonly clock: AdjustableClock;
  readonly history: History;
  readonly network: Network;
  readonly random: () => number;
  readonly datastores: readonly PlannedDatastore[];
}

/**
 * Each datastore has its own functions and runs, and each backed-up cache has a `TouchCache` in two Regions. With too
 * few workers, almost every call is a cold start and steps time out.
 */
const getMaxWorkers = ({ datastores, backups = {} }: Config): number => {
  const countAdditional = (items: object): number => Math.max(0, Object.keys(items).length - 1);
  return Math.min(24 + 16 * countAdditional(datastores) + 4 * countAdditional(backups), 64);
};

/**
 * Creates the functions, services and DNS resolvers, which depend on each other. Anything that does not exist yet is
 * passed as a function.
 */
export const connectServices = (base: WorldDependencies & { redis: WorldRedis; endpoint: () => string }) => {
  const { clock, history, network, account, redis, endpoint, options } = base;
  const logs = createLogs({ clock, history, account });
  const credentials = new Credentials();
  const getPublishedZones = () => services.route53.published();
  const names = redis.names;
  // Private zones only resolve inside the VPC.
  const vpcResolver = createResolver({ zones: getPublishedZones, names });
  const publicResolver = createResolver({ zones: () => getPublishedZones().filter((zone) => !zone.private), names });
  const retryDelaysMs = options.delays?.lambdaRetriesMs;
  const lambda: LambdaRuntime = createLambdaRuntime({
    clock,
    clockOffset: clock.lead,
    history,
    network,
    account,
    endpoint,
    resolve: (name, type, origin) => (origin.inVpc ? vpcResolver : publicResolver).resolve(name, type),
    addressFor: redis.addressFor,
    admits: (from, to) => {
      const cluster = redis.findClusterAt(to);
      return !cluster || services.elasticache.admits(from, { ...cluster, port: to.port });
    },
    getRoleCredentials: credentials.of,
    log: (region, group, stream, message) => {
      logs.write({ region, group, stream, message });
      for (const metricBatch of parseEmbeddedMetrics(message)) services.cloudwatch.publish(region, metricBatch);
    },
    publish: (region, metrics) => services.cloudwatch.publish(region, metrics),
    ...(retryDelaysMs && { retryDelaysMs }),
    maxWorkers: options.maxWorkers ?? getMaxWorkers(base.config),
  });
  const services: Services = createServices({ ...base, credentials, lambda, logs });
  return { services, lambda, credentials, dns: { zones: getPublishedZones, names } };
};

/** Deletes and redeploys the stacks, as an administrator would. */
export interface Orchestrator {
  /**
   * Deletes the active resources: functions, state machines, schedules, queues, rules and alarms. The journal is
   * retained, and the parameters are not part of the stacks.
   */
  readonly remove: () => Promise<void>;
  /** Redeploys the same assembly. */
  readonly redeploy: () => Promise<void>;
}

interface Dependencies {
  readonly assembly: string;
  readonly targets: Targets;
  readonly stacks: readonly DeployedStack[];
  readonly services: Pick<Services, 'cloudwatch' | 'events' | 'states' | 'schedules' | 'sqs'>;
  readonly lambda: { readonly remove: (name: string, region: string) => void };
  readonly account: string;
}

export const createOrchestratorControl = ({ assembly, targets, stacks, ...rest }: Dependencies): Orchestrator => ({
  remove: async () => {
    for (const stack of stacks) await removeStack(stack, rest);
  },
  redeploy: async () => void (await deployAssembly(assembly, targets)),
});

const removeStack = async (
  { region, resources }: DeployedStack,
  { services, lambda, account }: Omit<Dependencies, 'assembly' | 'targets' | 'stacks'>,
): Promise<void> => {
  const filterByType = (type: string): readonly DeployedResource[] =>
    resources.filter((resource) => resource.type === type);
  const { service } = services.cloudwatch;
  const remove = (AlarmNames: readonly string[]) =>
    callAsAdministrator(service, 'DeleteAlarms', { input: { AlarmNames }, region, account });

  for (const { attributes } of filterByType('AWS::Scheduler::Schedule'))
    services.schedules.remove(attributes?.Arn ?? '');
  for (const { attributes } of filterByType('AWS::SQS::Queue')) services.sqs.removeQueue(attributes?.Arn ?? '');
  for (const { attributes } of filterByType('AWS::Events::Rule')) services.events.removeRule(attributes?.Arn ?? '');
  // CloudWatch only deletes one composite alarm per call, and does not delete an alarm that a composite alarm refers
  // to.
  for (const { ref } of filterByType('AWS::CloudWatch::CompositeAlarm')) await remove([ref]);
  await remove(filterByType('AWS::CloudWatch::Alarm').map(({ ref }) => ref));
  for (const { ref } of filterByType('AWS::StepFunctions::StateMachine')) services.states.deleteStateMachine(ref);
  for (const { ref } of filterByType('AWS::Lambda::Function')) lambda.remove(ref, region);
};
