import type { Config } from '../../../functions/contract/config.ts';
import { createGateway } from '../../../sandbox/aws/front.ts';
import type { WireResponse } from '../../../sandbox/aws/protocols/wire.ts';
import { createElasticache, noDelays } from '../../../sandbox/aws/services/elasticache.ts';
import { realClock } from '../../../sandbox/clock.ts';
import { History } from '../../../sandbox/history.ts';
import { createIam } from '../../../sandbox/iam.ts';
import { Network } from '../../../sandbox/network.ts';
import {
  addPlannedClusters,
  listPlannedCaches,
  listPlannedDatastores,
  listWorldRegions,
} from '../../../sandbox/world/datastores.ts';
import { Cleanup } from '../../../sandbox/world/options.ts';
import { startWorldRedis } from '../../../sandbox/world/redis-servers.ts';
import type { Call } from '../emulated-aws.ts';
import type { AwsOptions } from './account.ts';
import { connectBuckets } from './buckets.ts';

/** Far shorter than in AWS, but long enough that each workflow has to poll. */
const delays = {
  ...noDelays,
  promotionWritable: 3000,
  promotionVisible: 6000,
  promotionSettled: 9000,
  snapshot: 3000,
  exportSnapshot: 3000,
  createCluster: 3000,
};

/** The sandbox's ElastiCache with real Redis servers. It is the only service that the emulator does not provide. */
export const startCaches = async (config: Config, aws: AwsOptions) => {
  const history = new History(realClock);
  const network = new Network(listWorldRegions(config), history);
  const cleanup = new Cleanup();
  const redis = await startWorldRedis({
    datastores: [...listPlannedDatastores(config), ...listPlannedCaches(config)],
    network,
    port: 0,
    onStarted: (servers) => cleanup.add(() => servers.stop()),
  });
  const world = { clock: realClock, history, network, account: config.account, authorize: createIam().authorize };
  const { s3, load } = connectBuckets(aws, world);
  const elasticache = createElasticache({ ...world, random: Math.random, dataPlane: redis, s3, delays });
  addPlannedClusters(elasticache, { config, redis });
  // The emulator has authorised each call, so the gateway treats every caller as the administrator.
  const gateway = createGateway({ ...world, services: [elasticache.service], credentials: new Map() });
  return {
    network,
    redis,
    answer: async (call: Call, from: string): Promise<WireResponse> => {
      await load(call);
      return gateway.handle(call, from);
    },
    stop: () => cleanup.run(),
  };
};

export type Caches = Awaited<ReturnType<typeof startCaches>>;
