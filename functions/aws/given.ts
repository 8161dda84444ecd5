/**
 * Returns a member that AWS always sends. Throws if the member is missing, because an incomplete answer must not be
 * used.
 */
export const given = <T>(value: T | null | undefined, what: string): T => {
  if (value === undefined || value === null) throw new Error(`AWS answered without ${what}`);
  return value;
};

/** Whether an error is the service's error of that name. */
export const isNamed = (error: unknown, name: string): boolean =>
  typeof error === 'object' && error !== null && 'name' in error && error.name === name;

/** The answer of a call. Undefined if the service answers with the error `expected`, which is no failure here. */
export const unless = <T>(expected: string, call: Promise<T>): Promise<T | undefined> =>
  call.catch((error: unknown) => {
    if (isNamed(error, expected)) return undefined;
    throw error;
  });
