import { JsonCodec2 } from '@aws-sdk/core/protocols';
import { CborCodec } from '@smithy/core/cbor';
import type { AwsError } from '../service.ts';
import type { Codec } from './codec.ts';
import type { ServiceModel } from './models.ts';
import { getErrorMembers, type OperationModel, serde, timestamps } from './schema.ts';
import { toBytes, toText, type WireResponse } from './wire.ts';

const jsonShapes = new JsonCodec2({ timestampFormat: timestamps.epoch, jsonName: false });
// The type requires a full client configuration, but the codec only uses the members of `serde`.
jsonShapes.setSerdeContext(serde as never);

/** AWS JSON 1.0 and 1.1: the operation is in `x-amz-target`, and everything else is in the body. */
export const jsonCodec = (model: ServiceModel): Codec => {
  const respond = (status: number, body: Uint8Array, headers: Record<string, string>): WireResponse => ({
    status,
    headers: { 'content-type': `application/x-amz-json-${model.jsonVersion}`, ...headers },
    body,
  });
  return {
    operation: ({ headers }) => {
      const [target, name] = headers['x-amz-target']?.split('.') ?? [];
      return target === model.target ? name : undefined;
    },
    input: async ({ body }, operation) => {
      const json = toText(body) || '{}';
      if (!/^\s*\{/.test(json)) throw new TypeError('expected a JSON object');
      return model.raw ? JSON.parse(json) : await jsonShapes.createDeserializer().read(operation.input, json);
    },
    encodeResponse: (operation, output, requestId) =>
      respond(200, model.raw ? toBytes(JSON.stringify(output ?? {})) : serialiseOnce(operation, output ?? {}), {
        'x-amzn-requestid': requestId,
      }),
    encodeError: (error, requestId) =>
      respond(
        model.errors.get(error.code)?.status ?? error.status,
        toBytes(JSON.stringify(buildErrorBody(model, error))),
        {
          'x-amzn-requestid': requestId,
          ...buildQueryErrorHeader(model, error),
        },
      ),
  };
};

const frozenOutputs = new WeakMap<object, Uint8Array>();

/** A service freezes an output to promise that nothing in it will change. */
const serialiseOnce = (operation: OperationModel, output: object): Uint8Array => {
  const body = frozenOutputs.get(output) ?? serialiseOutput(operation, output);
  if (Object.isFrozen(output)) frozenOutputs.set(output, body);
  return body;
};

const serialiseOutput = (operation: OperationModel, output: unknown): Uint8Array => {
  if (operation.output.isUnitSchema()) return toBytes('{}');
  const serializer = jsonShapes.createSerializer();
  serializer.write(operation.output, output);
  // `flush` returns the codec's own subclass of `Uint8Array`, so the bytes are copied into a plain one.
  return new Uint8Array(serializer.flush());
};

/**
 * JSON 1.0 identifies an error by its absolute shape id, and JSON 1.1 by its bare name.
 * https://smithy.io/2.0/aws/protocols/aws-json-1_0-protocol.html#operation-error-serialization
 */
const buildErrorBody = (model: ServiceModel, error: AwsError): object => {
  const errorModel = model.errors.get(error.code);
  const shapeId = errorModel?.shapeId ?? `com.amazon.coral.service#${error.code}`;
  const shapeName = errorModel?.name ?? error.code;
  return {
    __type: model.raw
      ? getDynamoErrorType(errorModel?.name, error.code)
      : model.jsonVersion === '1.0'
        ? shapeId
        : shapeName,
    ...getErrorMembers(errorModel, error),
  };
};

/** DynamoDB responses use an older namespace than its model does. */
const getDynamoErrorType = (shapeName: string | undefined, code: string): string =>
  shapeName === undefined ? `com.amazon.coral.service#${code}` : `com.amazonaws.dynamodb.v20120810#${shapeName}`;

/** https://smithy.io/2.0/aws/protocols/aws-query-protocol.html#aws-protocols-awsquerycompatible-trait */
const buildQueryErrorHeader = (model: ServiceModel, error: AwsError): Record<string, string> => {
  if (!model.queryCompatible) return {};
  const errorModel = model.errors.get(error.code);
  const status = errorModel?.status ?? error.status;
  return { 'x-amzn-query-error': `${errorModel?.queryCode ?? error.code};${status < 500 ? 'Sender' : 'Receiver'}` };
};

const cborShapes = new CborCodec();
// The type requires a full client configuration, but the codec only uses the members of `serde`.
cborShapes.setSerdeContext(serde as never);

/** The schema of a document, which can hold any value. */
const DOCUMENT = 15;

/**
 * Smithy RPC v2 CBOR: service and operation are in the path.
 * https://smithy.io/2.0/additional-specs/protocols/smithy-rpc-v2.html
 */
export const cborCodec = (model: ServiceModel): Codec => {
  const respond = (status: number, body: Uint8Array, headers: Record<string, string>): WireResponse => ({
    status,
    headers: { 'content-type': 'application/cbor', 'smithy-protocol': 'rpc-v2-cbor', ...headers },
    body,
  });
  return {
    operation: ({ path }) => {
      const [, target, name] = /\/service\/([^/]+)\/operation\/([^/?]+)$/.exec(path) ?? [];
      return target === model.target ? name : undefined;
    },
    input: async ({ body }, operation) => {
      if (operation.input.isUnitSchema() || body.byteLength === 0) return {};
      // The decoder returns views of its input, so it gets its own copy of the bytes.
      return cborShapes.createDeserializer().read(operation.input, Uint8Array.from(body));
    },
    encodeResponse: (operation, output, requestId) => {
      const serializer = cborShapes.createSerializer();
      serializer.write(operation.output.isUnitSchema() ? DOCUMENT : operation.output, output ?? {});
      return respond(200, serializer.flush(), { 'x-amzn-requestid': requestId });
    },
    encodeError: (error, requestId) => {
      const errorModel = model.errors.get(error.code);
      const serializer = cborShapes.createSerializer();
      const type = errorModel?.shapeId ?? `com.amazon.coral.service#${error.code}`;
      serializer.write(DOCUMENT, { __type: type, ...getErrorMembers(errorModel, error) });
      return respond(errorModel?.status ?? error.status, serializer.flush(), {
        'x-amzn-requestid': requestId,
        ...buildQueryErrorHeader(model, error),
      });
    },
  };
};
