import type { NormalizedSchema } from '@smithy/core/schema';
import type { ServiceModel } from './models.ts';
import type { OperationModel } from './schema.ts';

/** A raw request, as received by the HTTP server or the in-memory transport. */
export interface WireRequest {
  readonly method: string;
  /** The path and query string, as on the request line. */
  readonly path: string;
  /** Header names are lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

/** A raw response. */
export interface WireResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

export const toBytes = (text: string): Uint8Array => encoder.encode(text);

/** Throws a TypeError if the bytes are not valid UTF-8. */
export const toText = (body: Uint8Array): string => decoder.decode(body);

/** Escapes character data of an XML element. */
export const escapeXml = (value: string): string =>
  value.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** Splits a request line's path into its path and its query parameters. */
export const splitPath = (path: string): { readonly path: string; readonly query: URLSearchParams } => {
  const queryStart = path.indexOf('?');
  return queryStart < 0
    ? { path, query: new URLSearchParams() }
    : { path: path.slice(0, queryStart), query: new URLSearchParams(path.slice(queryStart + 1)) };
};

const NUMBER = /^[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?$/;
const SPECIAL_NUMBERS = new Set(['NaN', 'Infinity', '-Infinity']);

/**
 * Parses a scalar that was sent as text in a form, a label, a query string or a header. Throws if the text does not
 * match the schema's type.
 */
export const readScalar = (schema: NormalizedSchema, value: string): unknown => {
  if (schema.isBooleanSchema()) {
    const lowerCaseValue = value.toLowerCase();
    if (lowerCaseValue !== 'true' && lowerCaseValue !== 'false') throw new TypeError(`${value} is not a boolean`);
    return lowerCaseValue === 'true';
  }
  if (schema.isNumericSchema()) {
    if (!NUMBER.test(value) && !SPECIAL_NUMBERS.has(value)) throw new TypeError(`${value} is not a number`);
    return Number(value);
  }
  if (schema.isTimestampSchema()) {
    // Older tools send epoch seconds where the model specifies ISO 8601. AWS accepts both.
    const time = new Date(NUMBER.test(value) ? Number(value) * 1000 : value);
    if (Number.isNaN(time.getTime())) throw new TypeError(`${value} is not a timestamp`);
    return time;
  }
  if (schema.isBlobSchema()) return Uint8Array.from(Buffer.from(value, 'base64'));
  return value;
};

/** Formats a scalar as a header value. */
const writeScalar = (value: unknown): string => (value instanceof Date ? value.toUTCString() : String(value));

/** The method and the URL pattern of one operation. */
interface Route {
  readonly operation: OperationModel;
  readonly method: string;
  readonly pattern: RegExp;
  readonly labels: readonly string[];
  /** Query parameters that are part of the URI template. */
  readonly constants: readonly string[];
}

/** Builds a model's routes, most specific first. */
export const buildRoutes = (model: ServiceModel): readonly Route[] =>
  [...model.operations.values()]
    .flatMap((operation) => (operation.http ? [toRoute(operation, operation.http)] : []))
    .sort((a, b) => a.labels.length - b.labels.length || b.constants.length - a.constants.length);

const toRoute = (operation: OperationModel, [method, uri]: readonly [string, string, number]): Route => {
  const template = splitPath(uri);
  const labels: string[] = [];
  const source = template.path.replace(/\/+$/, '').replace(/\{(\w+)(\+?)\}/g, (_, name: string, greedy: string) => {
    labels.push(name);
    return greedy ? '(.+?)' : '([^/]+)';
  });
  return { operation, method, pattern: new RegExp(`^${source}/?$`), labels, constants: [...template.query.keys()] };
};

/** Finds the route that matches a request, along with its label values. */
export const matchRoute = (routes: readonly Route[], request: WireRequest) => {
  const { path, query } = splitPath(request.path);
  for (const candidate of routes) {
    const match = candidate.method === request.method ? candidate.pattern.exec(path) : null;
    if (match && candidate.constants.every((name) => query.has(name)))
      return { route: candidate, texts: match.slice(1) };
  }
  return undefined;
};

/** Reads the input members that are bound to the path, the query string and the headers. */
export const readBindings = (routes: readonly Route[], request: WireRequest): Record<string, unknown> => {
  const match = matchRoute(routes, request);
  if (!match) throw new TypeError('no operation at this path');
  const { query } = splitPath(request.path);
  const boundMembers: Record<string, unknown> = {};
  for (const [name, member] of match.route.operation.input.structIterator()) {
    const { httpQuery, httpHeader, httpLabel } = member.getMergedTraits();
    const label = httpLabel ? match.texts[match.route.labels.indexOf(name)] : undefined;
    const texts = label !== undefined ? [decodeURIComponent(label)] : httpQuery ? query.getAll(httpQuery) : [];
    const header = httpHeader ? request.headers[httpHeader.toLowerCase()] : undefined;
    const value = header ?? texts[0];
    if (value === undefined) continue;
    boundMembers[name] = member.isListSchema()
      ? (header?.split(/\s*,\s*/) ?? texts).map((item) => readScalar(member.getValueSchema(), item))
      : readScalar(member, value);
  }
  return boundMembers;
};

/** Finds the member that makes up the whole body, if the shape has one. */
export const findPayloadMember = (schema: NormalizedSchema): readonly [string, NormalizedSchema] | undefined =>
  schema.isStructSchema()
    ? [...schema.structIterator()].find(([, member]) => member.getMergedTraits().httpPayload)
    : undefined;

/** Converts a blob or string body to the member's value. */
export const readPayload = (schema: NormalizedSchema, body: Uint8Array): unknown =>
  schema.isBlobSchema() ? body : toText(body);

/** Splits an output into status, headers and body members. */
export const splitOutput = (schema: NormalizedSchema, output: Readonly<Record<string, unknown>>) => {
  const headers: Record<string, string> = {};
  const body: Record<string, unknown> = {};
  let status: number | undefined;
  if (schema.isStructSchema())
    for (const [name, member] of schema.structIterator()) {
      const { httpHeader, httpResponseCode } = member.getMergedTraits();
      if (output[name] === undefined || output[name] === null) continue;
      if (httpHeader) headers[httpHeader.toLowerCase()] = writeScalar(output[name]);
      else if (httpResponseCode) status = Number(output[name]);
      else body[name] = output[name];
    }
  return { status, headers, body };
};
