import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { whoCanWrite } from '../../health/availability.ts';
import type { Ports } from '../../ports.ts';
import { dnsClientsOf } from '../../publication/dns-clients.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { isLoginRefusal } from '../../shared/redis-errors.ts';
import { checkPublished } from '../../state/io/check-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import { targetOf } from '../../state/published-parameter.ts';
import type { CacheHere } from '../catalog.ts';
import type { CacheAvailability } from '../watch/observation.ts';
import { signsOfCache } from '../watch/signs.ts';
import { loggingInTo } from './touch-cluster.ts';

export interface Published extends CacheHere {
  readonly parameter: PublishedEndpoint;
  /** Store the cluster's address, for use when its Region is not responding. */
  readonly remember?: boolean;
}

/**
 * Sends a test write to the published endpoint, resolves the DNS record, and queries ElastiCache in the endpoint's
 * Region.
 */
export const cacheAvailability = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'secrets' | 'topology'>,
  { here, name, cache, parameter, remember = false }: Published,
): Promise<CacheAvailability> => {
  const there = parameter.primaryRegion;
  const resolve = cache.dns === 'none' ? undefined : [cache.dns.record];
  const named = clusterNamedBy(cache, parameter);
  const [cluster, login] = [ports.topology.readMember(there, named.id), loggingInTo(ports, named)];
  const checked = await checkPublished(ports, { name, datastore: cache, parameter, member: cluster, remember });
  const order = { here, name, datastore: cache, parameter: checked };
  const [touched, member] = await Promise.all([touchCaches(login, { ...order, ...(resolve && { resolve }) }), cluster]);
  const answer = valueIfAnswered(touched);
  // From another Region, a broken network path looks like a dead cache or shard. The cache's own Region can tell them
  // apart.
  const { wrote, refusal, delegatedTo } = { ...answer?.remote };
  const isAsked = there !== here && wrote === false && refusal === undefined && delegatedTo === undefined;
  const theirs = isAsked ? valueIfAnswered(await touchCaches(login, { ...order, delegate: true }))?.remote : undefined;
  const write = theirs && theirs.reach !== 'unknown' ? theirs : answer?.remote;
  const signs = signsOfCache({ here, there, write, member });
  // Pages recommend pointing clients to this endpoint, so ElastiCache must have reported it.
  const resolved = checked.doubt === undefined ? (answer?.names ?? []) : [];
  const dns = dnsClientsOf(cache, { resolved, endpoint: targetOf(parameter) });
  return {
    ...whoCanWrite({ ...signs, dns }),
    isRegionSilent: member.outcome === 'dark' && write?.reach !== 'alive',
    isLoginRefused: isLoginRefusal(write?.refusal),
    hasLivingShard:
      write?.unwritable !== undefined && write.unwritable.length < (valueIfAnswered(member)?.shards.length ?? 0),
    name: answer?.names?.[0],
  };
};
