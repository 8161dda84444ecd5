import type { Config } from '../../functions/contract/config.ts';
import type { Page } from '../../functions/contract/page.ts';
import { createGateway, type Gateway } from '../../sandbox/aws/front.ts';
import { parseEmbeddedMetrics } from '../../sandbox/aws/services/cloudwatch/put-metric-data.ts';
import type { Dynamodb } from '../../sandbox/aws/services/dynamodb.ts';
import type { NewCluster } from '../../sandbox/aws/services/elasticache.ts';
import { createLogs } from '../../sandbox/aws/services/logs.ts';
import type { Sns } from '../../sandbox/aws/services/sns.ts';
import type { Clock } from '../../sandbox/clock.ts';
import { type DeployedStack, type Targets, TrustPolicies } from '../../sandbox/cloudformation.ts';
import { FaultPlan } from '../../sandbox/faults.ts';
import { History } from '../../sandbox/history.ts';
import { createLambdaRuntime, type LambdaRuntime } from '../../sandbox/lambda.ts';
import { Network } from '../../sandbox/network.ts';
import { Credentials } from '../../sandbox/world/administrator.ts';
import { findBackupCacheName } from '../../sandbox/world/credentials.ts';
import { listPlannedCaches, listPlannedDatastores, listWorldRegions } from '../../sandbox/world/datastores.ts';
import { type DeliveryQuality, withUnreliableDelivery } from '../../sandbox/world/deliveries.ts';
import { getClusterLayout } from '../../sandbox/world/layouts.ts';
import { noRedis } from '../../sandbox/world/redis-servers.ts';
import { createServices, listGatewayServices, type Services } from '../../sandbox/world/services.ts';
import type { Layout } from './assembly/shapes.ts';
import { diceFor, uuidOf } from './dice.ts';
import { frontOverNetwork } from './front-over-network.ts';
import { Fleet, type FleetPorts } from './functions/fleet.ts';
import type { Code } from './functions/handlers.ts';
import { messagesOf } from './functions/messages.ts';
import { namesOf } from './names.ts';
import { serveNodeMetrics } from './node-metrics.ts';
import { WorldPaths } from './paths.ts';
import { phasesOf } from './phases.ts';
import { populate } from './populate.ts';
import { createModelRedis } from './redis/create-model-redis.ts';
import type { ModelRedis } from './redis/model-redis.ts';
import type { Names } from './redis/paths.ts';

/** Keys that users stored before the run, because an empty cache is no valid target of a failover. */
const content = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`session:${index}`, 'somebody']));

/**
 * The limit of concurrent functions. It is higher than any run needs, because the simulation does not test this limit.
 */
const enough = 10_000;

export interface WorldOptions {
  readonly seed: number;
  readonly config: Config;
  readonly layout: Layout;
  readonly clock: Clock;
  /** See `VirtualTime`. */
  readonly quiet: (key: () => string) => Promise<void>;
  readonly handlers: ReadonlyMap<string, Code>;
  readonly latencyMs: number;
  /** See `SimulationOptions`. */
  readonly bypassesSdk: (handler: string) => boolean;
  /** For an account with several deployments. @default every function has `config` */
  readonly ownerOf?: FleetPorts['ownerOf'];
  readonly codeIn?: FleetPorts['codeIn'];
  readonly deploy: (targets: Targets) => Promise<readonly DeployedStack[]>;
}

/** All parts of a simulated world, for the stage and for reading its true state. */
export interface SimulatedWorld {
  readonly config: Config;
  readonly layout: Layout;
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly paths: WorldPaths;
  readonly services: Services;
  /** AWS as callers reach it, over the network. */
  readonly front: Gateway;
  readonly bypassesSdk: WorldOptions['bypassesSdk'];
  readonly dynamodb: Dynamodb;
  readonly lambda: LambdaRuntime;
  readonly redis: ModelRedis;
  /** The world's DNS. */
  readonly names: Names;
  readonly faults: FaultPlan;
  readonly deliveries: DeliveryQuality;
  /** The clock error of a Region's functions, in milliseconds. */
  readonly skews: Map<string, number>;
  readonly stacks: readonly DeployedStack[];
  /** The password of each datastore's caches, by datastore. No password may ever appear where anyone can read it. */
  readonly passwords: Map<string, string>;
  /** Each page that a function tried to send, as data. The history has the text that SNS accepted. */
  readonly pages: readonly Page[];
  /** Starts alarms and schedules. */
  readonly start: () => void;
  readonly stop: () => void;
}

