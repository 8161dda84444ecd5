import type { ResourceRecordSet } from '@aws-sdk/client-route-53';
import { AwsError } from '../../service.ts';
import type { WellFormedChange } from './request.ts';

/**
 * Normalises a domain name as Route 53 does: lower case, with a trailing dot, and with everything except `a-z 0-9 - _`
 * as a three-digit octal escape. https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/DomainNameFormat.html
 */
export const normaliseName = (name: string): string => {
  if (plainNamePattern.test(name)) return name.endsWith('.') ? name : `${name}.`;
  const labels = splitLabels(name.trim());
  return `${labels.map(escapeLabel).join('.')}.`;
};

const plainNamePattern = /^(?:[a-z0-9_-]+\.)*[a-z0-9_-]+\.?$/;

/**
 * Splits a name into unescaped labels. `\056` remains a dot inside its label. The trailing dot does not add a label.
 */
const splitLabels = (name: string): string[] => {
  const labels: string[] = [];
  let label = '';
  for (const [token] of name.matchAll(/\\[0-7]{3}|\\.|[^\\]/gs)) {
    if (token === '.') {
      labels.push(label);
      label = '';
    } else label += token.length > 1 ? unescapeToken(token) : token;
  }
  return label === '' ? labels : [...labels, label];
};

/** Whether a normalised name is the zone apex or a subdomain of it. */
export const isInZone = (name: string, zone: string): boolean => name === zone || name.endsWith(`.${zone}`);

/** Returns Route 53's error message if a name is malformed. */
export const validateRecordName = (name: string): string | undefined => {
  const labels = splitLabels(name);
  const formatFatalError = (code: string, text: string) =>
    `FATAL problem: ${code} (${text}) encountered with '${name}'`;
  if (labels.length === 0 || labels.includes('')) return formatFatalError('DomainLabelEmpty', 'Domain label is empty');
  if (labels.some((label) => label.length > 63))
    return formatFatalError('DomainLabelTooLong', 'Domain label is too long');
  if (labels.join('.').length > 254) return formatFatalError('DomainNameTooLong', 'Domain name is too long');
  return undefined;
};

/**
 * Negative if `a` is listed before `b`. Sorts by name with the labels reversed, then by type, then by set identifier.
 */
export const compareSets = (a: Position, b: Position): number =>
  compareNames(a.Name ?? '', b.Name ?? '') ||
  compareAscii(a.Type ?? '', b.Type ?? '') ||
  compareAscii(a.SetIdentifier ?? '', b.SetIdentifier ?? '');

/** Names are compared in the form `com.example.www.`, including the trailing dot. */
const compareNames = (a: string, b: string): number => compareAscii(reverseLabels(a), reverseLabels(b));

export interface Position {
  readonly Name?: string | undefined;
  readonly Type?: string | undefined;
  readonly SetIdentifier?: string | undefined;
}

const reverseLabels = (name: string): string => `${splitLabels(name).reverse().join('.')}.`;
const compareAscii = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
const unescapeToken = (token: string): string =>
  token.length === 4 ? String.fromCharCode(Number.parseInt(token.slice(1), 8)) : token.slice(1);
const escapeLabel = (label: string): string =>
  label.toLowerCase().replace(/[^a-z0-9_-]/g, (char) => `\\${char.charCodeAt(0).toString(8).padStart(3, '0')}`);

/** A record set as a zone stores it: the name is normalised, and name and type are present. */
export type RecordSet = ResourceRecordSet & { Name: string; Type: NonNullable<ResourceRecordSet['Type']> };

/** Builds a record set's unique key from its name, type and set identifier. */
export const getRecordSetKey = ({ Name, Type, SetIdentifier }: RecordSet): string =>
  JSON.stringify([Name, Type, SetIdentifier]);

export const normaliseRecordSet = (set: ResourceRecordSet): RecordSet => ({
  ...structuredClone(set),
  Name: normaliseName(set.Name ?? ''),
  Type: set.Type ?? 'A',
});

