/** Returns a field that AWS always sends. Throws if it is missing, because an incomplete response must not be used. */
export const requireField = <T>(value: T | null | undefined, description: string): T => {
  if (value === undefined || value === null) throw new Error(`the AWS response is missing ${description}`);
  return value;
};

/** Whether an error has the given name. */
export const hasErrorName = (error: unknown, name: string): boolean =>
  typeof error === 'object' && error !== null && 'name' in error && error.name === name;

/** Returns a call's response, or undefined if the call fails with the named error. */
export const ignoreError = <T>(errorName: string, call: Promise<T>): Promise<T | undefined> =>
  call.catch((error: unknown) => {
    if (hasErrorName(error, errorName)) return undefined;
    throw error;
  });