/** Builds a world and deploys into it. Nothing happens in it before `start`. */
export const buildWorld = async (options: WorldOptions): Promise<SimulatedWorld> => {
  const { seed, config, layout, clock, handlers, latencyMs, deploy } = options;
  const { account } = config;
  const history = new History(clock);
  const network = new Network(listWorldRegions(config), history);
  const paths = new WorldPaths(network, isolatedRegions(config));
  const dice = (purpose: string) => diceFor(seed, purpose);
  const core = { clock, history, network, account };
  const deliveries: DeliveryQuality = { dropRate: 0, duplicate: 0, delayMs: 0 };
  const skews = new Map<string, number>();

  const names = namesOf(() => services.route53.published());
  const passwords = passwordsOf(config, dice('passwords'));
  const redis = createModelRedis({
    clock,
    history,
    paths,
    random: dice('redis'),
    names,
    datastores: cachesOf(config).map(({ name, primary, secondaries, tls }) => {
      const password = passwords.get(name);
      const common = { tls, ...getClusterLayout(config, primary, layout), ...(password !== undefined && { password }) };
      return { primary, clusters: [primary, ...secondaries].map((cluster) => ({ ...cluster, ...common })), content };
    }),
  });
  const credentials = new Credentials();
  const coldStart = dice('cold starts');
  const pages: Page[] = [];
  const fleet: Fleet = new Fleet({
    ownerOf: options.ownerOf ?? (() => config),
    handlers,
    clock,
    skewOf: (region) => skews.get(region) ?? 0,
    front: () => front,
    networkOf: (sender) =>
      redis.networkFrom(
        sender.spec.region,
        'cache',
        messagesOf(sender, { plan: faults.plan, crash: fleet.crash, history }),
        (to) => !sender.spec.attachment || services.elasticache.admits(sender.spec.attachment, to),
      ),
    quiet: options.quiet,
    onPage: (page) => void pages.push(page),
    bypassesSdk: options.bypassesSdk,
    codeIn: options.codeIn,
    getRoleCredentials: credentials.of,
    coldStartMs: () => 200 + Math.floor(coldStart() * 400),
  });
  const logs = createLogs({ clock, history, account });
  const ids = dice('ids');
  const lambda: LambdaRuntime = createLambdaRuntime({
    ...core,
    endpoint: () => '',
    resolve: () => ({ rcode: 'REFUSED', answers: [], authorities: [] }),
    addressFor: () => undefined,
    getRoleCredentials: credentials.of,
    environment: fleet.start,
    uuid: () => uuidOf(ids),
    maxWorkers: enough,
    log: (region, group, stream, message) => {
      logs.write({ region, group, stream, message });
      for (const embedded of parseEmbeddedMetrics(message)) services.cloudwatch.publish(region, embedded);
    },
    publish: (region, metrics) => services.cloudwatch.publish(region, metrics),
  });
  const services: Services = createServices({
    ...core,
    credentials,
    options: { schedules: 'running', alarms: 'running' },
    random: dice('services'),
    redis: {
      ...noRedis,
      ...redis,
      create: (cluster, files) => redis.create(withUsers(cluster, config, passwords), files),
    },
    lambda: withUnreliableDelivery(lambda, { clock, random: dice('deliveries'), quality: deliveries }),
    logs,
  });
  serveNodeMetrics(services.cloudwatch, redis);
  const faults = new FaultPlan(dice('faults'), clock.now);
  const near = createGateway({
    ...core,
    network: {
      regions: network.regions,
      places: network.places,
      reaches: (from, to) => paths.reaches(from, to, 'api'),
      // Callers need no notice of a change, because their deadlines are shorter than any outage.
      onChange: () => () => {},
    },
    services: listGatewayServices(services),
    authorize: services.authorize,
    credentials: credentials.byAccessKey,
    faults,
    crash: fleet.crash,
    findStateMachine: services.states.findStateMachine,
  });
  const front = frontOverNetwork(near, { clock, random: dice('latency'), paths, latencyMs });

  await populate(services, { config, layout, passwords });
  const targets = { ...services, lambda, trusts: new TrustPolicies(), policies: new Map<string, unknown>() };
  const stacks = await deploy(targets);
  subscribePagers(
    services.sns,
    stacks.flatMap(({ resources }) => resources),
  );
  return {
    config,
    layout,
    clock,
    history,
    network,
    paths,
    services,
    front,
    bypassesSdk: options.bypassesSdk,
    dynamodb: services.dynamodb,
    lambda,
    redis,
    names,
    faults,
    deliveries,
    skews,
    stacks,
    passwords,
    pages,
    start: () => {
      services.cloudwatch.start();
      services.schedules.start(phasesOf(config, dice('phases')));
    },
    stop: () => {
      services.states.stop();
      services.schedules.stop();
      services.sqs.stop();
      void services.ecs.stop();
      services.cloudwatch.stop();
      redis.close();
      fleet.release();
    },
  };
};

/** The Regions that, for every cache, are configured without a network path to the other Regions. */
const isolatedRegions = ({ regions, datastores, backups = {} }: Config): readonly string[] =>
  regions.filter((region) =>
    [...Object.values(datastores), ...Object.values(backups)].every(({ network }) => !network[region]?.reachesOthers),
  );

/** The users of a user group have the password of the cache. */
const withUsers = (cluster: NewCluster, config: Config, passwords: ReadonlyMap<string, string>): NewCluster => {
  const password = cluster.userGroups && passwords.get(findBackupCacheName(config, cluster) ?? '');
  return password ? { ...cluster, password } : cluster;
};

/** The caches of Global Datastores, and caches that belong to none. */
const cachesOf = (config: Config) => [...listPlannedDatastores(config), ...listPlannedCaches(config)];

/**
 * Passwords for the datastores whose caches need one. They differ in every world, so that a match in some text cannot
 * be a coincidence.
 */
const passwordsOf = (config: Config, random: () => number): Map<string, string> =>
  new Map(cachesOf(config).flatMap(({ name, authToken }) => (authToken ? [[name, uuidOf(random)]] : [])));

/** The stories read their incidents from the pager topics, so each has a subscriber, as the checklist asks. */
const subscribePagers = (sns: Sns, resources: readonly { readonly ref: string }[]): void => {
  for (const { ref: arn } of resources.filter(({ ref }) => /^arn:aws:sns:.*failover-pager$/.test(ref)))
    sns.subscribe(arn, { protocol: 'https', endpoint: 'https://pager.example.com' });
};
