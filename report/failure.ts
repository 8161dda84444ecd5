import type { CaughtError } from '../functions/contract/run-state.ts';
import { failureKindOf, isDenial, isThrottled } from '../functions/shared/call-result.ts';
import { deniedIn } from '../functions/shared/denial.ts';
import { errorMessage, isRefusal, messageOf, plainMessage, remedyOf } from '../functions/shared/errors.ts';

/**
 * Explains why a step or run failed. This project's own errors have a readable message, but errors from AWS and the SDK
 * do not.
 */
export const whyFailed = (error: CaughtError): string => {
  const message = errorMessage(error);
  const isOurs = remedyOf(error.Error) !== undefined && Boolean(error.Cause);
  return denial(message) ?? (isOurs ? plainMessage(message) : byName(error.Error));
};

/** Explains why one of the report's own reads failed. */
export const whyUnread = (error: unknown): string => {
  if (failureKindOf(error) === 'dark') return 'no response';
  const { name = 'Error' } = Object(error);
  return denial(messageOf(error)) ?? (name === 'Error' ? messageOf(error) : byName(name));
};

const denial = (message: string): string | undefined => {
  const denied = deniedIn(message);
  return denied && `AWS denied the permission ${denied.action}`;
};

const byName = (name: string): string => {
  if (/timed?out/i.test(name)) return 'the request timed out';
  if (isThrottled({ name })) return 'AWS throttled the call';
  if (isDenial(name)) return 'AWS denied the call';
  return isRefusal({ Error: name }) ? `AWS rejected the call (${name})` : `the error was ${name}`;
};
