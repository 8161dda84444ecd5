/**
 * Processes all datastores or caches concurrently. One failure never stops the others: this only rejects after all have
 * finished.
 */
export const settleAll = async <Settings, Result>(
  entries: readonly (readonly [string, Settings])[],
  task: (name: string, settings: Settings) => Promise<Result>,
): Promise<Record<string, Result>> => {
  const results = await Promise.allSettled(
    entries.map(async ([name, settings]) => [name, await task(name, settings)] as const),
  );
  const failures = results.flatMap((result) => (result.status === 'rejected' ? [result.reason] : []));
  if (failures.length > 0) throw new AggregateError(failures, failures.map((reason) => String(reason)).join('; '));
  return Object.fromEntries(results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
};
