import type { NormalizedSchema } from '@smithy/core/schema';
import { AwsError, type ServiceId } from '../service.ts';
import type { ProtocolName, ServiceModel } from './models.ts';

type ErrorCode = readonly [code: string, status: number];

/**
 * A service's codes for the errors that are common to all services. Source: the "Common Errors" page of each API
 * reference.
 */
interface CommonErrors {
  readonly denied: ErrorCode;
  readonly throttled: ErrorCode;
  readonly failed: ErrorCode;
  readonly malformed: ErrorCode;
  readonly incomplete: ErrorCode;
  readonly badToken: ErrorCode;
}

const JSON_ERRORS: CommonErrors = {
  denied: ['AccessDeniedException', 400],
  throttled: ['ThrottlingException', 400],
  failed: ['InternalFailure', 500],
  malformed: ['SerializationException', 400],
  incomplete: ['ValidationException', 400],
  badToken: ['UnrecognizedClientException', 400],
};

const XML_ERRORS: CommonErrors = {
  denied: ['AccessDenied', 403],
  throttled: ['Throttling', 400],
  failed: ['InternalFailure', 500],
  malformed: ['MalformedInput', 400],
  incomplete: ['ValidationError', 400],
  badToken: ['InvalidClientTokenId', 403],
};

const errorCodes: Readonly<Record<ServiceId, CommonErrors>> = {
  elasticache: { ...XML_ERRORS, malformed: ['InvalidParameterValue', 400], incomplete: ['MissingParameter', 400] },
  ec2: { ...XML_ERRORS, denied: ['UnauthorizedOperation', 403], throttled: ['RequestLimitExceeded', 503] },
  ecs: { ...JSON_ERRORS, failed: ['ServerException', 500], incomplete: ['InvalidParameterException', 400] },
  kms: JSON_ERRORS,
  sns: {
    ...XML_ERRORS,
    denied: ['AuthorizationError', 403],
    failed: ['InternalError', 500],
    incomplete: ['InvalidParameter', 400],
  },
  sts: XML_ERRORS,
  monitoring: { ...XML_ERRORS, failed: ['InternalServiceError', 500], incomplete: ['MissingParameter', 400] },
  route53: { ...XML_ERRORS, malformed: ['InvalidInput', 400], incomplete: ['InvalidInput', 400] },
  s3: {
    ...XML_ERRORS,
    throttled: ['SlowDown', 503],
    failed: ['InternalError', 500],
    malformed: ['InvalidRequest', 400],
    incomplete: ['InvalidRequest', 400],
    badToken: ['InvalidAccessKeyId', 403],
  },
  states: JSON_ERRORS,
  sqs: JSON_ERRORS,
  ssm: { ...JSON_ERRORS, failed: ['InternalServerError', 500] },
  events: { ...JSON_ERRORS, failed: ['InternalException', 500] },
  logs: {
    ...JSON_ERRORS,
    failed: ['ServiceUnavailableException', 500],
    incomplete: ['InvalidParameterException', 400],
  },
  dynamodb: { ...JSON_ERRORS, failed: ['InternalServerError', 500] },
  secretsmanager: { ...JSON_ERRORS, failed: ['InternalServiceError', 500] },
  lambda: {
    ...JSON_ERRORS,
    denied: ['AccessDeniedException', 403],
    throttled: ['TooManyRequestsException', 429],
    failed: ['ServiceException', 500],
    malformed: ['InvalidRequestContentException', 400],
    badToken: ['UnrecognizedClientException', 403],
  },
};

const toAwsError = ([code, status]: ErrorCode, message: string): AwsError => new AwsError(code, message, { status });

export const accessDeniedError = (id: ServiceId, message: string): AwsError =>
  toAwsError(errorCodes[id].denied, message);
export const throttlingError = (id: ServiceId): AwsError => toAwsError(errorCodes[id].throttled, 'Rate exceeded');
/** The error for bytes that violate the protocol, or for values whose type does not match the model. */
export const malformedInputError = ({ id }: ServiceModel, protocol: ProtocolName, message: string): AwsError =>
  toAwsError(protocol === 'json' || protocol === 'cbor' ? JSON_ERRORS.malformed : errorCodes[id].malformed, message);

export const invalidTokenError = (id: ServiceId, message: string): AwsError =>
  toAwsError(errorCodes[id].badToken, message);
export const internalFailureError = (id: ServiceId): AwsError =>
  toAwsError(
    errorCodes[id].failed,
    'The request processing has failed because of an unknown error, exception or failure.',
  );

