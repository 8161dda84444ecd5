import { XmlShapeSerializer } from '@aws-sdk/core/protocols';
import type { Codec } from './codec.ts';
import type { ServiceModel } from './models.ts';
import { type OperationModel, serde, timestamps } from './schema.ts';
import {
  buildRoutes,
  escapeXml,
  findPayloadMember,
  matchRoute,
  readBindings,
  splitOutput,
  toBytes,
  type WireRequest,
} from './wire.ts';

/** Matches a virtual-hosted bucket: `<bucket>.s3.<region>.amazonaws.com` or `<bucket>.localhost`. */
const virtualHostPattern = /^(.+)\.(?:s3[.-].*|localhost)(?::\d+)?$/;

/** Converts a virtual-hosted request, which some clients send, to path style. */
const withBucketInPath = (request: WireRequest): WireRequest => {
  const [, bucket] = virtualHostPattern.exec(request.headers.host ?? '') ?? [];
  return bucket === undefined ? request : { ...request, path: `/${bucket}${request.path}` };
};

/**
 * The SDK's schemas omit the bucket from the path and add the operation name (`x-id`), which other clients do not send.
 * Multipart operations are recognised by the `uploadId` parameter.
 */
const toPathStyleOperation = ({ http, ...operation }: OperationModel): OperationModel => {
  const [method = 'GET', uri = '/', status = 200] = http ?? [];
  const members = new Set([...operation.input.structIterator()].map(([name]) => name));
  const path = uri.replace(/([?&])x-id=\w+/, members.has('UploadId') ? '$1uploadId' : '');
  return { ...operation, http: [method, members.has('Bucket') ? `/{Bucket}${path}` : path, status] };
};

/** Whether any output member is sent in the response body. */
const hasBody = ({ output }: OperationModel): boolean =>
  output.isStructSchema() &&
  [...output.structIterator()].some(([, member]) => {
    const { httpHeader, httpPrefixHeaders } = member.getMergedTraits();
    return httpHeader === undefined && httpPrefixHeaders === undefined;
  });

/** GetBucketLocation is the only response whose root element is also its only member. */
const unwrapLocation = (xml: string): string => xml.replace(/<LocationConstraint>([^<]*)<\/LocationConstraint>/, '$1');

/** CopyObject has the same method and path as PutObject. The `x-amz-copy-source` header distinguishes them. */
const copyOperation = 'CopyObject';

/** The S3 variant of REST with XML bodies. Object data is sent as the raw body. */
export const s3Codec = (model: ServiceModel): Codec => {
  const operations = [...model.operations].filter(([name]) => name !== copyOperation);
  const routes = buildRoutes({
    ...model,
    operations: new Map(operations.map(([name, operation]) => [name, toPathStyleOperation(operation)])),
  });
  const settings = {
    timestampFormat: timestamps.iso,
    httpBindings: true,
    xmlNamespace: model.xmlns,
    serviceNamespace: '',
  };
  const serialiseXml = (operation: OperationModel, members: object): Uint8Array => {
    const serializer = new XmlShapeSerializer(settings);
    // The type requires a full client configuration, but the codec only uses the members of `serde`.
    serializer.setSerdeContext(serde as never);
    serializer.write(operation.output, members);
    const xml = String(serializer.flush());
    return toBytes(
      `<?xml version="1.0" encoding="UTF-8"?>\n${operation.name === 'GetBucketLocation' ? unwrapLocation(xml) : xml}`,
    );
  };
  return {
    operation: (request) =>
      request.headers['x-amz-copy-source']
        ? copyOperation
        : matchRoute(routes, withBucketInPath(request))?.route.operation.name,
    input: async (request, operation) => {
      if (request.headers['content-encoding']?.includes('aws-chunked'))
        throw new TypeError('the sandbox does not support aws-chunked uploads');
      const payload = findPayloadMember(operation.input);
      return { ...(payload && { [payload[0]]: request.body }), ...readBindings(routes, withBucketInPath(request)) };
    },
    encodeResponse: (operation, output, requestId) => {
      const { headers, body } = splitOutput(operation.output, Object(output ?? {}));
      const payload = findPayloadMember(operation.output);
      const content = payload ? body[payload[0]] : undefined;
      const hasXml = !payload && hasBody(operation);
      return {
        status: headers['content-range'] ? 206 : (operation.http?.[2] ?? 200),
        headers: { ...(hasXml && { 'content-type': 'application/xml' }), ...headers, 'x-amz-request-id': requestId },
        body: content instanceof Uint8Array ? content : hasXml ? serialiseXml(operation, body) : new Uint8Array(),
      };
    },
    encodeError: ({ code, message, status, members }, requestId) => {
      const fields = { Code: code, Message: message, Endpoint: members.Endpoint, RequestId: requestId };
      const elements = Object.entries(fields).flatMap(([name, value]) =>
        value === undefined ? [] : [`<${name}>${escapeXml(String(value))}</${name}>`],
      );
      const region: Record<string, string> =
        members.region === undefined ? {} : { 'x-amz-bucket-region': String(members.region) };
      return {
        status,
        headers: { 'content-type': 'application/xml', ...region, 'x-amz-request-id': requestId },
        body: toBytes(`<?xml version="1.0" encoding="UTF-8"?>\n<Error>${elements.join('')}</Error>`),
      };
    },
  };
};
