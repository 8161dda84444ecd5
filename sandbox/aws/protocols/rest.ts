import { JsonCodec2, XmlShapeDeserializer, XmlShapeSerializer } from '@aws-sdk/core/protocols';
import type { Codec } from './codec.ts';
import type { ServiceModel } from './models.ts';
import { buildErrorDocument, getRootElementName, serialiseErrorMembers } from './query.ts';
import { getErrorMembers, type OperationModel, serde, timestamps } from './schema.ts';
import {
  buildRoutes,
  escapeXml,
  findPayloadMember,
  matchRoute,
  readBindings,
  readPayload,
  splitOutput,
  toBytes,
  toText,
} from './wire.ts';

const shapes = new JsonCodec2({ timestampFormat: timestamps.epoch, jsonName: true, httpBindings: true });
// The type requires a full client configuration, but the codec only uses the members of `serde`.
shapes.setSerdeContext(serde as never);

/** REST with JSON bodies, for Lambda. An invocation's payload is the whole body, and its outcome is in the headers. */
export const restJsonCodec = (model: ServiceModel): Codec => {
  const routes = buildRoutes(model);
  return {
    operation: (request) => matchRoute(routes, request)?.route.operation.name,
    input: async (request, operation) => ({
      ...(await readBody(request.body, operation)),
      ...readBindings(routes, request),
    }),
    encodeResponse: (operation, output, requestId) => {
      const parts = splitOutput(operation.output, Object(output ?? {}));
      return {
        status: parts.status ?? operation.http?.[2] ?? 200,
        headers: { 'content-type': 'application/json', ...parts.headers, 'x-amzn-requestid': requestId },
        body: writeBody(operation, parts.body),
      };
    },
    encodeError: (error, requestId) => {
      const errorModel = model.errors.get(error.code);
      const members = getErrorMembers(errorModel, error);
      const parts = errorModel ? splitOutput(errorModel.shape, members) : { headers: {}, body: members };
      const status = errorModel?.status ?? error.status;
      return {
        status,
        headers: {
          'content-type': 'application/json',
          'x-amzn-requestid': requestId,
          'x-amzn-errortype': errorModel?.name ?? error.code,
          ...parts.headers,
        },
        body: toBytes(JSON.stringify({ Type: status < 500 ? 'User' : 'Service', ...parts.body })),
      };
    },
  };
};

const readBody = async (body: Uint8Array, { input }: OperationModel): Promise<object> => {
  const payload = findPayloadMember(input);
  if (body.byteLength === 0) return {};
  if (payload) return { [payload[0]]: readPayload(payload[1], body) };
  const parsed: unknown = JSON.parse(toText(body));
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
    throw new TypeError('expected a JSON object');
  return Object(await shapes.createDeserializer().read(input, toText(body)));
};

const writeBody = ({ output }: OperationModel, members: Readonly<Record<string, unknown>>): Uint8Array => {
  const payload = findPayloadMember(output);
  if (payload) {
    const value = members[payload[0]];
    return value instanceof Uint8Array ? value : toBytes(value === undefined ? '' : String(value));
  }
  if (output.isUnitSchema()) return new Uint8Array();
  const serializer = shapes.createSerializer();
  serializer.write(output, members);
  // `flush` returns the codec's own subclass of `Uint8Array`, so the bytes are copied into a plain one.
  return Uint8Array.from(serializer.flush());
};

/**
 * REST with XML bodies, for Route 53. Errors use the same format as the query services. `InvalidChangeBatch` has two
 * formats: an `ErrorResponse` whose message lists the reasons in brackets, and a document that contains only the
 * reasons, which neither botocore nor the SDK recognises. AWS does not document when it uses each format.
 */
export const restXmlCodec = (model: ServiceModel): Codec => {
  const routes = buildRoutes(model);
  const settings = {
    timestampFormat: timestamps.iso,
    httpBindings: true,
    xmlNamespace: model.xmlns,
    serviceNamespace: '',
  };
  const respond = (status: number, xml: string, headers: Record<string, string>) => ({
    status,
    headers: { 'content-type': 'text/xml', ...headers },
    body: toBytes(`<?xml version="1.0" encoding="UTF-8"?>\n${xml}`),
  });
  const readBody = async (body: Uint8Array, { input }: OperationModel): Promise<object> => {
    if (body.byteLength === 0) return {};
    const expectedRoot = input.getMergedTraits().xmlName ?? input.getName();
    if (getRootElementName(toText(body)) !== expectedRoot) throw new TypeError(`expected ${expectedRoot}`);
    const deserializer = new XmlShapeDeserializer(settings);
    // The type requires a full client configuration, but the codec only uses the members of `serde`.
    deserializer.setSerdeContext(serde as never);
    return Object(await deserializer.read(input, body));
  };
  return {
    operation: (request) => matchRoute(routes, request)?.route.operation.name,
    input: async (request, operation) => ({
      ...(await readBody(request.body, operation)),
      ...readBindings(routes, request),
    }),
    encodeResponse: (operation, output, requestId) => {
      const { status, headers, body } = splitOutput(operation.output, Object(output ?? {}));
      const serializer = new XmlShapeSerializer(settings);
      serializer.setSerdeContext(serde as never);
      serializer.write(operation.output, body);
      const xml = String(serializer.flush());
      return respond(status ?? operation.http?.[2] ?? 200, xml, { ...headers, 'x-amzn-requestid': requestId });
    },
    encodeError: (error, requestId) => {
      const errorModel = model.errors.get(error.code);
      const status = errorModel?.status ?? error.status;
      if (error.members.isBare) {
        const reasons = [error.members.messages]
          .flat()
          .map((reason) => `<Message>${escapeXml(String(reason))}</Message>`);
        const xml = `<?xml version="1.0"?><${error.code} xmlns="${model.xmlns}"><Messages>${reasons.join('')}</Messages></${error.code}>`;
        return { status, headers: { 'content-type': 'text/xml', 'x-amzn-requestid': requestId }, body: toBytes(xml) };
      }
      const members =
        errorModel && errorModel.name !== 'InvalidChangeBatch'
          ? serialiseErrorMembers(errorModel, getErrorMembers(errorModel, error))
          : '';
      const xml = buildErrorDocument(model.xmlns, {
        code: error.code,
        message: error.message,
        members,
        status,
        requestId,
      });
      return { status, headers: { 'content-type': 'text/xml', 'x-amzn-requestid': requestId }, body: toBytes(xml) };
    },
  };
};
