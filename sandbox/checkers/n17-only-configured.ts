import { getTestClusterId, listCacheClusters } from '../../functions/contract/backup-clusters.ts';
import { listBackupEntries } from '../../functions/contract/default-backups.ts';
import { hasServices } from '../../functions/contract/ecs-services.ts';
import { addressMembers, iamAuthMembers, names, plainMembers } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getDnsRecordNames,
  getEntries,
  isFromOrchestrator,
  listDatastoreEntries,
  normaliseHostName,
} from './reading/entries.ts';
import { listRegionalServices } from './reading/restarts.ts';

interface ConfiguredResources {
  readonly parameters: ReadonlySet<string>;
  readonly records: ReadonlySet<string>;
  readonly groups: ReadonlySet<string>;
  /** The restore test clusters, which are the only clusters that may be deleted. */
  readonly tests: ReadonlySet<string>;
  /** Backup name prefixes. A snapshot's name starts with the name of its cache. */
  readonly snapshots: readonly string[];
  /** `us-west-2 production/web` */
  readonly services: ReadonlySet<string>;
}

const listConfiguredResources = (record: RunRecord): ConfiguredResources => {
  const { backups = {} } = record.config;
  const caches = Object.entries(backups).map(([name, datastore]) => ({ name, datastore }));
  const datastores = listDatastoreEntries(record);
  const allCaches = [...datastores, ...caches];
  return {
    parameters: new Set(
      allCaches.flatMap(({ name, datastore }) => [
        names.endpointParameter(name),
        ...[...plainMembers, ...addressMembers, ...(hasServices(datastore) ? iamAuthMembers : [])].map((member) =>
          names.plainParameter(name, member),
        ),
      ]),
    ),
    records: new Set(
      allCaches.flatMap((datastoreEntry) => {
        const dnsNames = getDnsRecordNames(datastoreEntry);
        return dnsNames ? [`${dnsNames.zone} ${dnsNames.cname}`, `${dnsNames.zone} ${dnsNames.txt}`] : [];
      }),
    ),
    groups: new Set([
      ...datastores.map(({ datastore }) => datastore.globalReplicationGroupId),
      ...caches.flatMap(({ datastore }) => listCacheClusters(datastore).map(({ id }) => id)),
    ]),
    tests: new Set(caches.map(({ name }) => getTestClusterId(record.config, name))),
    snapshots: listBackupEntries(record.config).map(([name]) => `${name}-`),
    services: new Set(
      listRegionalServices(record).map(({ region, cluster, service }) => `${region} ${cluster}/${service}`),
    ),
  };
};

const mutatingCall = /^(ssm|route53|elasticache|ecs):(?!Describe|Get|List)/;
const expectedOperations = [
  'ssm:PutParameter',
  'route53:ChangeResourceRecordSets',
  'elasticache:FailoverGlobalReplicationGroup',
  'elasticache:DisassociateGlobalReplicationGroup',
  'elasticache:CreateSnapshot',
  'elasticache:CopySnapshot',
  'elasticache:DeleteSnapshot',
  'elasticache:CreateReplicationGroup',
  'elasticache:DeleteReplicationGroup',
  'elasticache:CreateServerlessCacheSnapshot',
  'elasticache:ExportServerlessCacheSnapshot',
  'elasticache:DeleteServerlessCacheSnapshot',
  'elasticache:CreateServerlessCache',
  'elasticache:DeleteServerlessCache',
  'ecs:UpdateService',
];

const listBatchRecordNames = (input: Readonly<Record<string, unknown>>): readonly string[] => {
  const zone = String(input.HostedZoneId ?? '').replace(/^\/?hostedzone\//, '');
  const { Changes } = asObject(input.ChangeBatch);
  return (Array.isArray(Changes) ? Changes : []).map(
    (change) => `${zone} ${normaliseHostName(String(asObject(asObject(change).ResourceRecordSet).Name))}`,
  );
};

/** The permission to restart a service also allows any other change to it, such as a desired count of 0. */
const findUnexpectedUpdates = ({ region, detail }: Entry, configured: ConfiguredResources): readonly string[] => {
  const { cluster, service, forceNewDeployment: _, ...changes } = asObject(detail?.input);
  const name = `${cluster}/${service}`;
  return configured.services.has(`${region} ${name}`)
    ? Object.keys(changes).map((item) => `${item} of ${name}`)
    : [name];
};

/** Lists the unconfigured resources in a mutating call. Rejected calls also count. */
const findUnconfiguredResources = (call: Entry, configured: ConfiguredResources): readonly string[] => {
  const { name, detail } = call;
  const input = asObject(detail?.input);
  if (!expectedOperations.includes(name)) return [`${name}, which is not an expected operation`];
  if (name === 'ecs:UpdateService') return findUnexpectedUpdates(call, configured);
  if (name === 'ssm:PutParameter') return configured.parameters.has(String(input.Name)) ? [] : [String(input.Name)];
  if (name.endsWith('Snapshot')) {
    const snapshot = String(input.SnapshotName ?? input.SourceSnapshotName ?? input.ServerlessCacheSnapshotName);
    return configured.snapshots.some((prefix) => snapshot.startsWith(prefix)) ? [] : [snapshot];
  }
  if (name.startsWith('elasticache:')) {
    const group = String(input.GlobalReplicationGroupId ?? input.ReplicationGroupId ?? input.ServerlessCacheName);
    const isConfigured = configured.tests.has(group) || (configured.groups.has(group) && !name.includes(':Delete'));
    return isConfigured ? [] : [group];
  }
  return listBatchRecordNames(input).filter((item) => !configured.records.has(item));
};

export const n17: Checker = {
  id: 'N17',
  guarantee: 'Records, parameters, zones and ECS services that you did not configure are never modified.',
  check: (record) => {
    const configured = listConfiguredResources(record);
    return getEntries(record, 'call').flatMap((call) => {
      if (!mutatingCall.test(call.name) || !isFromOrchestrator(call)) return [];
      const unconfiguredResources = findUnconfiguredResources(call, configured);
      const message = `${getDetailString(call, 'principal').split('/').at(-1)} called ${call.name} at ${formatRunTime(record, call.at)} on ${unconfiguredResources.join(', ')}`;
      return unconfiguredResources.length > 0 ? [{ id: 'N17', at: call.at, message, entries: [call] }] : [];
    });
  },
};
