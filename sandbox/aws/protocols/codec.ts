import type { AwsError } from '../service.ts';
import { ec2Codec } from './ec2.ts';
import type { ProtocolName, ServiceModel } from './models.ts';
import { queryCodec } from './query.ts';
import { restJsonCodec, restXmlCodec } from './rest.ts';
import { cborCodec, jsonCodec } from './rpc.ts';
import { s3Codec } from './s3.ts';
import type { OperationModel } from './schema.ts';
import type { WireRequest, WireResponse } from './wire.ts';

/** Converts between bytes and the SDK's command inputs and outputs, for one service and protocol. */
export interface Codec {
  /** Returns the operation name from a request. The service does not necessarily have that operation. */
  readonly operation: (request: WireRequest) => string | undefined;
  /** Decodes the operation's input. Throws if the bytes violate the protocol. */
  readonly input: (request: WireRequest, operation: OperationModel) => Promise<unknown>;
  readonly encodeResponse: (operation: OperationModel, output: unknown, requestId: string) => WireResponse;
  readonly encodeError: (error: AwsError, requestId: string) => WireResponse;
}

const codecs: Readonly<Record<ProtocolName, (model: ServiceModel) => Codec>> = {
  query: queryCodec,
  ec2: ec2Codec,
  json: jsonCodec,
  cbor: cborCodec,
  'rest-xml': restXmlCodec,
  'rest-json': restJsonCodec,
  s3: s3Codec,
};

/** Detects the protocol of a request. CloudWatch clients can use any of three. */
export const detectProtocol = (model: ServiceModel, { headers }: WireRequest): ProtocolName => {
  const requestedProtocol: ProtocolName | undefined =
    headers['smithy-protocol'] === 'rpc-v2-cbor' ? 'cbor' : headers['x-amz-target'] ? 'json' : model.protocols[0];
  return model.protocols.find((name) => name === requestedProtocol) ?? model.protocols[0] ?? 'json';
};

export const createCodec = (model: ServiceModel, protocol: ProtocolName): Codec => codecs[protocol](model);
