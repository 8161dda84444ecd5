import { AwsError } from '../aws/service.ts';
import { type Json, parseJson } from './dataflow.ts';
import type { TaskInvocationResult } from './definition.ts';
import { StateFailure } from './failure.ts';

/** A Task's request to Lambda or SNS. */
export interface TaskCall {
  readonly service: 'lambda' | 'sns';
  readonly resource: string;
  readonly functionName: string;
  readonly payload: string;
  /** `arn:aws:states:::lambda:invoke…`: the result is wrapped. */
  readonly optimized: boolean;
  /** `.waitForTaskToken` */
  readonly waits: boolean;
  /** The complete `Parameters`, as shown in TaskScheduled. */
  readonly parameters: string;
}

const snsPublishPattern = /^arn:aws[\w-]*:states:::sns:publish$/;
const lambdaInvokePattern = /^arn:aws[\w-]*:states:::lambda:invoke(?<waits>\.waitForTaskToken)?$/;

/** Reads `Resource` and the effective `Parameters` of a Task. */
export const readCall = (resource: string, task: Json): TaskCall => {
  const parameters = JSON.stringify(task);
  if (snsPublishPattern.test(resource)) {
    const call = { resource, functionName: '', payload: parameters, optimized: true, waits: false, parameters };
    return { service: 'sns', ...call };
  }
  const invokeMatch = lambdaInvokePattern.exec(resource);
  const waitsForToken = invokeMatch?.groups?.waits !== undefined;
  if (!invokeMatch) {
    if (!/^arn:aws[\w-]*:lambda:/.test(resource))
      throw new StateFailure(
        'States.Runtime',
        `The sandbox does not support the resource '${resource}': it only invokes Lambda functions and publishes to SNS.`,
      );
    return {
      service: 'lambda',
      resource,
      functionName: resource,
      payload: parameters,
      optimized: false,
      waits: waitsForToken,
      parameters,
    };
  }

  const { FunctionName, Payload = {}, ...otherFields } = Object.fromEntries(Object.entries(task ?? {}));
  const unsupportedFields = Object.keys(otherFields);
  if (unsupportedFields.length > 0)
    throw new StateFailure(
      'States.Runtime',
      `The sandbox's lambda:invoke does not support '${unsupportedFields.join("', '")}'.`,
    );
  if (typeof FunctionName !== 'string')
    throw new StateFailure('States.Runtime', `The field 'FunctionName' is required but was missing`);
  const payload = JSON.stringify(Payload);
  return {
    service: 'lambda',
    resource,
    functionName: FunctionName,
    payload,
    optimized: true,
    waits: waitsForToken,
    parameters,
  };
};

export const readResult = ({ payload }: TaskInvocationResult): Json => (payload === '' ? null : parseJson(payload));

/** The result of `lambda:invoke` ("Invoke an AWS Lambda function with Step Functions"), without its HTTP metadata. */
export const wrapResult = (result: TaskInvocationResult): Json => ({
  ExecutedVersion: result.executedVersion,
  Payload: readResult(result),
  StatusCode: 200,
});

/** DescribeExecution's `cause` is limited to 32,768 characters. */
const truncateCause = (text: string): string => text.slice(0, 32_768);

/**
 * Converts a function error to a state failure, with its `errorType` and the full error text. Without an `errorType`,
 * the error is `Lambda.Unknown`.
 */
export const toFunctionFailure = (payload: string): StateFailure => {
  const error = new Map(Object.entries(readError(payload) ?? {})).get('errorType');
  return new StateFailure(typeof error === 'string' && error !== '' ? error : 'Lambda.Unknown', truncateCause(payload));
};

const readError = (payload: string): Json => {
  try {
    return parseJson(payload);
  } catch {
    return null;
  }
};

/**
 * Converts a Lambda or IAM error to the exception name from the AWS SDK for Java, which Step Functions uses. A code
 * that is not a modelled Lambda exception, such as AccessDeniedException, becomes `Lambda.AWSLambdaException`.
 */
export const toInvokeFailure = (reason: unknown): unknown => {
  if (!(reason instanceof AwsError)) return reason;
  const { code, message, status } = reason;
  const error = modelledExceptions.has(code) ? `Lambda.${code}` : 'Lambda.AWSLambdaException';
  return new StateFailure(
    error,
    truncateCause(
      `${message} (Service: AWSLambda; Status Code: ${status}; Error Code: ${code}; Request ID: sandbox; Proxy: null)`,
    ),
  );
};

const modelledExceptions = new Set([
  'TooManyRequestsException',
  'ServiceException',
  'ResourceNotFoundException',
  'ResourceNotReadyException',
  'CodeArtifactUserPendingException',
  'ResourceConflictException',
  'InvalidParameterValueException',
  'InvalidRequestContentException',
  'RequestTooLargeException',
  'UnsupportedMediaTypeException',
  'EC2ThrottledException',
  'EC2UnexpectedException',
  'ENILimitReachedException',
  'SubnetIPAddressLimitReachedException',
  'KMSAccessDeniedException',
]);
