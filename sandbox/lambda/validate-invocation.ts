import { AwsError } from '../aws/service.ts';
import { MAX_PAYLOAD_BYTES } from './outcome.ts';
import { type FunctionSpec, type Invocation, parseFunctionName, parseFunctionRegion } from './ports.ts';

/** Asynchronous events: 1 MB; https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html */
const MAX_EVENT_BYTES = 1_048_576;

/**
 * Returns the JSON payload for an invocation. Throws if Lambda would reject the request before starting the function.
 */
export const validateInvokePayload = ({
  payload,
  invocationType,
}: Pick<Invocation, 'payload' | 'invocationType'>): string => {
  const limit = invocationType === 'Event' ? MAX_EVENT_BYTES : MAX_PAYLOAD_BYTES;
  const size = Buffer.byteLength(payload);
  if (size > limit)
    throw new AwsError(
      'RequestTooLargeException',
      `${size} byte payload is too large for the ${invocationType} invocation type (limit ${limit} bytes)`,
      { status: 413, members: { Type: 'User' } },
    );
  if (payload === '') return '{}';
  try {
    JSON.parse(payload);
    return payload;
  } catch (error) {
    throw new AwsError('InvalidRequestContentException', `Could not parse request body into json: ${error}`, {
      members: { Type: 'User' },
    });
  }
};

/** Returns the function name. Throws if the ARN specifies a Region other than the one that received the request. */
export const resolveFunctionName = (nameOrArn: string, region: string): string => {
  const arnRegion = parseFunctionRegion(nameOrArn);
  if (arnRegion === undefined || arnRegion === region) return parseFunctionName(nameOrArn);
  throw new AwsError(
    'ResourceNotFoundException',
    `Functions from '${arnRegion}' are not reachable in this region ('${region}')`,
    { status: 404, members: { Type: 'User' } },
  );
};

export const functionNotFoundError = ({ region, account, name }: { region: string; account: string; name: string }) =>
  new AwsError(
    'ResourceNotFoundException',
    `Function not found: arn:aws:lambda:${region}:${account}:function:${name}`,
    {
      status: 404,
      members: { Type: 'User' },
    },
  );

/** The deployed functions, by Region and name. */
export const createRegistry = () => {
  const functions = new Map<string, FunctionSpec>();
  const toKey = (region: string, name: string): string => `${region} ${name}`;
  return {
    put: (spec: FunctionSpec): FunctionSpec | undefined => {
      const key = toKey(spec.region, spec.name);
      const previousSpec = functions.get(key);
      functions.set(key, spec);
      return previousSpec;
    },
    remove: (region: string, name: string): FunctionSpec | undefined => {
      const previousSpec = functions.get(toKey(region, name));
      functions.delete(toKey(region, name));
      return previousSpec;
    },
    get: (region: string, name: string) => functions.get(toKey(region, name)),
    isCurrent: (spec: FunctionSpec) => functions.get(toKey(spec.region, spec.name)) === spec,
    inRegion: (region: string) =>
      [...functions.values()].filter((spec) => spec.region === region).sort((a, b) => (a.name < b.name ? -1 : 1)),
    hasRole: (roleArn: string) => [...functions.values()].some((spec) => spec.roleArn === roleArn),
  };
};
