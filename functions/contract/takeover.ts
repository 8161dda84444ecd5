import { getRegionPartition } from './aws-regions.ts';
import type { Dns, Takeover } from './cache-access.ts';
import { type ConfigProblem, formatConfigValue, listOrNone } from './config-problem.ts';
import { names } from './names.ts';

/**
 * The Region of the Route 53 control plane in the `aws` partition.
 * https://docs.aws.amazon.com/whitepapers/latest/aws-fault-isolation-boundaries/global-services.html
 */
export const route53Region = 'us-east-1';

/** Whether a Region hosts the Route 53 control plane of its partition, according to the SDK's endpoint rules. */
export const hostsRoute53 = (region: string | undefined): boolean =>
  [route53Region, 'us-gov-west-1', 'cn-northwest-1'].some((host) => host === region);

interface Cache {
  readonly dns: Dns;
  readonly replicationGroups: Readonly<Record<string, string>>;
}
type Caches = readonly (readonly [name: string, cache: Cache])[];

export const getTakeover = ({ dns }: Pick<Cache, 'dns'>): Takeover | undefined =>
  dns === 'none' ? undefined : dns.takeover;

/** Returns a datastore's takeover settings if `region` is its takeover Region. */
export const getTakeoverForRegion = (datastore: Pick<Cache, 'dns'>, region: string): Takeover | undefined => {
  const takeover = getTakeover(datastore);
  return takeover?.region === region ? takeover : undefined;
};

/** Finds all problems with `dns.takeover` in a configuration. */
export const checkTakeovers = (datastores: Caches, backups: Caches): readonly ConfigProblem[] => [
  ...datastores.flatMap(([name, datastore]) => {
    const takeover = getTakeover(datastore);
    if (!takeover) return [];
    const otherCaches = [...datastores, ...backups].filter(([other]) => other !== name);
    const expectations = {
      name: validateName(takeover, { datastore, otherCaches }),
      region: validateRegion(takeover, datastore),
      endpoint: validateEndpoint(takeover, datastore),
    };
    return (['name', 'region', 'endpoint'] as const).flatMap((member) => {
      const expected = expectations[member];
      const path = ['datastores', name, 'dns', 'takeover', member];
      return expected === undefined ? [] : [{ path, expected, actual: formatConfigValue(takeover[member]) }];
    });
  }),
  ...backups
    .filter(([, cache]) => getTakeover(cache))
    .map(([name]) => ({
      path: ['backups', name, 'dns', 'takeover'],
      expected: 'none, because the endpoint of a restored cluster is not known in advance',
      actual: 'a takeover',
    })),
];

/** A DNS name has at most 253 characters (RFC 1035 §2.3.4), and the canary's name is longer than the takeover name. */
const maxNameLength = 253 - names.canaryRecord('').length;

const validateName = (
  { name }: Takeover,
  { datastore: { dns }, otherCaches }: { readonly datastore: Cache; readonly otherCaches: Caches },
): string | undefined => {
  if (name.length > maxNameLength) return `at most ${maxNameLength} characters`;
  const record = dns === 'none' ? '' : dns.record;
  if (name === record) return 'a different name from dns.record, because this name points to that record';
  if (name.split('.').at(-1) !== record.split('.').at(-1)) return `a name in the hosted zone of ${record}`;
  const [owner] =
    otherCaches.find(
      ([, other]) => other.dns !== 'none' && [other.dns.record, other.dns.takeover?.name].includes(name),
    ) ?? [];
  return owner === undefined ? undefined : `a name that ${owner} does not use`;
};

const validateRegion = ({ region }: Takeover, { replicationGroups }: Cache): string | undefined => {
  const candidates = Object.keys(replicationGroups).filter((member) => member !== route53Region);
  if (!candidates.includes(region)) return `a member Region other than ${route53Region} (${listOrNone(candidates)})`;
  // In other partitions, the health checkers' addresses and the control plane's location are different.
  return (getRegionPartition(region) ?? 'aws') === 'aws' ? undefined : 'a Region in the aws partition';
};

/**
 * Only rejects values that are definitely wrong. The takeover Region later compares the value with what ElastiCache
 * reports. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Endpoints.html
 */
const validateEndpoint = ({ region, endpoint }: Takeover, { replicationGroups }: Cache): string | undefined => {
  const id = replicationGroups[region];
  const labels = endpoint.split('.').slice(0, 2);
  const isReader = labels[0] === `${id}-ro` || (labels[0] === 'replica' && id !== 'replica');
  const isOtherCluster =
    id !== undefined &&
    !labels.includes(id) &&
    Object.values(replicationGroups).some((clusterId) => labels.includes(clusterId));
  return endpoint.endsWith('.cache.amazonaws.com') && !isReader && !isOtherCluster
    ? undefined
    : `the primary endpoint of the cluster in ${region}, or its configuration endpoint in cluster mode`;
};
