import { Resolver } from 'node:dns/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { GetParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { names } from '../../../functions/contract/names.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { World } from '../../world.ts';
import { type Client, clientAt, inBulk } from '../clients/redis-client.ts';
import { unanswered } from '../unanswered.ts';

/** Connects to a cache as its clients do, through a Region's published endpoint. */
export const withPublished = async <T>(
  world: World,
  { cache, region }: { cache: string; region: string },
  work: (client: Client) => Promise<T>,
): Promise<T> => {
  const record = await published(world, { cache, region });
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${world.dnsPort}`]);
  const [host = ''] = await resolver.resolve4(record.configuration ?? record.primary ?? '');
  const address = { host, port: record.port };
  const clusterMode = record.configuration !== undefined;
  const client = clientAt({ ...address, ...world.clientOptionsAt(address), clusterMode }, inBulk);
  try {
    return await work(client);
  } catch (cause) {
    throw unanswered(cause);
  } finally {
    client.disconnect();
  }
};

const published = async (
  world: World,
  { cache, region }: { cache: string; region: string },
): Promise<PublishedEndpoint> => {
  const command = new GetParameterCommand({ Name: names.endpointParameter(cache) });
  const store = world.client(SSMClient, region);
  for (;;) {
    const { Parameter } = await store.send(command).catch(() => ({ Parameter: undefined }));
    const record = PublishedEndpoint.safeParse(JSON.parse(Parameter?.Value ?? 'null')).data;
    if (record?.primaryRegion === region) return record;
    await wait(200);
  }
};
