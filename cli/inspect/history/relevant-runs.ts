import { isGdfDryRun } from '../../../functions/contract/execution-name.ts';

/**
 * Filters out gdf's dry runs and any game day attempt that was superseded by a retry. Attempts are named
 * `<game day>-<Region>-<attempt>` and are retried only if they changed nothing. Pure.
 */
export const filterRelevantRuns = <Run extends { readonly name?: string | undefined }>(
  runs: readonly Run[],
  region: string,
): readonly Run[] => {
  const runNames = new Set(runs.map(({ name }) => name));
  const isSuperseded = (name: string): boolean => {
    const [, baseName, attempt] = new RegExp(`^(.+-${region})-(\\d+)$`).exec(name) ?? [];
    // Step Functions limits names to 80 characters, so a long name is truncated at the start.
    return baseName !== undefined && runNames.has(`${baseName}-${Number(attempt) + 1}`.slice(-80));
  };
  return runs.filter(({ name = '' }) => !isGdfDryRun(name) && !isSuperseded(name));
};
