import { Resolver } from 'node:dns/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { GetParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { names } from '../../../functions/contract/names.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { World } from '../../world.ts';
import { bulkSettings, type Client, createDrillClient } from '../clients/redis-client.ts';
import { redisFailureError } from '../redis-failure.ts';

/** Connects to a cache as its clients do, through a Region's published endpoint. */
export const withPublishedClient = async <T>(
  world: World,
  { cache, region }: { cache: string; region: string },
  action: (client: Client) => Promise<T>,
): Promise<T> => {
  const record = await waitForPublishedEndpoint(world, { cache, region });
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${world.dnsPort}`]);
  const [host = ''] = await resolver.resolve4(record.configuration ?? record.primary ?? '');
  const address = { host, port: record.port };
  const clusterMode = record.configuration !== undefined;
  const client = createDrillClient({ ...address, ...world.clientOptionsAt(address), clusterMode }, bulkSettings);
  try {
    return await action(client);
  } catch (cause) {
    throw redisFailureError(cause);
  } finally {
    client.disconnect();
  }
};

const waitForPublishedEndpoint = async (
  world: World,
  { cache, region }: { cache: string; region: string },
): Promise<PublishedEndpoint> => {
  const command = new GetParameterCommand({ Name: names.endpointParameter(cache) });
  const ssmClient = world.client(SSMClient, region);
  for (;;) {
    const { Parameter } = await ssmClient.send(command).catch(() => ({ Parameter: undefined }));
    const record = PublishedEndpoint.safeParse(JSON.parse(Parameter?.Value ?? 'null')).data;
    if (record?.primaryRegion === region) return record;
    await wait(200);
  }
};
