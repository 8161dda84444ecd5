import { idIfNeeded, placeOf } from '../../functions/backups/clusters.ts';
import type { Advice } from '../../functions/contract/advice.ts';
import type { Cluster } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import type { Page } from '../../functions/paging/pages/page.ts';
import type { Request, Workflow } from '../runs/run-workflow.ts';

/** A move on purpose: the clients of a cache go to another cluster, with the data of a new backup. */
export interface Move {
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly from: Cluster;
  readonly to: Cluster;
  /** The node type, the reason and the name that people gave. */
  readonly request: Request;
}

/** Where a move reports its progress: on a terminal of its own, or among other moves. */
export interface Reporter {
  readonly onStep: (number: 1 | 2 | 3 | 4, title: string) => void;
  readonly say: (text: string) => void;
  readonly warn: (text: string) => void;
  /** Decides how the runs of a workflow are shown. */
  readonly following: (workflow: Workflow) => Workflow;
}

/** A command of gdf or of the AWS CLI, and what it is for. */
export type Offer = readonly [why: string, command: Advice];

/** How a move ended, or why it cannot go on. */
export interface Ending {
  readonly outcome: 'moved' | 'planned' | 'held' | 'failed';
  readonly summary: string;
  readonly hasWarnings?: boolean;
  /** The page of the run with which it ended. */
  readonly page?: Page;
  readonly facts?: readonly Advice[];
  readonly offers?: readonly Offer[];
}

export const isWell = (outcome: Ending['outcome']): boolean => outcome === 'moved' || outcome === 'planned';

export const held = (cause: string, ...offers: readonly Offer[]): Ending => ({
  outcome: 'held',
  summary: `gdf moved no clients: ${cause}.`,
  offers,
});

/** The commands with which people start a move again, or finish it step by step. */
export const commandsOf = ({ name, cache, to, request: { nodeType } }: Move) => {
  const [region, clusterId] = [to.region, idIfNeeded(cache, to)];
  return {
    again: gdfCommand('restore', name, { fresh: true, region, nodeType }),
    restore: (backup: string): Advice => gdfCommand('restore', name, { backup, region, clusterId, nodeType }),
    existing: gdfCommand('restore', name, { existing: true, region, clusterId }),
    compare: gdfCommand('restore', name, { existing: true, region, clusterId, dryRun: true }),
    backups: gdfCommand('backups', name),
    status: gdfCommand('status', name),
  };
};

/** A cluster of a move for people: its Region, with its id if the Region has two. */
export const placeIn = ({ cache }: Pick<Move, 'cache'>, cluster: Cluster): string =>
  placeOf({ region: cluster.region, id: idIfNeeded(cache, cluster) });
