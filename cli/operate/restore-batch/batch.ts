import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { type Advice, gdf } from '../../../functions/contract/advice.ts';
import type { Page } from '../../../functions/contract/page.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';
import { toGdfArguments } from '../../../functions/paging/pages/gdf-command.ts';
import type { RunOptions } from '../../runs/dry-run-then-run.ts';
import type { Request } from '../../runs/run-workflow.ts';
import type { MoveContext } from '../restore-fresh/steps.ts';

/** A single `gdf restore` command that acts on several caches. */
export interface Batch extends RunOptions {
  /** Empty if `all` is set. */
  readonly names: readonly string[];
  readonly all?: true | undefined;
}

export type BatchMode = 'restore' | 'keepClients' | 'existing' | 'test';

export const getBatchMode = ({ request }: Batch): BatchMode =>
  (['test', 'existing', 'keepClients'] as const).find((flag) => request[flag]) ?? 'restore';

/** A cache's row in the table. It contains the plan at first and the result later. */
export interface BatchRow {
  readonly name: string;
  /**
   * `running` means that gdf follows an earlier run, `unchanged` that no run is needed, and `skipped` that the cache
   * was excluded because of a problem.
   */
  readonly outcome: RestoreReport['outcome'] | 'moved' | 'running' | 'unchanged' | 'skipped';
  /** If false, the exit status is 1. */
  readonly ok: boolean;
  /** A short text for the last column. */
  readonly summary: string;
  readonly hasWarnings?: boolean | undefined;
  /** The target cluster and the snapshot time of its data. */
  readonly region?: Region | undefined;
  readonly id?: string | undefined;
  readonly dataFrom?: string | undefined;
  /** The time at which an earlier restore moved the clients. */
  readonly movedAt?: string;
  readonly page?: Page | undefined;
  readonly notes?: readonly Advice[] | undefined;
  readonly suggestions?: readonly SuggestedCommand[] | undefined;
  /** Clients will move to the target cluster only after a run with `--existing`. */
  readonly needsCutover?: boolean;
  /** The target cluster was created without data. */
  readonly isEmpty?: boolean | undefined;
  /** The target cluster is in an isolated network, and clients are outside it. */
  readonly isIsolated?: boolean | undefined;
  /** A cutover would be followed by closing the old cluster's connections. */
  readonly closesConnections?: boolean;
  /** What `--accept` overrode in the dry run. */
  readonly acceptedRisks?: readonly string[];
  /** CloudWatch shows writes to the cluster that fails its health checks. */
  readonly isStillWritten?: boolean;
  readonly runs?: MoveContext['runs'];
  /** Executes the plan. Throws `UsageError`. */
  readonly run?: (progress: BatchProgress) => Promise<BatchRow>;
}

/** A cache's progress, which determines what the user must do after Ctrl-C. */
export type Phase = 'waiting' | 'starting' | 'restoring' | 'ended';

export interface BatchProgress {
  readonly enter: (phase: Phase) => void;
  readonly printMessage: (text: string) => void;
}

/** Step Functions allows 20 history reads per second. */
export const pollMs = 2000;

export const buildSkippedRow = (name: string, reason: string, overrides: Partial<BatchRow> = {}): BatchRow => ({
  ...overrides,
  name,
  outcome: 'skipped',
  ok: false,
  summary: `skipped: ${reason}`,
});

/** Builds a `gdf restore` command for these caches, or for all caches if `names` is empty. */
export const buildRestoreCommand = (names: readonly string[], options: Request): Advice =>
  // biome-ignore lint/plugin: It repeats the operator's request.
  gdf(['restore', ...names, ...toGdfArguments({ all: names.length === 0, ...options })].join(' '));

/** Rebuilds a batch's command without `--dry-run` and `--yes`. */
export const rebuildBatchCommand = ({ names, region, request: { requestedBy, ...request } }: Batch): Advice =>
  buildRestoreCommand(names, { ...request, region, by: requestedBy });

export const getRowNames = (rows: readonly Pick<BatchRow, 'name'>[]): readonly string[] => rows.map(({ name }) => name);
