import { type Advice, gdf } from '../../functions/contract/advice.ts';
import type { Page } from '../../functions/contract/page.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RestoreReport } from '../../functions/contract/restore.ts';
import { optionsOf } from '../../functions/paging/pages/gdf-command.ts';
import type { Offer } from '../move/move.ts';
import type { Moving } from '../move/steps.ts';
import type { RunOptions } from '../runs/rehearse-then-run.ts';
import type { Request } from '../runs/run-workflow.ts';

/** One `gdf restore` for several caches. */
export interface Batch extends RunOptions {
  /** Empty with `all`. */
  readonly names: readonly string[];
  readonly all?: true | undefined;
  readonly fresh?: true | undefined;
}

export type Mode = 'restore' | 'keepClients' | 'existing' | 'test' | 'fresh';

export const modeOf = ({ fresh, request }: Batch): Mode =>
  fresh ? 'fresh' : ((['test', 'existing', 'keepClients'] as const).find((flag) => request[flag]) ?? 'restore');

/** A cache in the table: its plan, and later its result. */
export interface Row {
  readonly name: string;
  /** `running`: an earlier run is followed. `unchanged`: it needs no run. `skipped`: it is left out for a problem. */
  readonly outcome: RestoreReport['outcome'] | 'moved' | 'running' | 'unchanged' | 'skipped';
  /** False makes the exit status 1. */
  readonly ok: boolean;
  /** A few words for the last column. */
  readonly summary: string;
  readonly hasWarnings?: boolean | undefined;
  /** The target cluster, and the time of the data that it gets. */
  readonly region?: Region | undefined;
  readonly id?: string | undefined;
  readonly dataFrom?: string | undefined;
  /** The cluster that clients used at first. */
  readonly sourceId?: string | undefined;
  /** When an earlier restore moved the clients. */
  readonly movedAt?: string;
  readonly page?: Page | undefined;
  readonly notes?: readonly Advice[] | undefined;
  readonly offers?: readonly Offer[] | undefined;
  /** The target cluster gets its clients only with `--existing`. */
  readonly awaitsClients?: boolean;
  /** It was created without data. */
  readonly isEmpty?: boolean | undefined;
  readonly runs?: Moving['runs'];
  /** Carries out the plan. Throws `UsageError`. */
  readonly run?: (progress: Progress) => Promise<Row>;
}

/** How far a cache is. That decides what people must do after Ctrl-C. */
export type Phase = 'waiting' | 'starting' | 'backingUp' | 'restoring' | 'movingClients' | 'ended';

export interface Progress {
  readonly enter: (phase: Phase) => void;
  readonly say: (text: string) => void;
}

/** Step Functions allows 20 reads of a history per second. */
export const pollMs = 2000;

export const skipped = (name: string, why: string, more: Partial<Row> = {}): Row => ({
  ...more,
  name,
  outcome: 'skipped',
  ok: false,
  summary: `skipped: ${why}`,
});

/** `gdf restore` for these caches, or for all if there are no names. */
export const restoreCommand = (names: readonly string[], options: Request): Advice =>
  gdf(['restore', ...names, ...optionsOf({ all: names.length === 0, ...options })].join(' '));

/** The command of a batch, without `--dry-run` and `--yes`. */
export const sameCommand = ({ names, fresh, region, request: { requestedBy: by, ...request } }: Batch): Advice =>
  restoreCommand(names, { fresh, ...request, region, by });

export const namesOf = (rows: readonly Pick<Row, 'name'>[]): readonly string[] => rows.map(({ name }) => name);
