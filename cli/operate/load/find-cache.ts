import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { STSClient } from '@aws-sdk/client-sts';
import { generateIamToken } from '../../../functions/aws/iam-token.ts';
import { readServerless } from '../../../functions/aws/kinds/serverless.ts';
import { parameters } from '../../../functions/aws/parameters.ts';
import { secrets } from '../../../functions/aws/secrets.ts';
import { topology } from '../../../functions/aws/topology.ts';
import { type Cluster, findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Datastore } from '../../../functions/contract/config.ts';
import { getClusterKind } from '../../../functions/contract/kinds.ts';
import type { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Credentials } from '../../../functions/contract/touch.ts';
import { isDenial, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isServerlessHost, parseClusterIdFromHost } from '../../../functions/shared/host.ts';
import { readRegionParameter } from '../../../functions/state/io/read-published.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import { findHighestEpochValue, getTargetHost } from '../../../functions/state/published-parameter.ts';
import type { CallResult } from '../../../functions/views.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import { fetchCacheAccess, getSandboxAddress } from '../../aws/sandbox.ts';
import type { Session } from '../../aws/session.ts';
import { callOrExplain, explainFailure, formatErrorSummary, warnAboutFailedReads } from '../../output/failure.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Destination, LoadOptions } from './request.ts';
import type { Address } from './target/connection.ts';
import { createOwnLogin } from './target/own-endpoint.ts';
import { explainShardedTunnel, formatAddress, type Login } from './target/target.ts';

/** What clients follow: a backed-up cache, or the Global Datastore whose backups it names. */
interface LiveCache {
  readonly name: string;
  readonly settings: BackedUpCache | Datastore;
}

interface CacheRequest extends Pick<LoadOptions, 'user' | 'sandbox' | 'port'> {
  readonly namedCache: readonly [string, BackedUpCache];
  readonly tunnel: Address | undefined;
}

/**
 * Finds the cluster that clients use. The parameter only chooses among the configured clusters, and the host comes from
 * ElastiCache, so an edited parameter cannot redirect the password or the keys (N28). Throws `UsageError`.
 */
export const findCache = async (
  session: Session,
  { namedCache: [name, cache], tunnel, user, sandbox, port }: CacheRequest,
): Promise<Destination> => {
  const datastore = findBackedUpDatastore(session.config, cache);
  const live = { name: datastore ?? name, settings: session.config.datastores[datastore ?? ''] ?? cache };
  const reads = await readEndpoints(session, live);
  warnAboutFailedReads(session, `read a parameter of ${live.name}`, reads);
  const cluster = findActiveCluster(reads, live);
  const { address, shardCount, isReplicatedGlobally } = await describeCluster(session, cluster);
  // An outdated file takes a cluster that it does not list for the Region's first one.
  if (cluster.publishedId !== undefined && cluster.publishedId !== parseClusterIdFromHost(address.host))
    throw new UsageError(
      `the clients of ${live.name} use ${cluster.publishedId}, but your configuration has ${cluster.id}: use the file that is deployed, or deploy this one`,
    );
  if (tunnel && shardCount > 1) throw explainShardedTunnel(shardCount);
  const simulated = sandbox && (await fetchCacheAccess(getSandboxAddress(port), live.name));
  // Otherwise, a rehearsal would look the host up in DNS.
  if (simulated && !simulated.addresses[address.host])
    throw new UsageError(
      `the sandbox has no server for ${cluster.id}: wait until it is available, or restart the sandbox`,
    );
  const { tls, ca } = live.settings.access;
  const endpoint = {
    ...(tunnel ?? address),
    tls: tls ? { name: address.host, ca: simulated?.ca ?? ca } : undefined,
    // Without TLS, nothing shows where a tunnel leads, so it does not get the configured password.
    login: tunnel && !tls ? createOwnLogin({ user }) : createLogin(session, { live, cluster, user }),
    remedy: tunnel
      ? `check that the tunnel is open, and leads to ${formatAddress(address)}`
      : `run gdf on a machine that the cache's security group admits${shardCount > 1 ? '' : ', or open a tunnel and add --via'} (docs/load.md)`,
    isTunnel: tunnel !== undefined,
    isReplicatedGlobally,
    maxEcpu: await readMaxEcpu(session, cluster),
    addresses: simulated?.addresses,
  };
  const assertInUse = async (): Promise<void> => {
    const { id, region, promotedAt } = findActiveCluster(await readEndpoints(session, live), live);
    if (id !== cluster.id || region !== cluster.region || promotedAt !== cluster.promotedAt)
      throw new UsageError(`the clients of ${live.name} have moved to ${id} in ${region}`);
  };
  // Serverless caches share a parent domain, so a wildcard certificate would not tell them apart.
  const isVerified = !tunnel || (tls && !isServerlessHost(address.host));
  return {
    name: live.name,
    description: `${cluster.id} in ${cluster.region}, ${tunnel ? 'through' : 'at'} ${formatAddress(endpoint)}`,
    endpoint,
    cache: { region: cluster.region, flags: session.flags, isVerified, assertInUse },
  };
};

