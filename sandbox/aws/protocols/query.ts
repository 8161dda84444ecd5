import { XmlShapeSerializer } from '@aws-sdk/core/protocols';
import type { NormalizedSchema } from '@smithy/core/schema';
import type { Codec } from './codec.ts';
import type { ServiceModel } from './models.ts';
import { type ErrorModel, getErrorMembers, type OperationModel, serde, timestamps } from './schema.ts';
import { escapeXml, readScalar, splitPath, toBytes, toText, type WireRequest, type WireResponse } from './wire.ts';

/** AWS Query: the request is a form with an `Action` and flattened input, and the response is XML. */
export const queryCodec = (model: ServiceModel): Codec => {
  const respond = (status: number, xml: string, requestId: string): WireResponse => ({
    status,
    headers: { 'content-type': 'text/xml', 'x-amzn-requestid': requestId },
    body: toBytes(xml),
  });
  return {
    operation: (request) => parseForm(request).get('Action') ?? undefined,
    input: async (request, operation) => readQuery(operation.input, parseForm(request)),
    encodeResponse: (operation, output, requestId) => {
      const { name } = operation;
      const result = operation.output.isUnitSchema()
        ? ''
        : `<${name}Result>${serialiseOutput(operation, output)}</${name}Result>`;
      const metadata = `<ResponseMetadata><RequestId>${requestId}</RequestId></ResponseMetadata>`;
      return respond(200, `<${name}Response xmlns="${model.xmlns}">${result}${metadata}</${name}Response>`, requestId);
    },
    encodeError: (error, requestId) => {
      const errorModel = model.errors.get(error.code);
      const status = errorModel?.status ?? error.status;
      const members = errorModel ? serialiseErrorMembers(errorModel, getErrorMembers(errorModel, error)) : '';
      const fields = { code: errorModel?.queryCode ?? error.code, message: error.message, members };
      return respond(status, buildErrorDocument(model.xmlns, { ...fields, status, requestId }), requestId);
    },
  };
};

/** Parses a request's parameters from its body or query string. */
const parseForm = ({ path, body }: WireRequest): URLSearchParams =>
  body.byteLength > 0 ? new URLSearchParams(toText(body)) : splitPath(path).query;

const serialiseOutput = (operation: OperationModel, output: unknown): string => {
  const serializer = new XmlShapeSerializer({
    timestampFormat: timestamps.iso,
    httpBindings: false,
    xmlNamespace: '',
    serviceNamespace: '',
  });
  // The type requires a full client configuration, but the serializer only uses the members of `serde`.
  serializer.setSerdeContext(serde as never);
  serializer.write(operation.output, output ?? {});
  return stripRootElement(String(serializer.flush()));
};

interface ErrorFields {
  readonly code: string;
  readonly message: string;
  /** The modelled error's other members, as XML. */
  readonly members: string;
  readonly status: number;
  readonly requestId: string;
}

/** Builds the XML error document that query and rest-xml services share. */
export const buildErrorDocument = (xmlns: string, fields: ErrorFields): string =>
  [
    `<?xml version="1.0"?><ErrorResponse xmlns="${xmlns}"><Error>`,
    `<Type>${fields.status < 500 ? 'Sender' : 'Receiver'}</Type><Code>${escapeXml(fields.code)}</Code>`,
    `<Message>${escapeXml(fields.message)}</Message>${fields.members}</Error>`,
    `<RequestId>${fields.requestId}</RequestId></ErrorResponse>`,
  ].join('');

/**
 * Flattened parameters (`Members.member.1.Name=x`). `keys` also contains every prefix of a key, such as
 * `Members.member.1`.
 */
interface Params {
  readonly values: URLSearchParams;
  readonly keys: ReadonlySet<string>;
}

/**
 * Unflattens an AWS Query request. The SDK can write this format but cannot read it.
 * https://smithy.io/2.0/aws/protocols/aws-query-protocol.html#serialization
 */
const readQuery = (schema: NormalizedSchema, values: URLSearchParams): unknown => {
  const keys = new Set<string>();
  for (const key of values.keys()) {
    keys.add(key);
    for (let dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) keys.add(key.slice(0, dot));
  }
  return schema.isUnitSchema() ? {} : readValue(schema, '', { values, keys });
};

const readValue = (schema: NormalizedSchema, path: string, params: Params): unknown => {
  if (schema.isStructSchema()) return readStruct(schema, path, params);
  if (schema.isListSchema()) return readList(schema, path, params);
  if (schema.isMapSchema()) return readMap(schema, path, params);
  const value = params.values.get(path);
  if (value === null) throw new TypeError(`no value at ${path}`);
  return readScalar(schema, value);
};

const readStruct = (schema: NormalizedSchema, path: string, params: Params): Record<string, unknown> => {
  const struct: Record<string, unknown> = {};
  for (const [name, member] of schema.structIterator()) {
    const key = `${path === '' ? '' : `${path}.`}${member.getMergedTraits().xmlName ?? name}`;
    if (params.keys.has(key)) struct[name] = readValue(member, key, params);
  }
  return struct;
};

const readList = (schema: NormalizedSchema, path: string, params: Params): unknown[] => {
  const item = schema.getValueSchema();
  const base = schema.getMergedTraits().xmlFlattened ? path : `${path}.${item.getMergedTraits().xmlName ?? 'member'}`;
  const list: unknown[] = [];
  for (let n = 1; params.keys.has(`${base}.${n}`); n += 1) list.push(readValue(item, `${base}.${n}`, params));
  return list;
};

const readMap = (schema: NormalizedSchema, path: string, params: Params): Record<string, unknown> => {
  const base = schema.getMergedTraits().xmlFlattened ? path : `${path}.entry`;
  const keyName = schema.getKeySchema().getMergedTraits().xmlName ?? 'key';
  const valueName = schema.getValueSchema().getMergedTraits().xmlName ?? 'value';
  const map: Record<string, unknown> = {};
  for (let n = 1; params.keys.has(`${base}.${n}`); n += 1) {
    const key = params.values.get(`${base}.${n}.${keyName}`);
    if (key === null) throw new TypeError(`no key at ${base}.${n}`);
    map[key] = readValue(schema.getValueSchema(), `${base}.${n}.${valueName}`, params);
  }
  return map;
};

/** The content of a document's root element. */
const stripRootElement = (xml: string): string => {
  const start = xml.indexOf('>');
  return xml[start - 1] === '/' ? '' : xml.slice(start + 1, xml.lastIndexOf('</'));
};

/** The name of a document's root element. */
export const getRootElementName = (xml: string): string | undefined =>
  /^\s*(?:<\?[^>]*\?>\s*)?(?:<!--[\s\S]*?-->\s*)*<([^\s/>]+)/.exec(xml)?.[1];

/** Serialises the members of a modelled error as XML. Omits the message, which each error format writes itself. */
export const serialiseErrorMembers = (model: ErrorModel, members: Readonly<Record<string, unknown>>): string => {
  const rest = Object.fromEntries(Object.entries(members).filter(([name]) => name.toLowerCase() !== 'message'));
  const serializer = new XmlShapeSerializer({
    timestampFormat: timestamps.iso,
    httpBindings: false,
    xmlNamespace: '',
    serviceNamespace: '',
  });
  // The type requires a full client configuration, but the serializer only uses the members of `serde`.
  serializer.setSerdeContext(serde as never);
  serializer.write(model.shape, rest);
  return stripRootElement(String(serializer.flush()));
};
