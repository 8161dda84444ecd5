import { GetParametersCommand, SSMClient } from '@aws-sdk/client-ssm';

export interface EndpointOptions {
  /** The name of the datastore in the configuration. */
  readonly datastore: string;
  /**
   * All member Regions. One is not enough, because a failed Region does not respond, and after it recovers it may still
   * report itself as the primary.
   */
  readonly regions: readonly string[];
  /**
   * The hosts that the parameter is allowed to point to: full names, or suffixes that begin with a dot. A value with
   * any other host, including its reader endpoint, is ignored. Set this if the client authenticates. Otherwise, anyone
   * who can write the parameter in one Region could redirect the password to their own host. Prefer full names, because
   * `.cache.amazonaws.com`, or `.cache.amazonaws.com.cn` in China, matches every account's caches.
   * @default - any host
   */
  readonly hosts?: readonly string[];
  /** @default - the credentials that the AWS SDK finds in the environment, a profile or a role */
  readonly credentials?: () => Promise<{ accessKeyId: string; secretAccessKey: string; sessionToken?: string }>;
}

/** The value that each member Region publishes in Parameter Store. */
export interface PublishedEndpoint {
  readonly datastore: string;
  /** Determines the order of published values: first by counter, then by Region name. */
  readonly epoch: { readonly counter: number; readonly region: string };
  readonly primaryRegion: string;
  /** The primary endpoint, if cluster mode is disabled. */
  readonly primary?: string;
  /** The reader endpoint, which distributes reads across the replicas, if cluster mode is disabled. */
  readonly reader?: string;
  /** The configuration endpoint in cluster mode, or the endpoint of a serverless cache. */
  readonly configuration?: string;
  readonly port: number;
  readonly tls: boolean;
  /** The time at which this primary was promoted, in ISO 8601 format. */
  readonly promotedAt?: string;
  /** The old cluster may still accept writes, which would be lost. Close all connections to other addresses. */
  readonly separated?: true;
}

export const isNewer = ({ epoch: a }: PublishedEndpoint, { epoch: b }: PublishedEndpoint): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.region > b.region);

/** Timeouts in milliseconds. A failed Region does not refuse connections, so a read without a timeout would hang. */
const timeouts = { connectionTimeout: 1000, requestTimeout: 1000, socketTimeout: 1000 };
const requestHandler = { ...timeouts, throwOnRequestTimeout: true };

/**
 * Reads all Regions concurrently and returns the latest endpoint. If there is none, rejects with the reason for each
 * Region.
 */
export const readPublished = ({ datastore, regions, hosts, credentials }: EndpointOptions) => {
  const name = `/failover/${datastore}/endpoint`;
  const clients = regions.map(
    (region) => new SSMClient({ region, maxAttempts: 1, requestHandler, ...(credentials && { credentials }) }),
  );
  const readRegion = async (client: SSMClient): Promise<PublishedEndpoint> => {
    const { Parameters: [parameter] = [] } = await client.send(new GetParametersCommand({ Names: [name] }));
    if (parameter?.Value === undefined) throw new Error('no endpoint is published');
    const published = parseEndpoint(parameter.Value);
    const publishedHosts = [published.primary, published.reader, published.configuration];
    const disallowedHost = hosts && publishedHosts.find((host) => host !== undefined && !isAllowedHost(host, hosts));
    if (disallowedHost !== undefined)
      throw new Error(`the published host ${JSON.stringify(disallowedHost)} is not listed in \`hosts\``);
    return published;
  };

  return async (): Promise<PublishedEndpoint> => {
    const results = await Promise.allSettled(clients.map(readRegion));
    const endpoints = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
    const [latestEndpoint] = endpoints.toSorted((a, b) => (isNewer(a, b) ? -1 : 1));
    if (latestEndpoint !== undefined) return latestEndpoint;
    const reasons = results.map((result, index) => `${regions[index]}: ${describeResult(result)}`);
    throw new Error(`${name}: no Region returned an endpoint (${reasons.join('; ')})`);
  };
};

const parseEndpoint = (text: string): PublishedEndpoint => {
  const published = JSON.parse(text);
  if (
    Number.isInteger(published?.epoch?.counter) &&
    (published.primary ?? published.configuration) &&
    isPort(published.port)
  )
    return published;
  throw new Error('the published value is not an endpoint');
};

/** Allows only digits, because in a URL the port `1@other.example` would point to a different host. */
const isPort = (port: unknown): boolean => /^[1-9]\d*$/.test(String(port));

/**
 * Allows only plain host names, because in a URL `other.example/.cache.amazonaws.com` would point to a different host.
 */
const isAllowedHost = (host: unknown, hosts: readonly string[]): boolean =>
  typeof host === 'string' &&
  /^[a-z0-9.-]+$/i.test(host) &&
  hosts.some((pattern) => (pattern.startsWith('.') ? host.endsWith(pattern) : host === pattern));

const describeResult = (result: PromiseSettledResult<unknown>): string =>
  result.status === 'rejected' ? String(Object(result.reason).message ?? result.reason) : 'responded';
