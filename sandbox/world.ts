import { getCacheAccessPath, simulatedConfigPath } from '../cli/aws/sandbox.ts';
import { hashConfiguration } from '../functions/contract/deployed-settings.ts';
import { deploymentNames } from '../functions/contract/deployment.ts';
import { names } from '../functions/contract/names.ts';
import { createGateway, type GatewayServer } from './aws/front.ts';
import type { ClusterRef } from './aws/services/elasticache.ts';
import { AdjustableClock } from './clock.ts';
import { deployAssembly, TrustPolicies } from './cloudformation.ts';
import { type Dns, startDns } from './dns.ts';
import { FaultPlan } from './faults.ts';
import { History } from './history.ts';
import { Network } from './network.ts';
import { assembleWorld } from './world/assemble-world.ts';
import { getSandboxCacheAccess, withRestoredClusters } from './world/cache-access.ts';
import { connectServices, createOrchestratorControl, type WorldDependencies } from './world/connect-services.ts';
import { findBackupCacheName, getUserGroupCredentials } from './world/credentials.ts';
import {
  createInitialResources,
  listPlannedCaches,
  listPlannedDatastores,
  listWorldRegions,
} from './world/datastores.ts';
import { startNodeMetrics } from './world/node-metrics.ts';
import { Cleanup, SandboxError, seededRandom, type WorldOptions } from './world/options.ts';
import { startWorldRedis, type WorldRedis } from './world/redis-servers.ts';
import { listGatewayServices } from './world/services.ts';
import type { World } from './world/world.ts';

export { freshAssembly } from './world/assembly.ts';
export { getCloudAssembly } from './world/cloud-assembly.ts';
export { clientErrors } from './world/datastores.ts';
export { noWorldDelays, SandboxError, type WorldDelays, type WorldOptions } from './world/options.ts';
export type { DatastoreServers } from './world/redis-servers.ts';
export type { World } from './world/world.ts';

/**
 * Starts a world: Redis servers, DNS and a simulated AWS with the stacks from `cdk synth` deployed. If the machine or
 * the assembly prevents that, rejects with a one-line `SandboxError` that explains what to do, and leaves nothing
 * running.
 */
export const startWorld = async (options: WorldOptions = {}): Promise<World> => {
  const cleanup = new Cleanup();
  try {
    return await start(options, cleanup);
  } catch (error) {
    await cleanup.run();
    throw error;
  }
};

const start = async (options: WorldOptions, cleanup: Cleanup): Promise<World> => {
  const config = options.config ?? (await import('../failover.config.ts')).default;
  const { account } = config;
  const clock = new AdjustableClock();
  const history = new History(clock);
  const regions = listWorldRegions(config);
  const network = new Network(regions, history);
  const random = seededRandom(options.seed ?? 1);
  const base = { options, config, account, clock, history, network, random, datastores: listPlannedDatastores(config) };

  const redis = options.redis ?? (await startRedisServers({ ...base, cleanup }));
  const endpointRef: { endpoint?: string } = {};
  const components = connectServices({ ...base, redis, endpoint: () => endpointRef.endpoint ?? '' });
  cleanup.add(() => components.lambda.stop());
  const { services } = components;
  cleanup.add(() => services.states.stop());
  cleanup.add(() => services.schedules.stop());
  cleanup.add(() => services.sqs.stop());
  cleanup.add(() => services.ecs.stop());
  cleanup.add(() => services.cloudwatch.stop());

  const { authorize } = services;
  const gateway = createGateway({
    ...base,
    services: listGatewayServices(services),
    authorize,
    credentials: components.credentials.byAccessKey,
    faults: new FaultPlan(random, clock.now),
    findStateMachine: services.states.findStateMachine,
  });
  const documents = new Map<string, () => unknown>([
    [simulatedConfigPath, () => ({ config, written: options.written ?? hashConfiguration(config) })],
  ]);
  const http = await listenOnPort(options.port ?? 0, '--port', (port) =>
    gateway.listen({ host: '127.0.0.1', port, documents }),
  );
  endpointRef.endpoint = http.url;
  cleanup.add(() => http.close());
  const dns = await listenOnPort(options.dnsPort ?? 0, '--dns-port', (port) =>
    startDns({ ...components.dns, port, history }),
  );
  cleanup.add(() => dns.close());
  for (const [name, servers] of redis.of)
    documents.set(getCacheAccessPath(name), () =>
      getSandboxCacheAccess(withRestoredClusters(servers, { cache: config.backups?.[name], redis }), dns),
    );

  await createInitialResources(services, { ...base, redis });
  const { lambda } = components;
  const targets = { ...services, lambda, trusts: new TrustPolicies(), policies: new Map<string, unknown>() };
  const assembly = options.assembly ?? 'cdk.out';
  options.onStep?.('Deploying to the simulated AWS');
  const stacks = await deployAssembly(assembly, targets);
  const orchestrator = createOrchestratorControl({ assembly, targets, stacks, services, lambda, account });
  // Other functions wait only a few seconds for those in a VPC. In AWS, that includes a cold start, but here all cold
  // starts share one machine, and the schedules are about to fire together.
  await lambda.warmUp(regions.flatMap((region) => lambda.list(region)).filter(({ inVpc }) => inVpc));
  services.cloudwatch.start();
  cleanup.add(startNodeMetrics({ clock, listNodes: redis.listNodes, publish: services.cloudwatch.publish }));
  const backupMachineSuffix = `:${deploymentNames(config).machine(names.backup)}`;
  // A scheduled backup would keep its cluster busy for as long as it does in AWS, which would delay the caller's
  // backup.
  services.schedules.start(({ targetArn, everyMs }) =>
    options.makesFirstBackups && targetArn.endsWith(backupMachineSuffix) ? everyMs : 0,
  );
  return assembleWorld({
    ...base,
    regions,
    endpoint: http.url,
    dns,
    redis,
    services,
    lambda,
    stacks,
    orchestrator,
    cleanup,
  });
};

const startRedisServers = async ({
  options,
  config,
  network,
  datastores: globalDatastores,
  cleanup,
}: WorldDependencies & { cleanup: Cleanup }): Promise<WorldRedis> => {
  const onStarted = (servers: { stop: () => Promise<void> }) => cleanup.add(() => servers.stop());
  const datastores = [...globalDatastores, ...listPlannedCaches(config)];
  const userGroupCredentials = (cluster: ClusterRef) => getUserGroupCredentials(config, cluster);
  const { redisPort: port = 0, onStep } = options;
  return await startWorldRedis({
    datastores,
    network,
    port,
    onStep,
    onStarted,
    userGroupCredentials,
    getCacheName: (cluster) => findBackupCacheName(config, cluster),
  });
};

const listenOnPort = async <T extends GatewayServer | Dns>(
  port: number,
  flag: string,
  listen: (port: number) => Promise<T>,
): Promise<T> => {
  try {
    return await listen(port);
  } catch (cause) {
    if (Reflect.get(Object(cause), 'code') !== 'EADDRINUSE') throw cause;
    throw new SandboxError(`port ${port} is in use: choose another with ${flag}`, { cause });
  }
};
