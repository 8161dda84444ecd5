import type { DescribeGlobalReplicationGroupsResult } from '@aws-sdk/client-elasticache';
import type { Entry } from '../../history.ts';
import { escapeXml, splitPath, toBytes, type WireRequest, type WireResponse } from '../protocols/wire.ts';
import type { ServiceId } from '../service.ts';
import type { CallContext, Outcome } from './handle-call.ts';

/** The credential scope of a request. */
export interface Scope {
  readonly accessKeyId: string;
  readonly region: string;
  /** The signing name. The sandbox does not necessarily simulate this service. */
  readonly service: string;
}

/**
 * Parses the credential scope of a SigV4 request from its Authorization header or query string. The signature is not
 * verified: the sandbox listens on loopback and has no secret keys to verify it with.
 */
export const parseCredentialScope = ({ headers, path }: WireRequest): Scope | undefined => {
  const headerCredential = /Credential=([^,\s]+)/.exec(headers.authorization ?? '')?.[1];
  const credential = headerCredential ?? splitPath(path).query.get('X-Amz-Credential') ?? '';
  const [accessKeyId, , region, service, end] = credential.split('/');
  if (!accessKeyId || !region || !service || end !== 'aws4_request') return undefined;
  return { accessKeyId, region, service };
};

/**
 * Matches the trace id that the SDK sends from inside a function: `Root=1-<8 hex digits>-<24 hex digits>`. The sandbox
 * derives the trace id from the invocation's request id.
 */
const traceIdPattern = /Root=1-([0-9a-f]{8})-([0-9a-f]{24})/i;

/** Extracts the request id of the calling function invocation from the trace id. */
export const getInvocationId = ({ headers }: Pick<WireRequest, 'headers'>): string | undefined => {
  const [, head = '', rest = ''] = traceIdPattern.exec(headers['x-amzn-trace-id'] ?? '') ?? [];
  const digits = `${head}${rest}`.toLowerCase();
  const parts = [digits.slice(0, 8), digits.slice(8, 12), digits.slice(12, 16), digits.slice(16, 20), digits.slice(20)];
  return digits === '' ? undefined : parts.join('-');
};

interface UnknownServiceContext {
  readonly address: Scope | undefined;
  readonly services: readonly string[];
  readonly requestId: string;
}

/** Builds the response to a request that specifies no service, or one that the sandbox does not simulate. */
export const buildUnknownServiceResponse = (
  request: WireRequest,
  { address: scope, services, requestId }: UnknownServiceContext,
): WireResponse => {
  const code = scope ? 'UnknownService' : 'MissingAuthenticationToken';
  const message = scope
    ? `The sandbox does not simulate ${scope.service}; it supports ${[...services].sort().join(', ')}.`
    : 'Missing Authentication Token: sign the request (SigV4) with any credentials';
  const isJson = /json|cbor/.test(request.headers['content-type'] ?? '');
  const error = `<Error><Type>Sender</Type><Code>${code}</Code><Message>${escapeXml(message)}</Message></Error>`;
  return {
    status: scope ? 400 : 403,
    headers: {
      'content-type': isJson ? 'application/x-amz-json-1.1' : 'text/xml',
      'x-amzn-requestid': requestId,
      'x-amzn-errortype': code,
    },
    body: toBytes(
      isJson
        ? JSON.stringify({ __type: code, message })
        : `<ErrorResponse>${error}<RequestId>${requestId}</RequestId></ErrorResponse>`,
    ),
  };
};

/** Builds the history entry for a call, regardless of its outcome. */
export const describeCall = (
  context: CallContext,
  {
    input,
    outcome,
    cause,
    delivered: deliveredOutcome,
  }: { input: unknown; outcome: string; cause?: unknown; delivered?: Outcome },
): Omit<Entry, 'at'> => ({
  kind: 'call',
  ...identifyCall(context),
  detail: {
    ...describeCaller(context),
    outcome,
    requestId: context.requestId,
    sentAt: context.sentAt,
    input: summariseInput(context.service, input),
    ...(context.operation === 'DescribeGlobalReplicationGroups' && getReportedPrimaries(deliveredOutcome)),
    ...(cause === undefined ? {} : { cause: cause instanceof Error ? (cause.stack ?? cause.message) : String(cause) }),
  },
});

