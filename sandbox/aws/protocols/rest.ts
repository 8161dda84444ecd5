import { JsonCodec2, XmlShapeDeserializer, XmlShapeSerializer } from '@aws-sdk/core/protocols';
import type { Codec } from './codec.ts';
import type { ServiceModel } from './models.ts';
import { errorDocument, errorXml, rootName } from './query.ts';
import { errorMembers, type OperationModel, serde, timestamps } from './schema.ts';
import {
  buildRoutes,
  bytes,
  findPayloadMember,
  matchRoute,
  readBindings,
  readPayload,
  splitOutput,
  text,
  xmlText,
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
    answer: (operation, output, requestId) => {
      const parts = splitOutput(operation.output, Object(output ?? {}));
      return {
        status: parts.status ?? operation.http?.[2] ?? 200,
        headers: { 'content-type': 'application/json', ...parts.headers, 'x-amzn-requestid': requestId },
        body: writeBody(operation, parts.body),
      };
    },
    refuse: (error, requestId) => {
      const errorModel = model.errors.get(error.code);
      const members = errorMembers(errorModel, error);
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
        body: bytes(JSON.stringify({ Type: status < 500 ? 'User' : 'Service', ...parts.body })),
      };
    },
  };
};

const readBody = async (body: Uint8Array, { input }: OperationModel): Promise<object> => {
  const payload = findPayloadMember(input);
  if (body.byteLength === 0) return {};
  if (payload) return { [payload[0]]: readPayload(payload[1], body) };
  const parsed: unknown = JSON.parse(text(body));
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
    throw new TypeError('expected a JSON object');
  return Object(await shapes.createDeserializer().read(input, text(body)));
};

const writeBody = ({ output }: OperationModel, members: Readonly<Record<string, unknown>>): Uint8Array => {
  const payload = findPayloadMember(output);
  if (payload) {
    const value = members[payload[0]];
    return value instanceof Uint8Array ? value : bytes(value === undefined ? '' : String(value));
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
    body: bytes(`<?xml version="1.0" encoding="UTF-8"?>\n${xml}`),
  });
  const readBody = async (body: Uint8Array, { input }: OperationModel): Promise<object> => {
    if (body.byteLength === 0) return {};
    const expected = input.getMergedTraits().xmlName ?? input.getName();
    if (rootName(text(body)) !== expected) throw new TypeError(`expected ${expected}`);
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
    answer: (operation, output, requestId) => {
      const { status, headers, body } = splitOutput(operation.output, Object(output ?? {}));
      const serializer = new XmlShapeSerializer(settings);
      serializer.setSerdeContext(serde as never);
      serializer.write(operation.output, body);
      const xml = String(serializer.flush());
      return respond(status ?? operation.http?.[2] ?? 200, xml, { ...headers, 'x-amzn-requestid': requestId });
    },
    refuse: (error, requestId) => {
      const errorModel = model.errors.get(error.code);
      const status = errorModel?.status ?? error.status;
      if (error.members.isBare) {
        const reasons = [error.members.messages]
          .flat()
          .map((reason) => `<Message>${xmlText(String(reason))}</Message>`);
        const xml = `<?xml version="1.0"?><${error.code} xmlns="${model.xmlns}"><Messages>${reasons.join('')}</Messages></${error.code}>`;
        return { status, headers: { 'content-type': 'text/xml', 'x-amzn-requestid': requestId }, body: bytes(xml) };
      }
      const members =
        errorModel && errorModel.name !== 'InvalidChangeBatch'
          ? errorXml(errorModel, errorMembers(errorModel, error))
          : '';
      const xml = errorDocument(model.xmlns, { code: error.code, message: error.message, members, status, requestId });
      return { status, headers: { 'content-type': 'text/xml', 'x-amzn-requestid': requestId }, body: bytes(xml) };
    },
  };
};
