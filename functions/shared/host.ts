/** A host name in the form in which names are compared. DNS ignores case, and a dot at the end. */
export const normalizeHost = (host: string): string => host.toLowerCase().replace(/\.$/, '');

/** Whether a host has the name that ElastiCache gives an endpoint of that replication group. */
export const isEndpointOf = (replicationGroupId: string | undefined, host: string): boolean => {
  const [, id] =
    /^(?:master\.|clustercfg\.)?([^.]+)\..+\.cache\.amazonaws\.com(?:\.cn)?$/.exec(normalizeHost(host)) ?? [];
  return id !== undefined && id === replicationGroupId;
};
