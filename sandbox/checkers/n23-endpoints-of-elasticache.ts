import { addressMembers, hostMembers, names } from '../../functions/contract/names.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  bareName,
  detailText,
  formatRunTime,
  getEntries,
  isFromProduct,
  listDatastoreEntries,
  recordNames,
} from './reading/entries.ts';
import { extractParameterHost, listClusterHosts } from './reading/hosts.ts';
import {
  findHostRegions,
  listCacheWrites,
  listDatastoreWrites,
  listDnsBatches,
  listRecordedCaches,
  writeHost,
} from './reading/publications.ts';

const listHosts = ({ primary, reader, configuration }: PublishedEndpoint): readonly string[] =>
  [primary, reader, configuration].filter((host) => host !== undefined);

const checkEndpointParameters = (record: RunRecord): readonly Violation[] =>
  [...listDatastoreWrites(record), ...listCacheWrites(record)].flatMap(
    ({ at, region, named, ours, record: published, entry }) => {
      if (!ours || !published) return [];
      const clusters = listClusterHosts(record, named.name).filter((each) => each.region === published.primaryRegion);
      // All hosts must belong to the same cluster, even though a Region can have two.
      const { hosts = [] } =
        clusters.find((each) => each.hosts.includes(bareName(writeHost(published)))) ?? clusters[0] ?? {};
      const unknownHosts = listHosts(published).filter((host) => !hosts.includes(bareName(host)));
      const what = `${region} published ${unknownHosts.join(', ')} for ${named.name} at ${formatRunTime(record, at)}; ElastiCache does not report that endpoint in ${published.primaryRegion}`;
      return unknownHosts.length > 0 ? [{ id: 'N23', at, what, entries: [entry] }] : [];
    },
  );

/**
 * ECS tasks get their host from these parameters. They do not specify a Region, so any of the cache's clusters is
 * valid.
 */
const checkPlainParameters = (record: RunRecord): readonly Violation[] => {
  const owners = new Map(
    [...listDatastoreEntries(record), ...listRecordedCaches(record)].flatMap((named) =>
      [...hostMembers, ...addressMembers].map((member) => [names.plainParameter(named.name, member), named] as const),
    ),
  );
  return getEntries(record, 'effect', 'ssm:PutParameter').flatMap((entry) => {
    const [parameter, value] = [detailText(entry, 'parameter'), detailText(entry, 'value')];
    const named = owners.get(parameter);
    if (!named || !isFromProduct(entry) || findHostRegions(record, named, extractParameterHost(value)).length > 0)
      return [];
    const what = `${entry.region} wrote ${value} to ${parameter} at ${formatRunTime(record, entry.at)}; ElastiCache does not report that endpoint`;
    return [{ id: 'N23', at: entry.at, what, entries: [entry] }];
  });
};

const checkDnsRecords = (record: RunRecord): readonly Violation[] =>
  listDnsBatches(record).flatMap(({ at, ours, zone, changes, entry }) =>
    [...listDatastoreEntries(record), ...listRecordedCaches(record)].flatMap((named) => {
      const dnsNames = recordNames(named);
      if (!ours || !dnsNames || zone !== dnsNames.zone) return [];
      const created = changes.filter(
        ({ action, type, name }) => action !== 'DELETE' && type === 'CNAME' && name === dnsNames.cname,
      );
      const unknownHosts = created.flatMap(({ values }) =>
        values.filter((value) => findHostRegions(record, named, bareName(value)).length === 0),
      );
      const what = `the DNS record of ${named.name} was pointed to ${unknownHosts.join(', ')} at ${formatRunTime(record, at)}; ElastiCache does not report that endpoint`;
      return unknownHosts.length > 0 ? [{ id: 'N23' as const, at, what, entries: [entry] }] : [];
    }),
  );

export const n23: Checker = {
  id: 'N23',
  promise:
    'Every host that a function writes to a parameter or to DNS was reported by the ElastiCache API for that cache.',
  check: (record) => [...checkEndpointParameters(record), ...checkPlainParameters(record), ...checkDnsRecords(record)],
};
