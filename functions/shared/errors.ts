import type { Advice } from '../contract/advice.ts';
import { parseCause } from '../contract/error-code.ts';
import * as catalogue from '../contract/errors.ts';
import type { CaughtError } from '../contract/run-state.ts';

/** Returns the human-readable message of an error that Step Functions caught. */
export const getCaughtErrorMessage = (error: CaughtError): string => parseCause(error).message;

/** Returns the remedy for one of this project's errors. Undefined for any other error. */
export const getRemedy = (name: string): Advice | undefined =>
  Object.values(catalogue)
    .map((Failure) => new Failure(''))
    .find((failure) => failure.name === name)?.remedy;

/** Node's network error codes for a failed DNS lookup, a failed connection or a broken connection. */
const networkErrorCodes: ReadonlySet<string> = new Set([
  'EAI_AGAIN',
  'EAI_FAIL',
  'EAI_NODATA',
  'EAI_NONAME',
  'ECONNABORTED',
  'ECONNREFUSED',
  'ECONNRESET',
  'EHOSTDOWN',
  'EHOSTUNREACH',
  'ENETDOWN',
  'ENETUNREACH',
  'ENODATA',
  'ENOTFOUND',
  'EPIPE',
  'EPROTO',
  'ETIMEDOUT',
]);
const networkErrorPattern = /^(ERR_TLS_|ERR_SSL_|UND_ERR_|CERT_|UNABLE_TO_|SELF_SIGNED_|DEPTH_ZERO_)/;

/** Whether an error code means that the remote side was unreachable, as opposed to responding with an error. */
export const isNetworkFailure = (code: string): boolean =>
  networkErrorCodes.has(code) || networkErrorPattern.test(code);

const sdkTimeoutPattern = /(socket did not establish a connection|request has exceeded the configured)/;

/**
 * If a request times out, the SDK's message describes the SDK's own settings. This replaces it with something more
 * useful.
 */
export const simplifyErrorMessage = (message: string): string =>
  sdkTimeoutPattern.test(message) ? timeoutText : message;

const timeoutText = 'request timed out';

const networkTexts: Readonly<Record<string, string>> = {
  EAI_AGAIN: 'DNS is not responding',
  ECONNREFUSED: 'the connection was refused',
  ECONNRESET: 'the connection was reset',
  EHOSTUNREACH: 'the host cannot be reached',
  ENETUNREACH: 'the network cannot be reached',
  ENOTFOUND: 'the name does not resolve',
  EPIPE: 'the connection was broken',
  ETIMEDOUT: timeoutText,
};

/** The format of Node's network errors: the system call, the code and optionally the address. */
const systemErrorPattern = /^[a-z]+ (E[A-Z_]+)(?: (\S+))?$/;

/**
 * Describes an error for operators. Timeouts and network failures are reworded. A service's response is kept verbatim
 * with its name, because operators search for it.
 */
export const describeFailure = ({ name, message }: { readonly name: string; readonly message: string }): string => {
  const [, code = '', address] = systemErrorPattern.exec(message) ?? [];
  const text = networkTexts[code];
  if (text !== undefined) return address === undefined ? text : `${text} (${address})`;
  const simplifiedMessage = simplifyErrorMessage(message);
  return name === 'TimeoutError' || name === 'Error' ? simplifiedMessage : `${name}: ${simplifiedMessage}`;
};

/** Describes an error that Step Functions caught. */
export const describeCaughtError = (error: CaughtError): string =>
  error.Error === 'States.Timeout'
    ? `${timeoutText} (States.Timeout)`
    : describeFailure({ name: error.Error, message: getCaughtErrorMessage(error) });

/**
 * The SDK names of the errors with which ElastiCache rejects a promotion or separation.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_FailoverGlobalReplicationGroup.html
 */
const rejectionErrors: readonly string[] = [
  'GlobalReplicationGroupNotFoundFault',
  'InvalidGlobalReplicationGroupStateFault',
  'InvalidParameterValueException',
  'InvalidParameterCombinationException',
  'AccessDenied',
  'AccessDeniedException',
];

/** Whether an error name means that the cluster does not exist, for any kind of cluster. */
export const isNoSuchCluster = (name: string | undefined): boolean =>
  /^(ReplicationGroup|CacheCluster|ServerlessCache)NotFoundFault$/.test(String(name));

/**
 * Whether an error proves that a promotion or separation had no effect and may succeed a few seconds later. The list is
 * narrower than the SDK's, because the call will be sent again.
 */
export const isSafeToRetry = (name: string | undefined): boolean =>
  ['Throttling', 'ThrottlingException', 'RequestLimitExceeded', 'PromotionThrottled'].includes(name ?? '');

/**
 * Whether ElastiCache rejected the call, so that it had no effect. After a timeout, a connection reset or a 5xx, the
 * effect is unknown.
 */
export const isRejectedCall = ({ Error: name }: CaughtError): boolean =>
  rejectionErrors.includes(name) || isSafeToRetry(name);

/** Whether the call that threw was rejected or never sent. */
export const callHadNoEffect = (error: unknown): boolean =>
  error instanceof catalogue.PlanChanged ||
  error instanceof catalogue.ClaimLost ||
  (error instanceof Error && isRejectedCall({ Error: error.name }));

/** Returns the message of any thrown value. */
export const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Describes any thrown value for operators. */
export const describeError = (error: unknown): string =>
  error instanceof Error ? describeFailure(error) : String(error);
