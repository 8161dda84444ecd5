import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Epoch } from '../../../functions/contract/epoch.ts';
import { names } from '../../../functions/contract/names.ts';
import { Automation } from '../../../functions/contract/policy.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import {
  asObject,
  type DatastoreEntry,
  getDetailString,
  getDnsRecordNames,
  getEntries,
  isFromOrchestrator,
  listDatastoreEntries,
  memoisePerRecord,
  normaliseHostName,
  parseJsonOrUndefined,
} from './entries.ts';
import { listClusterHosts } from './hosts.ts';

/** A write to a configured datastore's endpoint parameter. */
export interface EndpointWrite<Owner = DatastoreEntry> {
  readonly entry: Entry;
  readonly at: number;
  readonly region: string;
  readonly owner: Owner;
  /** Whether a function wrote it, as opposed to an operator. */
  readonly isByOrchestrator: boolean;
  readonly raw: string;
  /** Undefined if the value is not a valid record. */
  readonly record: PublishedEndpoint | undefined;
  readonly before: PublishedEndpoint | undefined;
}

const parseEndpoint = (value: unknown): PublishedEndpoint | undefined =>
  value === undefined ? undefined : PublishedEndpoint.safeParse(parseJsonOrUndefined(String(value))).data;

/** A datastore or a cache under `backups`. Both publish their endpoint in the same way. */
export interface Publisher {
  readonly name: string;
  readonly datastore: Pick<DatastoreEntry['datastore'], 'dns'>;
}

/** Lists the caches under `backups` whose endpoints are in the record. */
export const listRecordedCaches = ({ config, groundTruth }: RunRecord): readonly Publisher[] =>
  Object.entries(config.backups ?? {}).flatMap(([name, datastore]) =>
    groundTruth.hosts[name] ? [{ name, datastore }] : [],
  );

const listWrites = <Owner extends Publisher>(
  record: RunRecord,
  publishers: readonly Owner[],
): readonly EndpointWrite<Owner>[] =>
  getEntries(record, 'effect', 'ssm:PutParameter').flatMap((entry) => {
    const owner = publishers.find(({ name }) => names.endpointParameter(name) === getDetailString(entry, 'parameter'));
    if (!owner) return [];
    const { at, region = '', detail } = entry;
    const before = parseEndpoint(asObject(detail?.before).value);
    const raw = getDetailString(entry, 'value');
    return [
      {
        entry,
        at,
        region,
        owner,
        isByOrchestrator: isFromOrchestrator(entry),
        raw,
        record: parseEndpoint(detail?.value),
        before,
      },
    ];
  });

/** Lists every write to a configured datastore's endpoint parameter, oldest first. */
export const listDatastoreWrites: (record: RunRecord) => readonly EndpointWrite[] = memoisePerRecord((record) =>
  listWrites(record, listDatastoreEntries(record)),
);

/** Lists every write to the endpoint parameter of a cache under `backups`, oldest first. */
export const listCacheWrites: (record: RunRecord) => readonly EndpointWrite<Publisher>[] = memoisePerRecord((record) =>
  listWrites(record, listRecordedCaches(record)),
);

const indexParameterChanges = memoisePerRecord((record) =>
  Map.groupBy(
    getEntries(record, 'effect').filter(({ name }) => /^ssm:(Put|Delete)Parameter$/.test(name)),
    (entry) => `${entry.region} ${getDetailString(entry, 'parameter')}`,
  ),
);

/** Returns a parameter's value in a Region at the given time. */
export const getParameterValueAt = (
  record: RunRecord,
  { region, parameter, at }: { region: string; parameter: string; at: number },
): string | undefined => {
  const last = indexParameterChanges(record)
    .get(`${region} ${parameter}`)
    ?.findLast((entry) => entry.at <= at);
  return last?.name === 'ssm:PutParameter' ? getDetailString(last, 'value') : undefined;
};

/** Returns the endpoint that a Region was publishing at the given time. */
export const getPublishedEndpointAt = (
  record: RunRecord,
  { region, datastore, at }: { region: string; datastore: string; at: number },
): PublishedEndpoint | undefined =>
  parseEndpoint(getParameterValueAt(record, { region, parameter: names.endpointParameter(datastore), at }));

type SwitchValue = Automation | 'nonsense';
const mostRestrictiveFirst: readonly SwitchValue[] = ['nonsense', 'off', 'observe', 'approve', 'auto'];

/**
 * The switch contains either a mode, or JSON with a mode and an end time. Returns undefined once that time has passed.
 */
