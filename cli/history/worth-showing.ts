import { isGdfDryRun } from '../../functions/contract/execution-name.ts';

/**
 * Leaves out the dry runs of gdf, and each attempt of a game day's move that the next attempt replaced. Such a move is
 * named `<game day>-<Region>-<attempt>`, and is started again only if it changed nothing. Pure.
 */
export const worthShowing = <Run extends { readonly name?: string | undefined }>(
  runs: readonly Run[],
  region: string,
): readonly Run[] => {
  const all = new Set(runs.map(({ name }) => name));
  const isReplaced = (name: string): boolean => {
    const [, move, attempt] = new RegExp(`^(.+-${region})-(\\d+)$`).exec(name) ?? [];
    // Step Functions takes 80 characters, so a long name has lost its beginning.
    return move !== undefined && all.has(`${move}-${Number(attempt) + 1}`.slice(-80));
  };
  return runs.filter(({ name = '' }) => !isGdfDryRun(name) && !isReplaced(name));
};
