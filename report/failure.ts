import type { CaughtError } from '../functions/contract/run-state.ts';
import { classifyCallFailure, isDenial, isThrottled } from '../functions/shared/call-result.ts';
import { parseDeniedAction } from '../functions/shared/denial.ts';
import {
  getCaughtErrorMessage,
  getErrorMessage,
  getRemedy,
  isRejectedCall,
  simplifyErrorMessage,
} from '../functions/shared/errors.ts';

/**
 * Explains why a step or run failed. This project's own errors have a readable message, but errors from AWS and the SDK
 * do not.
 */
export const describeRunError = (error: CaughtError): string => {
  const message = getCaughtErrorMessage(error);
  const isOwnError = getRemedy(error.Error) !== undefined && Boolean(error.Cause);
  return describeDenial(message) ?? (isOwnError ? simplifyErrorMessage(message) : describeErrorName(error.Error));
};

/** Explains why one of the report's own reads failed. */
export const describeReadError = (error: unknown): string => {
  if (classifyCallFailure(error) === 'dark') return 'no response';
  const { name = 'Error' } = Object(error);
  return (
    describeDenial(getErrorMessage(error)) ?? (name === 'Error' ? getErrorMessage(error) : describeErrorName(name))
  );
};

const describeDenial = (message: string): string | undefined => {
  const denial = parseDeniedAction(message);
  return denial && `AWS denied the permission ${denial.action}`;
};

const describeErrorName = (name: string): string => {
  if (/timed?out/i.test(name)) return 'the request timed out';
  if (isThrottled({ name })) return 'AWS throttled the call';
  if (isDenial(name)) return 'AWS denied the call';
  return isRejectedCall({ Error: name }) ? `AWS rejected the call (${name})` : `the error was ${name}`;
};
