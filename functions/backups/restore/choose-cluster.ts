import type { ClusterView } from '../../backup-ports.ts';
import type { RestoreRequest } from '../../contract/restore.ts';

/** A cluster ID that a run may use in its Region. */
export interface Candidate {
  readonly id: string;
  /** The cluster with that ID, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients have written to that cluster. Undefined if the journal was not read. */
  readonly isUsed: boolean | undefined;
  /** Its key count at its last successful health check. */
  readonly lastKeyCount?: number | undefined;
  /** A parameter points clients to that ID. */
  readonly isPublishedCluster: boolean;
  /** The ID is a spare that the other Region has not reported. */
  readonly isUnknown: boolean;
}

export interface ClusterChoiceInput {
  readonly request: Pick<RestoreRequest, 'clusterId' | 'existing'>;
  /** The first ID, followed by the spare. */
  readonly candidates: readonly [Candidate, ...Candidate[]];
  /** The backup that the run would restore. */
  readonly backup: string | undefined;
  /** No parameter identifies the cluster that clients use. */
  readonly isUnpublished: boolean;
  /** An earlier restore is running in this Region. */
  readonly isEarlierRestoreRunning: boolean;
}

export interface ChosenCluster extends Candidate {
  /** The request must specify one of the two clusters. */
  readonly isAmbiguous?: true;
}

/**
 * Chooses the cluster that a run works on. A restarted run must choose the same cluster as its first attempt, so a
 * partly restored cluster takes priority over a free ID. Pure.
 */
export const chooseCluster = (choice: ClusterChoiceInput): ChosenCluster => {
  const { request, candidates } = choice;
  const requestedCandidate = candidates.find(({ id }) => id === request.clusterId);
  return (
    requestedCandidate ?? (request.existing ? chooseExisting(candidates) : chooseForRestore(choice)) ?? candidates[0]
  );
};

/**
 * Repeating a command must not move the clients back. If there are two clusters, only a cluster that is awaiting its
 * cutover is chosen.
 */
const chooseExisting = (candidates: readonly Candidate[]): ChosenCluster | undefined => {
  const [first, second] = candidates.filter(({ cluster }) => cluster);
  if (!first || !second) return first;
  const [unusedCluster, otherUnusedCluster] = [first, second].filter(
    (candidate) => candidate.isUsed === false && isAwaitingCutover(candidate),
  );
  return unusedCluster && !otherUnusedCluster ? unusedCluster : { ...first, isAmbiguous: true };
};

const chooseForRestore = ({
  candidates,
  backup,
  isUnpublished,
  isEarlierRestoreRunning,
}: ClusterChoiceInput): Candidate | undefined => {
  const isRestoreStarted = (candidate: Candidate): boolean =>
    candidate.cluster?.status === 'creating' ||
    (isAwaitingCutover(candidate) && (isEarlierRestoreRunning || candidate.cluster?.backup === backup));
  // Clients may be using any existing cluster. A run on that ID stops and explains why.
  const possiblyActiveCluster = isUnpublished
    ? candidates.find((candidate) => candidate.cluster && !isRestoreStarted(candidate))
    : undefined;
  const usableCandidates = candidates.filter(({ isUnknown }) => !isUnknown);
  // Prefer recreating a deleted cluster under its old ID, so that clients with a hard-coded host recover too.
  const freeCandidates = usableCandidates
    .filter(({ cluster }) => !cluster)
    .sort((a, b) => Number(b.isPublishedCluster) - Number(a.isPublishedCluster));
  return (
    possiblyActiveCluster ??
    usableCandidates.find(isRestoreStarted) ??
    freeCandidates[0] ??
    usableCandidates.find(({ isPublishedCluster }) => !isPublishedCluster)
  );
};

/** Whether a restore created the cluster and no client has used it yet. */
const isAwaitingCutover = ({ cluster, isUsed, isPublishedCluster }: Candidate): boolean =>
  cluster?.backup !== undefined &&
  !isUsed &&
  !isPublishedCluster &&
  cluster.status !== 'deleting' &&
  !cluster.status.endsWith('failed');

export const describeUnreportedSpare = ({ id }: Pick<Candidate, 'id'>): string =>
  `the spare ${id} cannot be used yet, because the other Region has not reported it. Deploy the same configuration there`;