type EndpointReads = readonly (readonly [region: string, read: CallResult<PublishedEndpoint | undefined>])[];

const readEndpoints = (session: Session, { name, settings }: LiveCache): Promise<EndpointReads> =>
  Promise.all(
    Object.keys(settings.replicationGroups).map(async (region) => {
      const read = readRegionParameter({ parameters: parameters(session.world(region)) }, { region, name });
      return [region, await session.withTimeout(region, read)] as const;
    }),
  );

const findActiveCluster = (
  reads: EndpointReads,
  { name, settings }: LiveCache,
): Cluster & Readonly<Record<'promotedAt' | 'publishedId', string | undefined>> => {
  const published = findHighestEpochValue(reads.map(([, read]) => valueOrUndefined(read)));
  if (!published || !Object.hasOwn(settings.replicationGroups, published.primaryRegion))
    throw new UsageError(`it is unknown which cluster the clients of ${name} use: specify it with --to`);
  return {
    ...getPublishedCluster(settings, published),
    promotedAt: published.promotedAt,
    publishedId: parseClusterIdFromHost(getTargetHost(published)),
  };
};

const describeCluster = async (
  session: Session,
  { region, id }: Cluster,
): Promise<{ readonly address: Address; readonly shardCount: number; readonly isReplicatedGlobally: boolean }> => {
  const member = await session.withTimeout(region, topology(session.world(region)).readMember(region, id));
  if (member.outcome !== 'answered')
    throw new UsageError(`cannot describe ${id}: ${explainFailure(member.detail, session.target(region))}`);
  const { configuration, primary: host = configuration, port, shards, status, globalReplicationGroupId } = member.value;
  if (host === undefined) throw new UsageError(`${id} is ${status}, and has no endpoint: wait until it is available`);
  return {
    address: { host, port },
    shardCount: shards.length,
    isReplicatedGlobally: globalReplicationGroupId !== undefined,
  };
};

const readMaxEcpu = async (session: Session, { region, id }: Cluster): Promise<number> => {
  if (getClusterKind(session.config, { region, id }) !== 'serverless') return Number.POSITIVE_INFINITY;
  const client = session.connect(ElastiCacheClient, region);
  const cache = await callWithTimeout(session, region, () => readServerless(client, id));
  if (cache.outcome !== 'answered')
    throw new UsageError(`cannot describe ${id}: ${explainFailure(cache.detail, session.target(region))}`);
  return cache.value.settings?.limits?.maxEcpu ?? Number.POSITIVE_INFINITY;
};

/** The functions' login, unless `--user` names another. */
const createLogin = (
  session: Session,
  { live, cluster, user }: { readonly live: LiveCache; readonly cluster: Cluster; readonly user: string | undefined },
): Login => {
  const { auth } = live.settings.access;
  const hasOwnPassword = user === 'default' || (user !== undefined && Boolean(process.env.REDISCLI_AUTH));
  if (auth === 'none' || hasOwnPassword) return createOwnLogin({ user });
  if ('iam' in auth) return createIamLogin(session, { cluster, user: (user ?? auth.iam.user).toLowerCase() });
  if (user !== undefined) return createOwnLogin({ user });

  const { region, id } = cluster;
  const alternative = 'or type a password yourself with --user (default, for an AUTH token)';
  const explain = (cause: unknown): never => {
    const reason = isDenial(Object(cause).name)
      ? 'use a --profile that has secretsmanager:GetSecretValue on it, and kms:Decrypt on its key'
      : explainFailure(formatErrorSummary(cause), session.target(region));
    throw new UsageError(`cannot read the secret ${auth.secret[region]}: ${reason}, ${alternative}`, { cause });
  };
  let credentials: Promise<Credentials | undefined> | undefined;
  return {
    remedy: `update the secret ${auth.secret[region]}, ${alternative}`,
    getCredentials: () => {
      credentials ??= secrets(session.world(region)).credentials(live.name, region, id).catch(explain);
      return credentials;
    },
  };
};

const createIamLogin = (
  session: Session,
  { cluster, user }: { readonly cluster: Cluster; readonly user: string },
): Login => ({
  remedy: `use a --profile that has elasticache:Connect on ${cluster.id} and on the user ${user}, or log in with --user and REDISCLI_AUTH`,
  getCredentials: async () => {
    const { region, id } = cluster;
    const request = { user, cache: id, region, kind: getClusterKind(session.config, cluster) };
    const credentials = await callOrExplain(
      session.target(region),
      session.connect(STSClient, region).config.credentials,
    );
    return { username: user, password: await generateIamToken(request, { credentials, now: new Date() }) };
  },
});
