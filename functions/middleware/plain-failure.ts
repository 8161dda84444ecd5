import { shortLine } from '../contract/plain-line.ts';
import { plainMessage } from '../shared/errors.ts';

/** Step Functions keeps 32768 characters of a cause. What people need is at its beginning. */
const maxLength = 4_000;

/**
 * Does the work. If the work fails, the error's message becomes one plain line, because the message may quote text from
 * anywhere and is copied to histories, logs and pages. The same error object is thrown, so that its name and type stay.
 */
export const failingPlainly = async <T>(work: () => Promise<T>): Promise<T> => {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Error) makePlain(error);
    throw error;
  }
};

const makePlain = (error: Error): void => {
  if (error instanceof AggregateError) for (const part of error.errors) if (part instanceof Error) makePlain(part);
  const message = error.message;
  const plain = shortLine(plainMessage(message), maxLength);
  if (plain === message) return;
  // The stack begins with the message, and Lambda reports the stack too.
  const stack = message === '' ? error.stack : error.stack?.split(message).join(plain);
  Object.defineProperty(error, 'message', { value: plain, configurable: true, writable: true });
  if (stack !== undefined) Object.defineProperty(error, 'stack', { value: stack, configurable: true, writable: true });
};