/**
 * Returns the Regions that a response reports as PRIMARY, for the N6 checker. Undefined if a fault alters the response
 * in transit.
 */
const getReportedPrimaries = (
  deliveredOutcome: Outcome | undefined,
): { readonly primaries: readonly unknown[] } | undefined => {
  if (deliveredOutcome?.kind !== 'answer' || deliveredOutcome.truncated || deliveredOutcome.staleMs) return undefined;
  const [group] = (deliveredOutcome.output as DescribeGlobalReplicationGroupsResult).GlobalReplicationGroups ?? [];
  const members = group?.Members?.filter(({ Role }) => Role === 'PRIMARY');
  return members && { primaries: members.map((member) => member.ReplicationGroupRegion) };
};

/** Builds the history entry for a caller that stopped waiting for a response. */
export const describeAbandonedCall = (context: CallContext, now: number): Omit<Entry, 'at'> => ({
  kind: 'given-up',
  ...identifyCall(context),
  detail: {
    ...describeCaller(context),
    requestId: context.requestId,
    sentAt: context.sentAt,
    waitedMs: now - context.sentAt,
  },
});

const identifyCall = ({ region, service, operation }: CallContext) => ({ region, name: `${service}:${operation}` });

const describeCaller = ({ from, principal, invocation }: CallContext) => ({
  from,
  principal: principal.kind === 'role' ? principal.roleArn : 'administrator',
  ...(principal.kind === 'role' && principal.session !== undefined && { function: principal.session }),
  ...(invocation !== undefined && { invocation }),
});

const MAX_TEXT_LENGTH = 500;
const MAX_ITEMS = 20;
const MAX_DEPTH = 6;

/**
 * Input members that contain secrets. Lambda payloads are included because `TouchCache` receives the cache's secret.
 */
const secretMembers: Partial<Record<ServiceId, (input: Readonly<Record<string, unknown>>) => readonly string[]>> = {
  // An overwrite can omit `Type`, so a value is only known to be plain text if it has one of these two types.
  ssm: ({ Type }) => (Type === 'String' || Type === 'StringList' ? [] : ['Value']),
  secretsmanager: () => ['SecretString', 'SecretBinary'],
  lambda: () => ['Payload', 'ClientContext'],
};

/** Shortens an input and redacts its secrets for the history. */
const summariseInput = (service: ServiceId, input: unknown): unknown => {
  if (typeof input !== 'object' || input === null || Array.isArray(input)) return truncate(input, 0);
  const secrets = secretMembers[service]?.({ ...input });
  return mapValues(input, (value, name) => (secrets?.includes(name) ? '<redacted>' : truncate(value, 1)));
};

/**
 * Copies an object and maps its values. This runs on every call, and a spread is three times as fast as
 * `Object.fromEntries`.
 */
const mapValues = (value: object, transform: (value: unknown, name: string) => unknown): object => {
  const copy: Record<string, unknown> = { ...value };
  for (const name of Object.keys(copy)) copy[name] = transform(copy[name], name);
  return copy;
};

const truncate = (value: unknown, depth: number): unknown => {
  if (typeof value === 'string') return value.length > MAX_TEXT_LENGTH ? `${value.slice(0, MAX_TEXT_LENGTH)}…` : value;
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toISOString();
  if (value instanceof Uint8Array) return `<${value.byteLength} bytes>`;
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return value;
  if (depth > MAX_DEPTH) return '…';
  if (Array.isArray(value)) {
    const items = value.slice(0, MAX_ITEMS).map((item) => truncate(item, depth + 1));
    return value.length > MAX_ITEMS ? [...items, `… ${value.length - MAX_ITEMS} more`] : items;
  }
  return mapValues(value, (item) => truncate(item, depth + 1));
};
