import { namesIn } from '../../../functions/contract/deployment.ts';
import type { Epoch } from '../../../functions/contract/epoch.ts';
import { names } from '../../../functions/contract/names.ts';
import { Automation } from '../../../functions/contract/policy.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import {
  bareName,
  datastoresOf,
  entriesOf,
  isOurs,
  json,
  memo,
  type Named,
  object,
  recordNames,
  text,
} from './entries.ts';
import { hostedFor } from './hosts.ts';

/** A write to a configured datastore's endpoint parameter. */
export interface Written<Of = Named> {
  readonly entry: Entry;
  readonly at: number;
  readonly region: string;
  readonly named: Of;
  /** Whether a function wrote it, as opposed to an operator. */
  readonly ours: boolean;
  readonly raw: string;
  /** Undefined if the value is not a valid record. */
  readonly record: PublishedEndpoint | undefined;
  readonly before: PublishedEndpoint | undefined;
}

const recordIn = (value: unknown): PublishedEndpoint | undefined =>
  value === undefined ? undefined : PublishedEndpoint.safeParse(json(String(value))).data;

/** A datastore or a cache under `backups`. Both publish their endpoint in the same way. */
export interface Publisher {
  readonly name: string;
  readonly datastore: Pick<Named['datastore'], 'dns'>;
}

/** Lists the caches under `backups` whose endpoints are in the record. */
export const cachesOf = ({ config, truth }: RunRecord): readonly Publisher[] =>
  Object.entries(config.backups ?? {}).flatMap(([name, datastore]) => (truth.hosts[name] ? [{ name, datastore }] : []));

const writtenFor = <Of extends Publisher>(record: RunRecord, publishers: readonly Of[]): readonly Written<Of>[] =>
  entriesOf(record, 'effect', 'ssm:PutParameter').flatMap((entry) => {
    const named = publishers.find(({ name }) => names.endpointParameter(name) === text(entry, 'parameter'));
    if (!named) return [];
    const { at, region = '', detail } = entry;
    const before = recordIn(object(detail?.before).value);
    const raw = text(entry, 'value');
    return [{ entry, at, region, named, ours: isOurs(entry), raw, record: recordIn(detail?.value), before }];
  });

/** Lists every write to a configured datastore's endpoint parameter, oldest first. */
export const writtenRecords: (record: RunRecord) => readonly Written[] = memo((record) =>
  writtenFor(record, datastoresOf(record)),
);

/** Lists every write to the endpoint parameter of a cache under `backups`, oldest first. */
export const writtenForCaches: (record: RunRecord) => readonly Written<Publisher>[] = memo((record) =>
  writtenFor(record, cachesOf(record)),
);

const parameterChanges = memo((record) =>
  Map.groupBy(
    entriesOf(record, 'effect').filter(({ name }) => /^ssm:(Put|Delete)Parameter$/.test(name)),
    (entry) => `${entry.region} ${text(entry, 'parameter')}`,
  ),
);

/** Returns a parameter's value in a Region at the given time. */
export const heldAt = (
  record: RunRecord,
  { region, parameter, at }: { region: string; parameter: string; at: number },
): string | undefined => {
  const last = parameterChanges(record)
    .get(`${region} ${parameter}`)
    ?.findLast((entry) => entry.at <= at);
  return last?.name === 'ssm:PutParameter' ? text(last, 'value') : undefined;
};

/** Returns the endpoint that a Region was publishing at the given time. */
export const publishedAt = (
  record: RunRecord,
  { region, datastore, at }: { region: string; datastore: string; at: number },
): PublishedEndpoint | undefined =>
  recordIn(heldAt(record, { region, parameter: names.endpointParameter(datastore), at }));

type Word = Automation | 'nonsense';
const mostCarefulFirst: readonly Word[] = ['nonsense', 'off', 'observe', 'approve', 'auto'];

/**
 * The switch contains either a mode, or JSON with a mode and an end time. Returns undefined once that time has passed.
 */
