/**
 * Processes all datastores or caches concurrently. One failure never stops the others: this only rejects after all have
 * finished.
 */
export const forEvery = async <Settings, Result>(
  all: readonly (readonly [string, Settings])[],
  work: (name: string, settings: Settings) => Promise<Result>,
): Promise<Record<string, Result>> => {
  const results = await Promise.allSettled(all.map(async ([name, each]) => [name, await work(name, each)] as const));
  const failed = results.flatMap((result) => (result.status === 'rejected' ? [result.reason] : []));
  if (failed.length > 0) throw new AggregateError(failed, failed.map((reason) => String(reason)).join('; '));
  return Object.fromEntries(results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
};
