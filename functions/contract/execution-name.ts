/** Extracts the execution name from an execution ARN. */
export const parseExecutionName = (arn: string): string => arn.split(':')[7] ?? arn;

/**
 * Builds the name of an execution that gdf starts. The name marks a dry run or the backup for a move. A new input
 * member cannot be used for this, because a Region that has not been upgraded would reject it. `id` must be unique.
 */
export const buildGdfExecutionName = (
  name: string,
  { id, isDryRun, isFresh }: { id: string; isDryRun: boolean; isFresh?: boolean | undefined },
): string => `${name}-gdf-${id}${isDryRun ? '-dry' : ''}${isFresh ? '-fresh' : ''}`;

/** Whether gdf started this backup for a move. This is equivalent to `fromPrimary` in the request. */
export const isGdfMoveBackup = (executionName: string): boolean => /-gdf-\d{8}T\d+Z-\d+-fresh$/.test(executionName);

/** Whether gdf started this execution as a dry run. gdf displays the result, so no page is sent. */
export const isGdfDryRun = (executionName: string): boolean => /-gdf-\d{8}T\d+Z-\d+-dry$/.test(executionName);
