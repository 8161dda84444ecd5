import type { CaughtError } from '../contract/run-state.ts';

/** The message of a function's error. Step Functions passes such an error on as JSON text in `Cause`. */
export const errorMessage = ({ Cause }: CaughtError): string => {
  if (Cause === undefined) return 'no cause was given';
  try {
    const parsed: unknown = JSON.parse(Cause);
    if (typeof parsed === 'object' && parsed !== null && 'errorMessage' in parsed) return String(parsed.errorMessage);
  } catch {
    // No JSON, so no function's error: the text itself is the message.
  }
  return Cause;
};
