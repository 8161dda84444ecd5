import type { Datastore } from '../../../functions/contract/config.ts';
import { names } from '../../../functions/contract/names.ts';
import { isNamed } from '../../faults.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';

/** Memoises a derivation per record, so that checkers can share it. The derivation must be pure. */
export const memo = <T>(derive: (record: RunRecord) => T): ((record: RunRecord) => T) => {
  const known = new WeakMap<RunRecord, { readonly derived: T }>();
  return (record) => {
    const found = known.get(record) ?? { derived: derive(record) };
    known.set(record, found);
    return found.derived;
  };
};

const byKind = memo(({ entries }) => Map.groupBy(entries, ({ kind }) => kind));
const byName = memo(
  (record) => new Map([...byKind(record)].map(([kind, entries]) => [kind, Map.groupBy(entries, ({ name }) => name)])),
);
const byInvocation = memo((record) => Map.groupBy(entriesOf(record, 'call'), (call) => text(call, 'invocation')));

/** Lists the entries of one kind, oldest first, optionally filtered by `name`. */
export const entriesOf = (record: RunRecord, kind: Entry['kind'], name?: string): readonly Entry[] =>
  (name === undefined ? byKind(record).get(kind) : byName(record).get(kind)?.get(name)) ?? [];

/** Lists the calls that one function invocation made, in order. */
export const callsOf = (record: RunRecord, invocation: string): readonly Entry[] =>
  byInvocation(record).get(invocation) ?? [];

/** Returns a detail member as a string, or an empty string if it is absent. */
export const text = (entry: Entry, member: string): string => String(entry.detail?.[member] ?? '');

/** Returns the value if it is an object, or else an empty object. */
export const object = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};

/** Parses JSON. Returns undefined if the text is invalid. */
export const json = (value: string): unknown => {
  try {
    return JSON.parse(value);
  } catch {
    return undefined;
  }
};

/** Formats a time as seconds since the start of the run. */
export const clock = ({ truth: { startedAt } }: RunRecord, at: number): string =>
  `${((at - startedAt) / 1000).toFixed(1)} s`;

/** Whether a role in the deployed stacks caused an entry, as opposed to an operator or another tool. */
export const isOurs = (entry: Entry): boolean => !/^(administrator)?$/.test(text(entry, 'principal'));

/** Whether a handler's function made a call. The role is not enough, because functions can share a role. */
export const isBy = (call: Entry, handler: string): boolean => isNamed(text(call, 'function'), handler);

/** Lists a function's invocations that ended without an error. */
export const endedWell = (record: RunRecord, handler: string): readonly Entry[] =>
  entriesOf(record, 'function').filter(
    (entry) => entry.name.includes(handler) && text(entry, 'phase') === 'end' && text(entry, 'functionError') === '',
  );

const turns = memo((record) => endedWell(record, 'Reconcile'));

/** Counts the successful `Reconcile` passes in a Region within a time range. */
export const turnsBetween = (
  record: RunRecord,
  region: string,
  { from, to }: { readonly from: number; readonly to: number },
): number => turns(record).filter((entry) => entry.region === region && entry.at >= from && entry.at <= to).length;

/** A configured datastore. */
export interface Named {
  readonly name: string;
  readonly datastore: Datastore;
}
type Configured = Pick<RunRecord, 'config'>;

export const datastoresOf = ({ config }: Configured): readonly Named[] =>
  Object.entries(config.datastores).map(([name, datastore]) => ({ name, datastore }));

/** Finds the datastore with this Global Datastore id. */
export const byGroup = (record: Configured, group: string): Named | undefined =>
  datastoresOf(record).find(({ datastore }) => datastore.globalReplicationGroupId === group);

/** Finds the Region of the member cluster with this id. If two Regions use the same id, prefers `near`. */
export const regionOfCluster = ({ datastore }: Named, cluster: string, near = ''): string | undefined =>
  datastore.replicationGroups[near] === cluster
    ? near
    : Object.entries(datastore.replicationGroups).find(([, id]) => id === cluster)?.[0];

export const memberRegions = ({ datastore }: Named): readonly string[] => Object.keys(datastore.replicationGroups);

/** Finds the datastore that publishes its endpoint in this parameter. */
export const byParameter = (record: Configured, parameter: string): Named | undefined =>
  datastoresOf(record).find(({ name }) => names.endpointParameter(name) === parameter);

/** Returns the names of the DNS record and its epoch TXT record, or undefined if the datastore does not use DNS. */
export const recordNames = ({
  datastore: { dns },
}: {
  datastore: Pick<Named['datastore'], 'dns'>;
}): { zone: string; cname: string; txt: string } | undefined =>
  dns === 'none' ? undefined : { zone: dns.zone, cname: dns.record, txt: names.epochRecord(dns.record) };

export const bareName = (name: string): string => name.toLowerCase().replace(/\.$/, '');