/** The error for an input that lacks required members. */
export const missingMembersError = (id: ServiceId, paths: readonly string[]): AwsError => {
  const toParameterName = (path: string): string => {
    const name = path.split('.').at(-1) ?? path;
    return name.charAt(0).toUpperCase() + name.slice(1);
  };
  const first = toParameterName(paths[0] ?? '');
  if (id === 'elasticache')
    return toAwsError(errorCodes[id].incomplete, `The request must contain the parameter ${first}.`);
  if (id === 'monitoring') return toAwsError(errorCodes[id].incomplete, `The parameter ${first} is required.`);
  const formatConstraint = (path: string) =>
    `Value null at '${path}' failed to satisfy constraint: Member must not be null`;
  const count = `${paths.length} validation error${paths.length === 1 ? '' : 's'} detected: `;
  return toAwsError(errorCodes[id].incomplete, count + paths.map(formatConstraint).join('; '));
};

/** The error for an operation that the service does not have, or that the sandbox does not support. */
export const unknownOperationError = (
  model: ServiceModel,
  protocol: ProtocolName,
  name: string | undefined,
): AwsError => {
  const isXml = protocol === 'query' || protocol === 'ec2' || protocol === 'rest-xml';
  if (protocol === 's3')
    return toAwsError(['NotImplemented', 501], `The sandbox's S3 does not support ${name ?? 'this request'}.`);
  if (!isXml) {
    const message = name === undefined ? '' : `${name} is not supported by the sandbox's ${model.id}`;
    return toAwsError(['UnknownOperationException', protocol === 'rest-json' ? 404 : 400], message);
  }
  if (name === undefined && protocol === 'query')
    return toAwsError(['MissingAction', 400], 'The request is missing an action or a required parameter.');
  return toAwsError(['InvalidAction', 400], `Could not find operation ${name ?? ''} for version ${model.version}`);
};

/** The schema violations of an input. Paths use AWS notation: `changeBatch.changes.1.member.action`. */
interface SchemaViolations {
  readonly missing: readonly string[];
  readonly mistyped: readonly string[];
}

/** Checks a parsed input for required members and for types. Each service checks ranges and enums itself. */
export const findSchemaViolations = (schema: NormalizedSchema, value: unknown): SchemaViolations => {
  const problems = { missing: [], mistyped: [] };
  visit(schema, value, { path: '', problems });
  return problems;
};

interface VisitContext {
  readonly path: string;
  readonly problems: { missing: string[]; mistyped: string[] };
}

const visit = (schema: NormalizedSchema, value: unknown, context: VisitContext): void => {
  if (schema.isUnitSchema() || schema.isDocumentSchema()) return;
  if (!hasType(schema, value)) {
    context.problems.mistyped.push(context.path);
    return;
  }
  if (schema.isStructSchema()) visitStruct(schema, Object(value), context);
  else if (schema.isListSchema())
    for (const [index, item] of Object.entries(Object(value)))
      visitChild(schema.getValueSchema(), item, {
        ...context,
        path: joinPath(context.path, `${Number(index) + 1}.member`),
      });
  else if (schema.isMapSchema())
    for (const [key, item] of Object.entries(Object(value)))
      visitChild(schema.getValueSchema(), item, { ...context, path: joinPath(context.path, `${key}.member`) });
};

const visitStruct = (
  schema: NormalizedSchema,
  value: Readonly<Record<string, unknown>>,
  context: VisitContext,
): void => {
  const required = getRequiredCount(schema);
  let index = 0;
  for (const [name, member] of schema.structIterator()) {
    const path = joinPath(context.path, name.charAt(0).toLowerCase() + name.slice(1));
    const isPresent = Object.hasOwn(value, name) && value[name] !== undefined && value[name] !== null;
    if (isPresent) visit(member, value[name], { ...context, path });
    else if (index < required) context.problems.missing.push(path);
    index += 1;
  }
};

const visitChild = (schema: NormalizedSchema, value: unknown, context: VisitContext): void => {
  if (value !== null && value !== undefined) visit(schema, value, context);
};

const joinPath = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);

/** The tuple of a static structure lists its required members first and ends with their count. */
const getRequiredCount = (schema: NormalizedSchema): number => {
  const tuple: unknown = schema.getSchema();
  const count: unknown = Array.isArray(tuple) ? tuple[6] : undefined;
  return typeof count === 'number' ? count : 0;
};

const hasType = (schema: NormalizedSchema, value: unknown): boolean => {
  if (schema.isStructSchema() || schema.isMapSchema())
    return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
  if (schema.isListSchema()) return Array.isArray(value);
  if (schema.isBooleanSchema()) return typeof value === 'boolean';
  if (schema.isTimestampSchema()) return value instanceof Date && !Number.isNaN(value.getTime());
  if (schema.isBlobSchema()) return value instanceof Uint8Array;
  if (schema.isBigIntegerSchema() || schema.isBigDecimalSchema()) return true;
  if (schema.isNumericSchema()) return typeof value === 'number' || typeof value === 'bigint';
  if (schema.isStringSchema()) return typeof value === 'string' || value instanceof String;
  return true;
};
