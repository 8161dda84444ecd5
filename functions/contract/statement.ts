/**
 * An assertion that a page makes in addition to its verdict. The sandbox's checkers verify it against what really
 * happened.
 */
export interface Statement {
  readonly code: StatementCode;
  readonly value?: number | string | undefined;
}

type StatementCode =
  /** The value is the code of the next step. */
  | 'Step'
  /**
   * Durations in milliseconds: of lost writes, of the loss that an approval allows, and of the time in which clients
   * could not write.
   */
  | 'LostLastMs'
  | 'AllowedLossMs'
  | 'WaitedMs'
  /** A Unix timestamp in milliseconds. Writes before it are preserved, and later writes may be lost. */
  | 'ArrivedBefore'
  | 'LostSince'
  | 'DataFrom'
  /** Some writes may be lost. */
  | 'MayLose'
  /** The size of the loss is unknown or only an estimate. */
  | 'LossOpen'
  /** Older data is also lost. */
  | 'AllLost'
  /** The reason why keys are missing is unknown. */
  | 'CauseOpen'
  /** The actual loss may be much smaller than the reported figure. */
  | 'Overestimate'
  /** A replaced cluster may accept writes, which will be lost. */
  | 'StrayWrites'
  /** The old cluster whose ID is the value has been backed up. */
  | 'SavedWrites'
  | 'RestartClients'
  /** Applications with a fixed host must now be given the host in the value. */
  | 'ChangeHost'
  /** Every task of the listed ECS services in the page's Region has this `host:port`. */
  | 'ServicesFollow'
  /** None of the listed services has any tasks. */
  | 'NoTasks'
  /** The value is the name of an ECS service whose restart is stuck. */
  | 'ServiceStuck'
  /** The primary has moved, although the kind of page does not imply that. */
  | 'Moved'
  /** `Reconcile` has finished what a run started. */
  | 'RunEnded'
  /** The cache may be serving clients on the other side of a network partition. */
  | 'MayBeCutLink'
  /** Applications can only follow a cutover if they can reach the other Region. */
  | 'NeedsPath'
  /** A check has found that a restore would fail. */
  | 'WouldFail'
  /** gdf can see that the cache has its data, but the run cannot. */
  | 'SeenByGdf';
