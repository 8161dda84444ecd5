/** A host name in the form in which names are compared. DNS ignores case, and a dot at the end. */
export const normalizeHost = (host: string): string => host.toLowerCase().replace(/\.$/, '');

/** A serverless cache has its name and a hash in one label: `carts-x1y2z3.serverless.use1.cache.amazonaws.com`. */
const ofServerless = /^([^.]+)-[^.-]+\.(?:public\.)?serverless\..+\.cache\.amazonaws\.com(?:\.cn)?$/;
const ofNodes = /^(?:master\.|clustercfg\.)?([^.]+)\..+\.cache\.amazonaws\.com(?:\.cn)?$/;

/** The cluster whose endpoint a host is, by its name. Undefined if ElastiCache gives no such names. */
export const groupIdOf = (host: string): string | undefined => {
  const name = normalizeHost(host);
  return (ofServerless.exec(name) ?? ofNodes.exec(name))?.[1];
};

export const isServerlessHost = (host: string): boolean => ofServerless.test(normalizeHost(host));

/**
 * Whether a host is the public endpoint of a serverless cache. The SDK does not have the field `ConnectionType` yet.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/serverless-public-endpoints-chapter.html
 */
export const isPublicHost = (host = ''): boolean => /^[^.]+\.public\.serverless\./i.test(host);

/** Whether a host has the name that ElastiCache gives an endpoint of that replication group. */
export const isEndpointOf = (replicationGroupId: string | undefined, host: string): boolean =>
  replicationGroupId !== undefined && groupIdOf(host) === replicationGroupId;

/** The same for any host of that cluster: also that of its readers, or of one node. Ids have no special characters. */
export const isHostOfCluster = (id: string, host: string): boolean =>
  new RegExp(`^${id}(-ro|(-\\d{4})?-\\d{3})?$`).test(groupIdOf(host.replace(/^replica\./, '')) ?? '');

/** The wanted hosts in a text, such as a URL, each once. Nothing else of the text is returned: it may hold a password. */
export const hostsIn = (text: string, isWanted: (host: string) => boolean): readonly string[] =>
  [...new Set(text.split(/[^\w.-]+/).map(normalizeHost))].filter(isWanted);
