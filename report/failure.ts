import type { CaughtError } from '../functions/contract/run-state.ts';
import { failureKindOf, isDenial, isThrottled } from '../functions/shared/call-result.ts';
import { deniedIn } from '../functions/shared/denial.ts';
import { errorMessage, isRefusal, messageOf, plainMessage, remedyOf } from '../functions/shared/errors.ts';

/** Why a step or a run failed. Our own errors have a message for people. Those of AWS and its SDK do not. */
export const whyFailed = (error: CaughtError): string => {
  const message = errorMessage(error);
  const isOurs = remedyOf(error.Error) !== undefined && Boolean(error.Cause);
  return denial(message) ?? (isOurs ? plainMessage(message) : byName(error.Error));
};

/** Why a call of the report itself failed. */
export const whyUnread = (error: unknown): string => {
  if (failureKindOf(error) === 'dark') return 'no answer';
  const { name = 'Error' } = Object(error);
  return denial(messageOf(error)) ?? (name === 'Error' ? messageOf(error) : byName(name));
};

const denial = (message: string): string | undefined => {
  const denied = deniedIn(message);
  return denied && `AWS denied the permission ${denied.action}`;
};

const byName = (name: string): string => {
  if (/timed?out/i.test(name)) return 'no answer came in time';
  if (isThrottled({ name })) return 'AWS throttled the call';
  if (isDenial(name)) return 'AWS denied the call';
  return isRefusal({ Error: name }) ? `AWS refused the call (${name})` : `the error was ${name}`;
};
