import { GetParametersCommand, SSMClient } from '@aws-sdk/client-ssm';

export interface EndpointOptions {
  /** The name of the datastore in the configuration. */
  readonly datastore: string;
  /**
   * Every member Region. One is not enough: a lost Region does not answer, and after its return it may still name
   * itself as the primary.
   */
  readonly regions: readonly string[];
  /**
   * The hosts that the parameter may name: whole names, or endings that begin with a dot, such as
   * `.cache.amazonaws.com`. A value with another host is ignored. Set this if the client logs in, because whoever may
   * write the parameter in one Region could otherwise have the password sent to a host of theirs.
   * @default - any host
   */
  readonly hosts?: readonly string[];
  /** @default - those that the AWS SDK finds in the environment, a profile or a role */
  readonly credentials?: () => Promise<{ accessKeyId: string; secretAccessKey: string; sessionToken?: string }>;
}

/** The value that each member Region publishes in Parameter Store. */
export interface PublishedEndpoint {
  readonly datastore: string;
  /** Orders the published values: first by counter, then by the name of the Region. */
  readonly epoch: { readonly counter: number; readonly region: string };
  readonly primaryRegion: string;
  /** The host of the primary, without cluster mode. */
  readonly primary?: string;
  /** A host that distributes reads over the replicas, without cluster mode. */
  readonly reader?: string;
  /** The configuration endpoint in cluster mode, or the endpoint of a serverless cache. */
  readonly configuration?: string;
  readonly port: number;
  readonly tls: boolean;
  /** When this primary was promoted, in ISO 8601. */
  readonly promotedAt?: string;
  /** The old cluster may still accept writes, which would be lost. Drop every connection to another address. */
  readonly separated?: true;
}

export const isNewer = ({ epoch: a }: PublishedEndpoint, { epoch: b }: PublishedEndpoint): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.region > b.region);

/** Milliseconds. A lost Region does not refuse connections, so a read without limits would hang. */
const limits = { connectionTimeout: 1000, requestTimeout: 1000, socketTimeout: 1000 };
const requestHandler = { ...limits, throwOnRequestTimeout: true };

/**
 * Reads all Regions at once, and returns the newest endpoint. If there is none, rejects with the reason of each Region.
 */
export const readPublished = ({ datastore, regions, hosts, credentials }: EndpointOptions) => {
  const name = `/failover/${datastore}/endpoint`;
  const stores = regions.map(
    (region) => new SSMClient({ region, maxAttempts: 1, requestHandler, ...(credentials && { credentials }) }),
  );
  const readOne = async (store: SSMClient): Promise<PublishedEndpoint> => {
    const { Parameters: [parameter] = [] } = await store.send(new GetParametersCommand({ Names: [name] }));
    if (parameter?.Value === undefined) throw new Error('nothing is published');
    const published = parsed(parameter.Value);
    const named = [published.primary, published.reader, published.configuration];
    const stranger = hosts && named.find((host) => host !== undefined && !isAmong(host, hosts));
    if (stranger !== undefined)
      throw new Error(`the published host ${JSON.stringify(stranger)} is not among \`hosts\``);
    return published;
  };

  return async (): Promise<PublishedEndpoint> => {
    const answers = await Promise.allSettled(stores.map(readOne));
    const found = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
    const [newest] = found.toSorted((a, b) => (isNewer(a, b) ? -1 : 1));
    if (newest !== undefined) return newest;
    const reasons = answers.map((answer, index) => `${regions[index]}: ${reasonOf(answer)}`);
    throw new Error(`${name}: no Region answers with an endpoint (${reasons.join('; ')})`);
  };
};

const parsed = (text: string): PublishedEndpoint => {
  const published = JSON.parse(text);
  if (
    Number.isInteger(published?.epoch?.counter) &&
    (published.primary ?? published.configuration) &&
    isPort(published.port)
  )
    return published;
  throw new Error('what is published is no endpoint');
};

/** Digits only, because in a URL the port `1@other.example` would lead to another host. */
const isPort = (port: unknown): boolean => /^[1-9]\d*$/.test(String(port));

/** Only a plain name counts, because in a URL `other.example/.cache.amazonaws.com` would lead to another host. */
const isAmong = (host: unknown, hosts: readonly string[]): boolean =>
  typeof host === 'string' &&
  /^[a-z0-9.-]+$/i.test(host) &&
  hosts.some((each) => (each.startsWith('.') ? host.endsWith(each) : host === each));

const reasonOf = (answer: PromiseSettledResult<unknown>): string =>
  answer.status === 'rejected' ? String(Object(answer.reason).message ?? answer.reason) : 'answered';
