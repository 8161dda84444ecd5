import { Route53 } from '@aws-sdk/client-route-53';
import type { Config } from '../../../functions/contract/config.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';
import { startDeployer } from '../deploy/deployer.ts';
import { type Place, rootCredentials } from '../emulated-aws.ts';
import { startApplication } from './application.ts';
import { startCaches } from './caches.ts';
import { createTraffic } from './traffic.ts';
import { serveZone } from './zone.ts';

const getAwsOptions = (port: number) => (region: string) => ({
  region,
  endpoint: `http://127.0.0.1:${port}`,
  credentials: rootCredentials,
});

/** Returns the options for a client of the account's root user, which no outage affects. */
export type AwsOptions = ReturnType<typeof getAwsOptions>;

/**
 * Starts an account in which functions run and IAM is enforced. It has the configuration's one cache, and an
 * application in the second Region that writes to it as soon as its endpoint is published.
 */
export const startAccount = (config: Config) => async (place: Place) => {
  const port = await freePort();
  const aws = getAwsOptions(port);
  const [name = ''] = Object.keys({ ...config.datastores, ...config.backups });
  const caches = await startCaches(config, aws);
  const zone = await serveZone(new Route53(aws('us-east-1')), caches);
  const traffic = createTraffic({ port, caches, zone });
  const deployer = await startDeployer(place, {
    port,
    preload: new URL('./preload.ts', import.meta.url),
    env: { NODE_EXTRA_CA_CERTS: caches.redis.of.get(name)?.caFile ?? '' },
    handle: traffic.handle,
  });
  const clients = startApplication({ name, caches, zone, aws: aws(config.regions[1] ?? '') });

  return {
    user: { ...deployer.user, cli: deployer.user.aws, port, config, name, aws, caches, zone, traffic, clients },
    stop: async () => {
      await Promise.all(clients.map((client) => client.stop()));
      await deployer.stop();
      await Promise.all([zone.close(), caches.stop()]);
    },
  };
};

export type Account = Awaited<ReturnType<ReturnType<typeof startAccount>>>['user'];
