/** Normalises a host name for comparison. DNS ignores case and a trailing dot. */
export const normalizeHost = (host: string): string => host.toLowerCase().replace(/\.$/, '');

/**
 * A serverless cache's first label contains its name and a hash: `carts-x1y2z3.serverless.use1.cache.amazonaws.com`.
 */
const serverlessHostPattern = /^([^.]+)-[^.-]+\.(?:public\.)?serverless\..+\.cache\.amazonaws\.com(?:\.cn)?$/;
const nodeHostPattern = /^(?:master\.|clustercfg\.)?([^.]+)\..+\.cache\.amazonaws\.com(?:\.cn)?$/;

/** Extracts the cluster ID from an endpoint's host name. Undefined if it is not an ElastiCache host name. */
export const parseClusterIdFromHost = (host: string): string | undefined => {
  const name = normalizeHost(host);
  return (serverlessHostPattern.exec(name) ?? nodeHostPattern.exec(name))?.[1];
};

export const isServerlessHost = (host: string): boolean => serverlessHostPattern.test(normalizeHost(host));

/**
 * Whether a host is the public endpoint of a serverless cache. The SDK does not have the `ConnectionType` field yet.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/serverless-public-endpoints-chapter.html
 */
export const isPublicHost = (host = ''): boolean => /^[^.]+\.public\.serverless\./i.test(host);

/** Whether a host name is an ElastiCache endpoint of this replication group. */
export const isEndpointOf = (replicationGroupId: string | undefined, host: string): boolean =>
  replicationGroupId !== undefined && parseClusterIdFromHost(host) === replicationGroupId;

/**
 * Whether a host name is any of this cluster's hosts, including its reader endpoint and individual nodes. IDs do not
 * contain special characters.
 */
export const isHostOfCluster = (id: string, host: string): boolean =>
  new RegExp(`^${id}(-ro|(-\\d{4})?-\\d{3})?$`).test(parseClusterIdFromHost(host.replace(/^replica\./, '')) ?? '');

/**
 * Extracts the hosts that match the predicate from text such as a URL, without duplicates. Nothing else is returned,
 * because the text may contain a password.
 */
export const extractHosts = (text: string, predicate: (host: string) => boolean): readonly string[] =>
  [...new Set(text.split(/[^\w.-]+/).map(normalizeHost))].filter(predicate);
