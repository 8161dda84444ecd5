import { addressMembers, hostMembers, names } from '../../functions/contract/names.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  formatRunTime,
  getDetailString,
  getDnsRecordNames,
  getEntries,
  isFromOrchestrator,
  listDatastoreEntries,
  normaliseHostName,
} from './reading/entries.ts';
import { extractParameterHost, listClusterHosts } from './reading/hosts.ts';
import {
  findHostRegions,
  getWriteHost,
  listCacheWrites,
  listDatastoreWrites,
  listDnsBatches,
  listRecordedCaches,
} from './reading/publications.ts';

const listHosts = ({ primary, reader, configuration }: PublishedEndpoint): readonly string[] =>
  [primary, reader, configuration].filter((host) => host !== undefined);

const checkEndpointParameters = (record: RunRecord): readonly Violation[] =>
  [...listDatastoreWrites(record), ...listCacheWrites(record)].flatMap(
    ({ at, region, owner, isByOrchestrator: isOrchestratorWrite, record: published, entry }) => {
      if (!isOrchestratorWrite || !published) return [];
      const clusters = listClusterHosts(record, owner.name).filter(
        (cluster) => cluster.region === published.primaryRegion,
      );
      // All hosts must belong to the same cluster, even though a Region can have two.
      const { hosts = [] } =
        clusters.find((cluster) => cluster.hosts.includes(normaliseHostName(getWriteHost(published)))) ??
        clusters[0] ??
        {};
      const unknownHosts = listHosts(published).filter((host) => !hosts.includes(normaliseHostName(host)));
      const message = `${region} published ${unknownHosts.join(', ')} for ${owner.name} at ${formatRunTime(record, at)}; ElastiCache does not report that endpoint in ${published.primaryRegion}`;
      return unknownHosts.length > 0 ? [{ id: 'N23', at, message, entries: [entry] }] : [];
    },
  );

/**
 * ECS tasks get their host from these parameters. They do not specify a Region, so any of the cache's clusters is
 * valid.
 */
const checkPlainParameters = (record: RunRecord): readonly Violation[] => {
  const owners = new Map(
    [...listDatastoreEntries(record), ...listRecordedCaches(record)].flatMap((owner) =>
      [...hostMembers, ...addressMembers].map((member) => [names.plainParameter(owner.name, member), owner] as const),
    ),
  );
  return getEntries(record, 'effect', 'ssm:PutParameter').flatMap((entry) => {
    const [parameter, value] = [getDetailString(entry, 'parameter'), getDetailString(entry, 'value')];
    const owner = owners.get(parameter);
    if (!owner || !isFromOrchestrator(entry) || findHostRegions(record, owner, extractParameterHost(value)).length > 0)
      return [];
    const message = `${entry.region} wrote ${value} to ${parameter} at ${formatRunTime(record, entry.at)}; ElastiCache does not report that endpoint`;
    return [{ id: 'N23', at: entry.at, message, entries: [entry] }];
  });
};

/** Checks the port and the TLS setting in the endpoint parameter, `port`, `url` and `address`. */
const checkPortsAndTls = (record: RunRecord): readonly Violation[] => {
  const endpoints = new Map(
    [...listDatastoreWrites(record), ...listCacheWrites(record)].map(({ entry, record: published }) => [
      entry,
      published,
    ]),
  );
  const owners = new Map(
    [...listDatastoreEntries(record), ...listRecordedCaches(record)].flatMap(({ name }) =>
      [
        names.endpointParameter(name),
        ...(['port', ...addressMembers] as const).map((member) => names.plainParameter(name, member)),
      ].map((parameter) => [parameter, name] as const),
    ),
  );
  return getEntries(record, 'effect', 'ssm:PutParameter').flatMap((entry) => {
    const [parameter, value] = [getDetailString(entry, 'parameter'), getDetailString(entry, 'value')];
    const name = owners.get(parameter);
    if (name === undefined || !isFromOrchestrator(entry)) return [];
    const { access } = record.config.datastores[name] ?? record.config.backups?.[name] ?? {};
    const { port, tls } = endpoints.get(entry) ?? {
      port: Number(value.split(':').at(-1)),
      tls: !value.startsWith('redis://'),
    };
    const clusterPort = record.groundTruth.ports?.[name] ?? 6379;
    const problems = [
      ...(port === clusterPort ? [] : ['ElastiCache does not report that port']),
      ...(access?.tls && !tls ? ['the configuration requires TLS'] : []),
    ];
    return problems.map((problem): Violation => {
      const message = `${entry.region} wrote ${value} to ${parameter} at ${formatRunTime(record, entry.at)}; ${problem}`;
      return { id: 'N23', at: entry.at, message, entries: [entry] };
    });
  });
};

const checkDnsRecords = (record: RunRecord): readonly Violation[] =>
  listDnsBatches(record).flatMap(({ at, isByOrchestrator: isOrchestratorWrite, zone, changes, entry }) =>
    [...listDatastoreEntries(record), ...listRecordedCaches(record)].flatMap((owner) => {
      const dnsNames = getDnsRecordNames(owner);
      if (!isOrchestratorWrite || !dnsNames || zone !== dnsNames.zone) return [];
      const createdRecords = changes.filter(
        ({ action, type, name }) => action !== 'DELETE' && type === 'CNAME' && name === dnsNames.cname,
      );
      const unknownHosts = createdRecords.flatMap(({ values }) =>
        values.filter((value) => findHostRegions(record, owner, normaliseHostName(value)).length === 0),
      );
      const message = `the DNS record of ${owner.name} was pointed to ${unknownHosts.join(', ')} at ${formatRunTime(record, at)}; ElastiCache does not report that endpoint`;
      return unknownHosts.length > 0 ? [{ id: 'N23' as const, at, message, entries: [entry] }] : [];
    }),
  );

export const n23: Checker = {
  id: 'N23',
  guarantee:
    'Every host and port that a function writes to a parameter or to DNS was reported by the ElastiCache API for that cache. If you configured TLS, a function never writes a value that turns it off.',
  check: (record) => [
    ...checkEndpointParameters(record),
    ...checkPlainParameters(record),
    ...checkPortsAndTls(record),
    ...checkDnsRecords(record),
  ],
};