const wordIn = (value: string, at: number): Word | undefined => {
  const plain = Automation.safeParse(value.trim());
  if (plain.success) return plain.data;
  const { automation, until } = object(json(value));
  if (until !== undefined && Date.parse(String(until)) <= at) return undefined;
  return Automation.safeParse(automation).data ?? 'nonsense';
};

/** Whether a call reads the parameter, alone or together with others. */
export const isReadOf = ({ name, detail }: Entry, parameter: string): boolean => {
  const { Name, Names } = object(detail?.input);
  if (name === 'ssm:GetParameters') return Array.isArray(Names) && Names.includes(parameter);
  return name === 'ssm:GetParameter' && Name === parameter;
};

/** Returns the name of a datastore's automation switch parameter. */
export const switchOf = ({ config }: RunRecord, { name }: Named): string => namesIn(config).switchParameter(name);

/** Returns the effective automation mode in a Region: the more restrictive of the configuration and the switch. */
export const automationAt = (
  record: RunRecord,
  { region, named, at }: { region: string; named: Named; at: number },
) => {
  const configured: Word = named.datastore.policy.automation;
  const held = heldAt(record, { region, parameter: switchOf(record, named), at });
  const word = (held === undefined ? undefined : wordIn(held, at)) ?? configured;
  return mostCarefulFirst.indexOf(word) < mostCarefulFirst.indexOf(configured) ? word : configured;
};

export interface RecordChange {
  readonly action: string;
  readonly name: string;
  readonly type: string;
  readonly values: readonly string[];
}

/** A batch of record changes that Route 53 accepted. */
export interface Batch {
  readonly entry: Entry;
  readonly at: number;
  readonly ours: boolean;
  readonly zone: string;
  readonly changes: readonly RecordChange[];
  readonly before: readonly RecordChange[];
}

const changesIn = (value: unknown): readonly RecordChange[] =>
  (Array.isArray(value) ? value : []).map((each) => {
    const { action, name, type, values } = object(each);
    return {
      action: String(action ?? ''),
      name: bareName(String(name ?? '')),
      type: String(type ?? ''),
      values: Array.isArray(values) ? values.map(String) : [],
    };
  });

export const batchesOf: (record: RunRecord) => readonly Batch[] = memo((record) =>
  entriesOf(record, 'effect', 'route53:ChangeResourceRecordSets').map((entry) => ({
    entry,
    at: entry.at,
    ours: isOurs(entry),
    zone: text(entry, 'zone'),
    changes: changesIn(entry.detail?.changes),
    before: changesIn(entry.detail?.before),
  })),
);

/** Parses the epoch in a TXT record, with or without quotes. */
export const epochOfText = (value: string): Epoch | undefined => {
  const [, counter, region] = /^"?(\d{1,15}) ([a-z]{2}(?:-[a-z]+)+-\d)"?$/.exec(value) ?? [];
  return counter === undefined || region === undefined ? undefined : { counter: Number(counter), region };
};

/** Returns the DNS record's target at the given time, and the epoch in its TXT record. */
export const standingAt = (
  record: RunRecord,
  named: Named,
  at: number,
): { readonly target: string | undefined; readonly epoch: Epoch | undefined } => {
  const wanted = recordNames(named);
  const sets = new Map<string, string>();
  for (const batch of batchesOf(record)) {
    if (batch.at > at || batch.zone !== wanted?.zone) continue;
    for (const { action, name, type, values } of batch.changes)
      if (action === 'DELETE') sets.delete(`${name} ${type}`);
      else sets.set(`${name} ${type}`, values[0] ?? '');
  }
  const target = sets.get(`${wanted?.cname} CNAME`);
  return {
    target: target === undefined ? undefined : bareName(target),
    epoch: epochOfText(sets.get(`${wanted?.txt} TXT`) ?? ''),
  };
};

/** Lists the Regions whose member has this endpoint. */
export const regionsOfHost = (record: RunRecord, { name }: Publisher, host: string): readonly string[] =>
  hostedFor(record, name).flatMap(({ region, hosts }) => (hosts.includes(bareName(host)) ? region : []));

/** The endpoint that clients write to. */
export const writeHost = ({ configuration, primary }: PublishedEndpoint): string => configuration ?? primary ?? '';
