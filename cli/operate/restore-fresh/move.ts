import { formatClusterLocation, getIdIfAmbiguous } from '../../../functions/backups/clusters.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import type { Slot } from '../../../functions/backups/situation/slots.ts';
import type { Advice } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { WriteCount } from '../../../functions/contract/write-count.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import type { Request, Workflow } from '../../runs/run-workflow.ts';

/** A planned move, which takes a cache's clients to another cluster that is restored from a new backup. */
export interface Move {
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly from: Cluster;
  readonly to: Cluster;
  /** The node type, reason and name that the user specified. */
  readonly request: Request;
  /** The functions count the source's writes, and the move cuts over only if there are none. */
  readonly isCounted?: boolean | undefined;
  /** The command that starts the move again, if the cache is moving together with others. */
  readonly retryCommand?: Advice;
}

/** Reports the progress of a move, either on its own or as one of several moves. */
export interface Reporter {
  readonly onStep: (number: 1 | 2 | 3 | 4, title: string) => void;
  readonly printMessage: (text: string) => void;
  readonly warn: (text: string) => void;
  /** Controls how a workflow's runs are displayed. */
  readonly withProgress: (workflow: Workflow) => Workflow;
}

/** The result of a move, or the reason why it cannot continue. */
export interface MoveResult {
  readonly outcome: 'moved' | 'planned' | 'held' | 'failed';
  readonly summary: string;
  /** The blocker alone, as a clause. */
  readonly cause?: string;
  /** The old cluster with the original ID, if the result suggests deleting it. */
  readonly original?: Slot | undefined;
  readonly hasWarnings?: boolean;
  /** The count of the source's writes that a plan has made, or that has held the move. */
  readonly writes?: WriteCount | undefined;
  /** The page from the move's last run. */
  readonly page?: Page;
  readonly facts?: readonly Advice[];
  readonly suggestions?: readonly SuggestedCommand[];
}

export const isMoveSuccess = (outcome: MoveResult['outcome']): boolean => outcome === 'moved' || outcome === 'planned';

export const toBlockedMove = (cause: string, ...suggestions: readonly SuggestedCommand[]): MoveResult => ({
  outcome: 'held',
  summary: `gdf did not move the clients: ${cause}.`,
  cause,
  suggestions,
});

/** Describes a cluster by its Region, adding its ID if the Region has two clusters. */
export const describeMoveLocation = ({ cache }: Pick<Move, 'cache'>, cluster: Cluster): string =>
  formatClusterLocation({ region: cluster.region, id: getIdIfAmbiguous(cache, cluster) });
