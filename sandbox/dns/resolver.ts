import { normaliseName } from '../aws/services/route53/record-set.ts';
import type { PublishedZone } from '../aws/services/route53/zone.ts';
import {
  type DnsAnswer,
  findRecordSets,
  findZoneForName,
  type Resolution,
  stripTrailingDot,
  toAnswers,
} from './answer.ts';

export interface ResolverDependencies {
  /** The propagated zones, from `route53.published`. */
  readonly zones: () => readonly PublishedZone[];
  /** Maps ElastiCache endpoint names (without a trailing dot) to their current addresses. */
  readonly names: () => ReadonlyMap<string, string>;
}

export interface Resolver {
  /**
   * Resolves a name synchronously from the propagated data, following CNAMEs to the end. `type` is a DNS type,
   * including `ANY`.
   */
  readonly resolve: (name: string, type: string) => Resolution;
}

/** The ElastiCache endpoint domain: https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Endpoints.html */
const ELASTICACHE = 'cache.amazonaws.com.';
const ENDPOINT_TTL = 5;
const MAX_CNAME_HOPS = 8;

/**
 * Resolves Route 53 and ElastiCache names, as a VPC resolver does. Responses do not depend on the control planes, so
 * they are unaffected by an outage in us-east-1.
 */
export const createResolver = ({ zones, names }: ResolverDependencies): Resolver => {
  const resolveOnce = (name: string, type: string): Resolution => {
    if (name.endsWith(`.${ELASTICACHE}`)) return resolveEndpoint(names(), name, type);
    const zone = findZoneForName(zones(), name);
    return zone ? resolveInZone(zone, name, type) : refusedResolution;
  };
  return {
    resolve: (queryName, type) => {
      const answers: DnsAnswer[] = [];
      let name = normaliseName(queryName);
      for (let hops = 0; hops < MAX_CNAME_HOPS; hops += 1) {
        const { rcode, answers: records, authorities } = resolveOnce(name, type);
        answers.push(...records);
        const [cname] = records;
        if (cname?.type !== 'CNAME' || type === 'CNAME' || type === 'ANY')
          // If a CNAME chain leaves this server's zones, the response ends there and the client must resolve the rest.
          return { rcode: rcode === 'REFUSED' && answers.length > 0 ? 'NOERROR' : rcode, answers, authorities };
        name = normaliseName(cname.data);
      }
      return { rcode: 'NOERROR', answers, authorities: [] };
    },
  };
};

const refusedResolution: Resolution = { rcode: 'REFUSED', answers: [], authorities: [] };

const resolveEndpoint = (names: ReadonlyMap<string, string>, name: string, type: string): Resolution => {
  const address = names.get(stripTrailingDot(name));
  if (address === undefined) return { rcode: 'NXDOMAIN', answers: [], authorities: [elasticacheSoa] };
  if (type !== 'A' && type !== 'ANY') return { rcode: 'NOERROR', answers: [], authorities: [elasticacheSoa] };
  const answer: DnsAnswer = { name: stripTrailingDot(name), type: 'A', ttl: ENDPOINT_TTL, data: address };
  return { rcode: 'NOERROR', answers: [answer], authorities: [] };
};

const resolveInZone = (zone: PublishedZone, name: string, type: string): Resolution => {
  const sets = findRecordSets(zone, name);
  const soa = zone.sets.filter(({ Name, Type }) => Type === 'SOA' && Name === zone.name);
  const authorities = soa.flatMap((set) => toAnswers(set, stripTrailingDot(zone.name)));
  if (!sets) return { rcode: 'NXDOMAIN', answers: [], authorities };
  const byType = Map.groupBy(sets, (set) => set.Type);
  const requestedTypes = type === 'ANY' ? [...byType.keys()] : [byType.has('CNAME') ? 'CNAME' : type];
  const answers = [...byType]
    .filter(([recordType]) => requestedTypes.includes(recordType))
    // If there are several weighted sets, the first one is returned. Alias records are not resolved.
    .flatMap(([, [first]]) => (first ? toAnswers(first, stripTrailingDot(name)) : []));
  return { rcode: 'NOERROR', answers, authorities: answers.length > 0 ? [] : authorities };
};

const elasticacheSoa: DnsAnswer = {
  name: stripTrailingDot(ELASTICACHE),
  type: 'SOA',
  ttl: 60,
  data: {
    mname: 'ns-0.awsdns-00.com',
    rname: 'awsdns-hostmaster.amazon.com',
    serial: 1,
    refresh: 7200,
    retry: 900,
    expire: 1_209_600,
    minimum: 60,
  },
};
