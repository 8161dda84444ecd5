import { isIPv4 } from 'node:net';
import type { Change } from '@aws-sdk/client-route-53';
import { getRecordValues, invalidInputError, normaliseRecordSet, type RecordSet } from './record-set.ts';

/** A syntactically valid change. Whether the zone permits it is checked later, for the whole batch. */
export interface WellFormedChange {
  readonly action: 'CREATE' | 'DELETE' | 'UPSERT';
  readonly set: RecordSet;
}

/** Rejects malformed requests before the zone is read. */
export const parseChangeBatch = (changes: readonly Change[]): WellFormedChange[] => {
  if (changes.length === 0)
    throw invalidInputError(
      "1 validation error detected: Value '[]' at 'changeBatch.changes' failed to satisfy constraint: Member must have length greater than or equal to 1",
    );
  return changes.map(({ Action, ResourceRecordSet: set = { Name: undefined, Type: undefined } }) => {
    if (Action !== 'CREATE' && Action !== 'DELETE' && Action !== 'UPSERT')
      throw invalidInputError(
        `Invalid XML ; cvc-enumeration-valid: Value '${Action}' is not facet-valid with respect to enumeration '[CREATE, DELETE, UPSERT]'. It must be a value from the enumeration.`,
      );
    const changeLabel = `Change with [Action=${Action}, Name=${set.Name}, Type=${set.Type}, SetIdentifier=${set.SetIdentifier ?? null}]`;
    if (!set.Name || !set.Type)
      throw invalidInputError(`Invalid request: Missing field '${set.Name ? 'Type' : 'Name'}' in ${changeLabel}`);
    if (!set.AliasTarget && (set.TTL === undefined || getRecordValues(set).length === 0))
      throw invalidInputError(
        `Invalid request: Expected exactly one of [AliasTarget, all of [TTL, and ResourceRecords], or TrafficPolicyInstanceId], but found none in ${changeLabel}`,
      );
    return { action: Action, set: normaliseRecordSet(set) };
  });
};

/**
 * Returns Route 53's error messages for invalid values. Covers the record types that the sandbox's DNS server supports.
 */
export const listRecordValueProblems = (set: RecordSet): string[] => {
  const { Type, Name } = set;
  const values = getRecordValues(set);
  // AWS does not publish the service's own message.
  if (Type === 'CNAME' && values.length > 1)
    return [`RRSet of type ${Type} with DNS name ${Name} must contain exactly one resource record`];
  const formatFatalError = (code: string, text: string, value: string): string =>
    `Invalid Resource Record: 'FATAL problem: ${code} (${text}) encountered with '${value}''`;
  return values.flatMap((value) => {
    if (Type === 'A' && !isIPv4(value))
      return formatFatalError('ARRDATAIllegalIPv4Address', 'Value is not a valid IPv4 address', value);
    if (Type === 'TXT' && !parseCharacterStrings(value))
      return formatFatalError('InvalidCharacterString', 'Value should be enclosed in quotation marks', value);
    return [];
  });
};

/**
 * Splits a TXT value into its character strings: `"a" "b"` contains two. Undefined if the value is not a list of quoted
 * strings.
 */
export const parseCharacterStrings = (value: string): string[] | undefined => {
  if (!/^\s*"(?:[^"\\]|\\.)*"(?:\s+"(?:[^"\\]|\\.)*")*\s*$/s.test(value)) return undefined;
  return [...value.matchAll(/"((?:[^"\\]|\\.)*)"/gs)].map(([, inner = '']) =>
    inner.replace(/\\([0-7]{3})|\\(.)/gs, (_, octal, char) =>
      octal ? String.fromCharCode(Number.parseInt(octal, 8)) : char,
    ),
  );
};