export const getRecordValues = (set: ResourceRecordSet): string[] =>
  (set.ResourceRecords ?? []).map(({ Value }) => Value ?? '');

/** Formats a record set as it appears in error messages. */
export const formatRecordSet = ({ Name, Type, SetIdentifier }: RecordSet): string =>
  `[name='${Name}', type='${Type}'${SetIdentifier === undefined ? '' : `, set-identifier='${SetIdentifier}'`}]`;

/** Whether two record sets are identical, as a DELETE requires. The order of values does not matter. */
export const isSameSet = (a: RecordSet, b: RecordSet): boolean => toCanonicalForm(a) === toCanonicalForm(b);

const toCanonicalForm = (set: RecordSet): string => {
  const { ResourceRecords: _, AliasTarget: alias, ...rest } = set;
  const target = alias && { ...alias, DNSName: normaliseName(alias.DNSName ?? '') };
  const members = Object.entries({ ...rest, target, values: getRecordValues(set).sort() }).filter(
    ([, value]) => value !== undefined,
  );
  return JSON.stringify(members.sort(([x], [y]) => (x < y ? -1 : 1)));
};

/**
 * Lists the rules that a zone would violate after a batch. Only the final state counts, so the order of the changes
 * does not matter.
 */
export const findZoneConflicts = (
  zone: string,
  updatedSets: ReadonlyMap<string, RecordSet>,
  changes: readonly WellFormedChange[],
): string[] => {
  const addedSets = changes.filter(({ action }) => action !== 'DELETE').map(({ set }) => set);
  const byName = Map.groupBy(updatedSets.values(), ({ Name }) => Name);
  const hasApexRecord = (type: string) => (byName.get(zone) ?? []).some(({ Type }) => Type === type);
  return [
    ...addedSets.flatMap((set) => [...listCnameConflicts(zone, set, byName.get(set.Name) ?? [])]),
    ...(hasApexRecord('SOA') ? [] : ['A HostedZone must contain exactly one SOA record.']),
    ...(hasApexRecord('NS') ? [] : ['A HostedZone must contain at least one NS record for the zone itself.']),
  ];
};

const listCnameConflicts = (zone: string, { Name, Type }: RecordSet, sameNameSets: readonly RecordSet[]): string[] => {
  const prefix = `RRSet of type ${Type} with DNS name ${Name} is not permitted`;
  if (Type === 'CNAME' && Name === zone) return [`${prefix} at apex in zone ${zone}`];
  if (Type === 'CNAME' && sameNameSets.some((other) => other.Type !== 'CNAME'))
    return [`${prefix} as it conflicts with other records with the same DNS name in zone ${zone}`];
  if (Type !== 'CNAME' && sameNameSets.some((other) => other.Type === 'CNAME'))
    return [
      `${prefix} because a conflicting RRSet of type CNAME with the same DNS name already exists in zone ${zone}`,
    ];
  return [];
};

/**
 * The error for a rejected batch. The service returns a list of messages, which clients show comma-separated in
 * brackets.
 */
export const invalidBatchError = (messages: readonly string[]): AwsError =>
  new AwsError('InvalidChangeBatch', `[${messages.join(', ')}]`, { members: { messages } });

/**
 * The same error in AWS's alternative format (see `restXmlCodec`). The sandbox uses this format for protected records.
 */
export const protectedSetsError = (messages: readonly string[]): AwsError =>
  new AwsError('InvalidChangeBatch', `[${messages.join(', ')}]`, { members: { messages, isBare: true } });

export const invalidInputError = (message: string): AwsError => new AwsError('InvalidInput', message);

export const noSuchZoneError = (id: string): AwsError =>
  new AwsError('NoSuchHostedZone', `No hosted zone found with ID: ${id}`, { status: 404 });

export const noSuchChangeError = (id: string): AwsError =>
  new AwsError('NoSuchChange', `Could not find resource with ID: ${id}`, { status: 404 });

export const priorRequestError = (): AwsError =>
  new AwsError(
    'PriorRequestNotComplete',
    'The request was rejected because Route 53 was still processing a prior request.',
  );
