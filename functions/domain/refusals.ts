import type { CaughtError } from '../contract/run-state.ts';

/**
 * Errors with which ElastiCache refuses a promotion or a separation, by the SDK's names.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_FailoverGlobalReplicationGroup.html
 */
const refusals: readonly string[] = [
  'GlobalReplicationGroupNotFoundFault',
  'InvalidGlobalReplicationGroupStateFault',
  'InvalidParameterValueException',
  'InvalidParameterCombinationException',
  'AccessDenied',
  'AccessDeniedException',
  'Throttling',
  'ThrottlingException',
  'RequestLimitExceeded',
  'PromotionThrottled',
];

/** Throttling errors. The call had no effect, and the same call may be accepted some seconds later. */
const throttlings: readonly string[] = ['Throttling', 'ThrottlingException', 'RequestLimitExceeded'];

/** Whether IAM denied the call. It says nothing about ElastiCache: the same call of a person may work. */
export const isDenial = (error: CaughtError | undefined): boolean => error?.Error.startsWith('AccessDenied') === true;

export const isThrottling = (name: string): boolean => throttlings.includes(name);

/**
 * Whether ElastiCache refused the call, so that it had no effect. After a timeout, a connection reset or a 5xx, the
 * effect is unknown.
 */
export const isRefusal = ({ Error: name }: CaughtError): boolean => refusals.includes(name);