const parseSwitch = (value: string, at: number): SwitchValue | undefined => {
  const plainMode = Automation.safeParse(value.trim());
  if (plainMode.success) return plainMode.data;
  const { automation, until } = asObject(parseJsonOrUndefined(value));
  if (until !== undefined && Date.parse(String(until)) <= at) return undefined;
  return Automation.safeParse(automation).data ?? 'nonsense';
};

/** Whether a call reads the parameter, alone or together with others. */
export const isReadOf = ({ name, detail }: Entry, parameter: string): boolean => {
  const { Name, Names } = asObject(detail?.input);
  if (name === 'ssm:GetParameters') return Array.isArray(Names) && Names.includes(parameter);
  return name === 'ssm:GetParameter' && Name === parameter;
};

/** Returns the name of a datastore's automation switch parameter. */
export const getSwitchParameterName = ({ config }: RunRecord, { name }: DatastoreEntry): string =>
  deploymentNames(config).switchParameter(name);

/** Returns the effective automation mode in a Region: the more restrictive of the configuration and the switch. */
export const getAutomationModeAt = (
  record: RunRecord,
  { region, datastoreEntry, at }: { region: string; datastoreEntry: DatastoreEntry; at: number },
) => {
  const configuredMode: SwitchValue = datastoreEntry.datastore.policy.automation;
  const storedValue = getParameterValueAt(record, {
    region,
    parameter: getSwitchParameterName(record, datastoreEntry),
    at,
  });
  const mode = (storedValue === undefined ? undefined : parseSwitch(storedValue, at)) ?? configuredMode;
  return mostRestrictiveFirst.indexOf(mode) < mostRestrictiveFirst.indexOf(configuredMode) ? mode : configuredMode;
};

export interface RecordChange {
  readonly action: string;
  readonly name: string;
  readonly type: string;
  readonly values: readonly string[];
}

/** A batch of record changes that Route 53 accepted. */
export interface DnsBatch {
  readonly entry: Entry;
  readonly at: number;
  readonly isByOrchestrator: boolean;
  readonly zone: string;
  readonly changes: readonly RecordChange[];
  readonly before: readonly RecordChange[];
}

const parseChanges = (value: unknown): readonly RecordChange[] =>
  (Array.isArray(value) ? value : []).map((change) => {
    const { action, name, type, values } = asObject(change);
    return {
      action: String(action ?? ''),
      name: normaliseHostName(String(name ?? '')),
      type: String(type ?? ''),
      values: Array.isArray(values) ? values.map(String) : [],
    };
  });

export const listDnsBatches: (record: RunRecord) => readonly DnsBatch[] = memoisePerRecord((record) =>
  getEntries(record, 'effect', 'route53:ChangeResourceRecordSets').map((entry) => ({
    entry,
    at: entry.at,
    isByOrchestrator: isFromOrchestrator(entry),
    zone: getDetailString(entry, 'zone'),
    changes: parseChanges(entry.detail?.changes),
    before: parseChanges(entry.detail?.before),
  })),
);

/** Parses the epoch in a TXT record, with or without quotes. */
export const parseEpochText = (value: string): Epoch | undefined => {
  const [, counter, region] = /^"?(\d{1,15}) ([a-z]{2}(?:-[a-z]+)+-\d)"?$/.exec(value) ?? [];
  return counter === undefined || region === undefined ? undefined : { counter: Number(counter), region };
};

/** Returns the DNS record's target at the given time, and the epoch in its TXT record. */
export const getDnsStateAt = (
  record: RunRecord,
  datastoreEntry: DatastoreEntry,
  at: number,
): { readonly target: string | undefined; readonly epoch: Epoch | undefined } => {
  const dnsNames = getDnsRecordNames(datastoreEntry);
  const sets = new Map<string, string>();
  for (const batch of listDnsBatches(record)) {
    if (batch.at > at || batch.zone !== dnsNames?.zone) continue;
    for (const { action, name, type, values } of batch.changes)
      if (action === 'DELETE') sets.delete(`${name} ${type}`);
      else sets.set(`${name} ${type}`, values[0] ?? '');
  }
  const target = sets.get(`${dnsNames?.cname} CNAME`);
  return {
    target: target === undefined ? undefined : normaliseHostName(target),
    epoch: parseEpochText(sets.get(`${dnsNames?.txt} TXT`) ?? ''),
  };
};

/** Lists the Regions whose member has this endpoint. */
export const findHostRegions = (record: RunRecord, { name }: Publisher, host: string): readonly string[] =>
  listClusterHosts(record, name).flatMap(({ region, hosts }) =>
    hosts.includes(normaliseHostName(host)) ? region : [],
  );

/** The endpoint that clients write to. */
export const getWriteHost = ({ configuration, primary }: PublishedEndpoint): string => configuration ?? primary ?? '';
