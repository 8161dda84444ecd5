import type { Datastore } from '../../../functions/contract/config.ts';
import { names } from '../../../functions/contract/names.ts';
import { matchesHandlerName } from '../../faults.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';

/** Memoises a derivation per record, so that checkers can share it. The derivation must be pure. */
export const memoisePerRecord = <T>(derive: (record: RunRecord) => T): ((record: RunRecord) => T) => {
  const cache = new WeakMap<RunRecord, { readonly derived: T }>();
  return (record) => {
    const cached = cache.get(record) ?? { derived: derive(record) };
    cache.set(record, cached);
    return cached.derived;
  };
};

const groupByKind = memoisePerRecord(({ entries }) => Map.groupBy(entries, ({ kind }) => kind));
const groupByName = memoisePerRecord(
  (record) =>
    new Map([...groupByKind(record)].map(([kind, entries]) => [kind, Map.groupBy(entries, ({ name }) => name)])),
);
const groupByInvocation = memoisePerRecord((record) =>
  Map.groupBy(getEntries(record, 'call'), (call) => getDetailString(call, 'invocation')),
);

/** Lists the entries of one kind, oldest first, optionally filtered by `name`. */
export const getEntries = (record: RunRecord, kind: Entry['kind'], name?: string): readonly Entry[] =>
  (name === undefined ? groupByKind(record).get(kind) : groupByName(record).get(kind)?.get(name)) ?? [];

/** Lists the calls that one function invocation made, in order. */
export const getInvocationCalls = (record: RunRecord, invocation: string): readonly Entry[] =>
  groupByInvocation(record).get(invocation) ?? [];

/** Returns a detail field as a string, or an empty string if it is absent. */
export const getDetailString = (entry: Entry, member: string): string => String(entry.detail?.[member] ?? '');

/** Returns the value if it is an object, or else an empty object. */
export const asObject = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};

/** Parses JSON. Returns undefined if the text is invalid. */
export const parseJsonOrUndefined = (value: string): unknown => {
  try {
    return JSON.parse(value);
  } catch {
    return undefined;
  }
};

/** Formats a time as seconds since the start of the run. */
export const formatRunTime = ({ groundTruth: { startedAt } }: RunRecord, at: number): string =>
  `${((at - startedAt) / 1000).toFixed(1)} s`;

/** Whether a role in the deployed stacks caused an entry, as opposed to an operator or another tool. */
export const isFromOrchestrator = (entry: Entry): boolean =>
  !/^(administrator)?$/.test(getDetailString(entry, 'principal'));

/** Whether a handler's function made a call. The role is not enough, because functions can share a role. */
export const isCalledBy = (call: Entry, handler: string): boolean =>
  matchesHandlerName(getDetailString(call, 'function'), handler);

/** Lists a function's invocations that ended without an error. */
export const listSuccessfulInvocations = (record: RunRecord, handler: string): readonly Entry[] =>
  getEntries(record, 'function').filter(
    (entry) =>
      entry.name.includes(handler) &&
      getDetailString(entry, 'phase') === 'end' &&
      getDetailString(entry, 'functionError') === '',
  );

const listPasses = memoisePerRecord((record) => listSuccessfulInvocations(record, 'Reconcile'));

/** Counts the successful `Reconcile` passes in a Region within a time range. */
export const countReconcilePasses = (
  record: RunRecord,
  region: string,
  { from, to }: { readonly from: number; readonly to: number },
): number => listPasses(record).filter((entry) => entry.region === region && entry.at >= from && entry.at <= to).length;

/** A configured datastore. */
export interface DatastoreEntry {
  readonly name: string;
  readonly datastore: Datastore;
}
type HasConfig = Pick<RunRecord, 'config'>;

export const listDatastoreEntries = ({ config }: HasConfig): readonly DatastoreEntry[] =>
  Object.entries(config.datastores).map(([name, datastore]) => ({ name, datastore }));

/** Finds the datastore with this Global Datastore id. */
export const findDatastoreByGroupId = (record: HasConfig, group: string): DatastoreEntry | undefined =>
  listDatastoreEntries(record).find(({ datastore }) => datastore.globalReplicationGroupId === group);

/** Finds the Region of the member cluster with this id. If two Regions use the same id, returns `preferredRegion`. */
export const findClusterRegion = (
  { datastore }: DatastoreEntry,
  cluster: string,
  preferredRegion = '',
): string | undefined =>
  datastore.replicationGroups[preferredRegion] === cluster
    ? preferredRegion
    : Object.entries(datastore.replicationGroups).find(([, id]) => id === cluster)?.[0];

export const listEntryRegions = ({ datastore }: DatastoreEntry): readonly string[] =>
  Object.keys(datastore.replicationGroups);

/** Finds the datastore that publishes its endpoint in this parameter. */
export const findDatastoreByParameter = (record: HasConfig, parameter: string): DatastoreEntry | undefined =>
  listDatastoreEntries(record).find(({ name }) => names.endpointParameter(name) === parameter);

/** Returns the names of the DNS record and its epoch TXT record, or undefined if the datastore does not use DNS. */
export const getDnsRecordNames = ({
  datastore: { dns },
}: {
  datastore: Pick<DatastoreEntry['datastore'], 'dns'>;
}): { zone: string; cname: string; txt: string } | undefined =>
  dns === 'none' ? undefined : { zone: dns.zone, cname: dns.record, txt: names.epochRecord(dns.record) };

export const normaliseHostName = (name: string): string => name.toLowerCase().replace(/\.$/, '');
