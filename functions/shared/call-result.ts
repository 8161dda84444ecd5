import { isThrottlingError } from '@smithy/core/retry';
import { sanitiseLine } from '../contract/sanitise-line.ts';
import type { CallResult } from '../views.ts';
import { describeFailure, getErrorMessage, isNetworkFailure, simplifyErrorMessage } from './errors.ts';

/**
 * What a failed call shows about the remote service: `dark` means unreachable, `refused` means that it rejected the
 * call, and `unknown` is inconclusive.
 */
export type FailureKind = 'dark' | 'refused' | 'unknown';

/** Whether an error code means that a policy denied the call. The same call may succeed for another principal. */
export const isDenial = (code: string | undefined): boolean =>
  /^(AccessDenied|AuthorizationError|UnauthorizedOperation)/.test(code ?? '');

/**
 * Whether AWS throttled a call. Most services report this with a 4xx, and some with a 503. Both prove that the service
 * is alive.
 */
export const isThrottled = (error: unknown): boolean => isThrottlingError(Object(error));

/**
 * Classifies what a failed AWS call proves about the Region. `dark` requires an observation: a DNS, connection or TLS
 * failure, a timeout or a 5xx. A 4xx counts as a response, even if the call was denied or throttled. Anything else,
 * such as a fault on our side, is `unknown`.
 */
export const classifyCallFailure = (error: unknown): FailureKind => {
  if (typeof error !== 'object' || error === null) return 'unknown';

  const { name, code, status, parts: innerErrors } = getErrorFields(error);
  if (isThrottled(error)) return 'refused';
  if (status !== undefined) return classifyStatus(status);
  if (innerErrors.length > 0)
    return innerErrors.every((part) => classifyCallFailure(part) === 'dark') ? 'dark' : 'unknown';
  if (name === 'TimeoutError' || (code !== undefined && isNetworkFailure(code))) return 'dark';
  return 'cause' in error ? classifyCallFailure(error.cause) : 'unknown';
};

/** Runs one call and returns its value or a classified failure. Never rejects. */
export const attempt = async <T>(call: () => Promise<T>): Promise<CallResult<T>> => {
  try {
    return { outcome: 'answered', value: await call() };
  } catch (error) {
    return { outcome: classifyCallFailure(error), detail: summariseError(error), ...getErrorCodeField(error) };
  }
};

/** A response that the SDK could not parse also has a status. A 200 with unreadable content proves nothing. */
const classifyStatus = (status: number): FailureKind => {
  if (status >= 500 && status <= 599) return 'dark';
  return status >= 400 && status <= 499 ? 'refused' : 'unknown';
};

/** Extracts the relevant fields of an SDK or Node error, if they have the expected type. */
const getErrorFields = (error: object) => ({
  name: 'name' in error && typeof error.name === 'string' ? error.name : undefined,
  code: 'code' in error && typeof error.code === 'string' ? error.code : undefined,
  status: '$metadata' in error ? Number(Object(error.$metadata).httpStatusCode) || undefined : undefined,
  // If several addresses were tried, each has its own error.
  parts: 'errors' in error && Array.isArray(error.errors) ? error.errors : [],
});

/** The generic name `Error` is not used as a code. */
const getErrorCodeField = (error: unknown): { readonly code?: string } => {
  const { name, code = name } = getErrorFields(Object(error));
  return code === undefined || code === 'Error' ? {} : { code };
};

const summariseError = (error: unknown): string => {
  if (typeof error !== 'object' || error === null || !('message' in error))
    return sanitiseLine(String(error).slice(0, 300));
  const firstLine = String(error.message).split('\n', 1).join();
  const { name = 'Error' } = getErrorFields(error);
  // A denial contains up to three ARNs, and only identifies the denying policy at the very end.
  return sanitiseLine(
    describeFailure({ name, message: firstLine || 'no message' }).slice(0, isDenial(name) ? 1000 : 300),
  );
};

/**
 * Calls another function. If that function fails, the result is `unknown`, never "down", because a failed observer is
 * not evidence of an outage.
 */
export const attemptOrUnknown = async <T>(call: () => Promise<T>): Promise<CallResult<T>> => {
  try {
    return { outcome: 'answered', value: await call() };
  } catch (error) {
    return { outcome: 'unknown', detail: simplifyErrorMessage(getErrorMessage(error)), ...getErrorCodeField(error) };
  }
};

/** Returns the value of a successful call. Undefined if the call failed or was not sent. */
export const valueOrUndefined = <T>(result: CallResult<T> | undefined): T | undefined =>
  result?.outcome === 'answered' ? result.value : undefined;
