import { clustersOf, testClusterOf } from '../../functions/contract/backup-clusters.ts';
import { hasServices } from '../../functions/contract/ecs-services.ts';
import { addressMembers, loginMembers, names, plainMembers } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import { bareName, clock, datastoresOf, entriesOf, isOurs, object, recordNames, text } from './reading/entries.ts';
import { listedServices } from './reading/restarts.ts';

interface Known {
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

const knownIn = (record: RunRecord): Known => {
  const { backups = {} } = record.config;
  const caches = Object.entries(backups).map(([name, datastore]) => ({ name, datastore }));
  const datastores = datastoresOf(record);
  const all = [...datastores, ...caches];
  return {
    parameters: new Set(
      all.flatMap(({ name, datastore }) => [
        names.endpointParameter(name),
        ...[...plainMembers, ...addressMembers, ...(hasServices(datastore) ? loginMembers : [])].map((member) =>
          names.plainParameter(name, member),
        ),
      ]),
    ),
    records: new Set(
      all.flatMap((named) => {
        const wanted = recordNames(named);
        return wanted ? [`${wanted.zone} ${wanted.cname}`, `${wanted.zone} ${wanted.txt}`] : [];
      }),
    ),
    groups: new Set([
      ...datastores.map(({ datastore }) => datastore.globalReplicationGroupId),
      ...caches.flatMap(({ datastore }) => clustersOf(datastore).map(({ id }) => id)),
    ]),
    tests: new Set(caches.map(({ name }) => testClusterOf(record.config, name))),
    snapshots: caches.map(({ name }) => `${name}-`),
    services: new Set(listedServices(record).map(({ region, cluster, service }) => `${region} ${cluster}/${service}`)),
  };
};

const changing = /^(ssm|route53|elasticache|ecs):(?!Describe|Get|List)/;
const ownOperations = [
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

const batchNames = (input: Readonly<Record<string, unknown>>): readonly string[] => {
  const zone = String(input.HostedZoneId ?? '').replace(/^\/?hostedzone\//, '');
  const { Changes } = object(input.ChangeBatch);
  return (Array.isArray(Changes) ? Changes : []).map(
    (change) => `${zone} ${bareName(String(object(object(change).ResourceRecordSet).Name))}`,
  );
};

/** The permission to restart a service also allows any other change to it, such as a desired count of 0. */
const strangeUpdate = ({ region, detail }: Entry, known: Known): readonly string[] => {
  const { cluster, service, forceNewDeployment: _, ...changes } = object(detail?.input);
  const name = `${cluster}/${service}`;
  return known.services.has(`${region} ${name}`) ? Object.keys(changes).map((each) => `${each} of ${name}`) : [name];
};

/** Lists the unconfigured resources in a mutating call. Rejected calls also count. */
const strange = (call: Entry, known: Known): readonly string[] => {
  const { name, detail } = call;
  const input = object(detail?.input);
  if (!ownOperations.includes(name)) return [`${name}, which is not an expected operation`];
  if (name === 'ecs:UpdateService') return strangeUpdate(call, known);
  if (name === 'ssm:PutParameter') return known.parameters.has(String(input.Name)) ? [] : [String(input.Name)];
  if (name.endsWith('Snapshot')) {
    const snapshot = String(input.SnapshotName ?? input.SourceSnapshotName ?? input.ServerlessCacheSnapshotName);
    return known.snapshots.some((prefix) => snapshot.startsWith(prefix)) ? [] : [snapshot];
  }
  if (name.startsWith('elasticache:')) {
    const group = String(input.GlobalReplicationGroupId ?? input.ReplicationGroupId ?? input.ServerlessCacheName);
    const isKnown = known.tests.has(group) || (known.groups.has(group) && !name.includes(':Delete'));
    return isKnown ? [] : [group];
  }
  return batchNames(input).filter((each) => !known.records.has(each));
};

export const n17: Checker = {
  id: 'N17',
  promise: 'Records, parameters, zones and ECS services that you did not configure are never modified.',
  check: (record) => {
    const known = knownIn(record);
    return entriesOf(record, 'call').flatMap((call) => {
      if (!changing.test(call.name) || !isOurs(call)) return [];
      const touched = strange(call, known);
      const what = `${text(call, 'principal').split('/').at(-1)} called ${call.name} at ${clock(record, call.at)} on ${touched.join(', ')}`;
      return touched.length > 0 ? [{ id: 'N17', at: call.at, what, entries: [call] }] : [];
    });
  },
};
