/** Returns a member that AWS always sends. Throws if it is missing, because an incomplete response must not be used. */
export const given = <T>(value: T | null | undefined, what: string): T => {
  if (value === undefined || value === null) throw new Error(`the AWS response is missing ${what}`);
  return value;
};

/** Whether an error has the given name. */
export const isNamed = (error: unknown, name: string): boolean =>
  typeof error === 'object' && error !== null && 'name' in error && error.name === name;

/** Returns a call's response, or undefined if the call fails with the `expected` error. */
export const unless = <T>(expected: string, call: Promise<T>): Promise<T | undefined> =>
  call.catch((error: unknown) => {
    if (isNamed(error, expected)) return undefined;
    throw error;
  });
