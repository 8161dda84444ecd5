import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { gdf } from '../../../functions/contract/advice.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import type { Session } from '../../aws/session.ts';
import type { NoteSubject } from '../../output/notes.ts';
import { withoutStepOutput } from '../../runs/run-workflow.ts';
import type { FreshBackup } from '../backup/wait-for-copy.ts';
import { type BatchRow, pollMs } from '../restore-batch/batch.ts';
import type { MoveResult, Reporter } from '../restore-fresh/move.ts';
import type { MoveContext } from '../restore-fresh/steps.ts';
import type { MoveRequest } from './request.ts';

/** One `gdf move` command. */
export interface GroupMove {
  readonly session: Session;
  readonly request: MoveRequest;
}

/** A datastore or backed-up cache in a move. The row contains its plan at first, and its result later. */
export interface MoveRow
  extends NoteSubject,
    Pick<MoveResult, 'original' | 'writes'>,
    Pick<BatchRow, 'ok' | 'summary' | 'hasWarnings' | 'page' | 'notes' | 'suggestions'> {
  /** `unchanged` means that it is already in the target Region, and `held` that it was blocked or was not started. */
  readonly outcome: 'planned' | 'unchanged' | 'held' | 'moved' | 'failed';
  /** The Region that its clients used when the command began, if known. */
  readonly from?: Region | undefined;
  /** Set for a datastore that is going to move. It has an execution if its run is already in progress. */
  readonly switchover?: { readonly execution?: string };
  /** Set for a backed-up cache that is going to move. */
  readonly move?: MoveContext;
  /** Set for a backed-up cache that is already there, and has a cluster that clients do not use. */
  readonly earlierMove?: Pick<MoveContext, 'name' | 'state' | 'to'> | undefined;
  /** The backup in its new cluster, once that cluster has been requested. */
  readonly copy?: FreshBackup;
  /** The latest dry run or run of the cutover to that cluster, once the cluster is ready. */
  readonly cutover?: RestoreReport | undefined;
}

/** Hides the steps of a backed-up cache's move. */
export const silentReporter: Reporter = {
  onStep: () => {},
  printMessage: () => {},
  warn: () => {},
  withProgress: (workflow) => withoutStepOutput(workflow, pollMs),
};

type RowIdentity = Pick<MoveRow, 'name' | 'kind' | 'from'>;

export const isPlanned = ({ outcome }: MoveRow): boolean => outcome === 'planned';

/** Replaces some rows, and keeps the order. */
export const withResults = (rows: readonly MoveRow[], results: readonly MoveRow[]): readonly MoveRow[] =>
  rows.map((row) => results.find(({ name }) => name === row.name) ?? row);

export const toUnchangedRow = (identity: RowIdentity): MoveRow => ({
  ...identity,
  outcome: 'unchanged',
  ok: true,
  summary: 'already there',
});

export const toBlockedRow = (
  identity: RowIdentity,
  cause: string,
  suggestions: readonly SuggestedCommand[] = [statusSuggestion],
): MoveRow => ({ ...identity, outcome: 'held', ok: false, summary: 'blocked', notes: [cause], suggestions });

/** Converts the result with which a step has ended the move of one backed-up cache. */
export const toStoppedRow = ({ name, kind, from }: RowIdentity, result: MoveResult, summary = 'blocked'): MoveRow => ({
  name,
  kind,
  from,
  outcome: result.outcome === 'held' ? 'held' : 'failed',
  ok: false,
  summary,
  page: result.page,
  original: result.original,
  notes: [result.cause === undefined ? result.summary : formatCause(result.cause), ...(result.facts ?? [])],
  suggestions: result.suggestions,
});

/** A clause may begin with a name, which must keep its case. */
export const formatCause = (clause: string): string => `Cause: ${withFullStop(clause)}`;

export const statusSuggestion: SuggestedCommand = ['For next steps', gdf('status')];
