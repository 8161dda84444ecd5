/** Something that a page says besides its verdict, and that a rule of the search checks against the truth. */
export interface Statement {
  readonly code: StatementCode;
  readonly value?: number | string | undefined;
}

type StatementCode =
  /** The value is the code of the next step. */
  | 'Step'
  /** Milliseconds: of lost writes, of those that an approval gives up, and in which clients could not write. */
  | 'LostLastMs'
  | 'AllowedLossMs'
  | 'WaitedMs'
  /** Unix time in milliseconds. The writes before it are kept, and later ones may be lost. */
  | 'ArrivedBefore'
  | 'LostSince'
  | 'DataFrom'
  /** Some writes may be lost. */
  | 'MayLose'
  /** The size of the loss is unknown, or only expected. */
  | 'LossOpen'
  /** Old data is lost too. */
  | 'AllLost'
  /** Why keys are gone is not known. */
  | 'CauseOpen'
  /** The loss may be far smaller than its figure. */
  | 'Overestimate'
  /** A replaced cluster may take writes, which are lost. */
  | 'StrayWrites'
  | 'RestartClients'
  /** The listed ECS services of the page's Region have no task left without this `host:port`. */
  | 'ServicesFollow'
  /** None of them has tasks. */
  | 'NoTasks'
  /** The value is the name of an ECS service whose restart does not end. */
  | 'ServiceStuck'
  /** The primary has moved, although the kind of the page does not say so. */
  | 'Moved'
  /** `Reconcile` has finished what a run began. */
  | 'RunEnded'
  /** The cache may serve clients behind a cut link. */
  | 'MayBeCutLink'
  /** The value is a Region that may have replaced this one. */
  | 'MayBePrimary'
  /** Applications follow a move only if they reach the other Region. */
  | 'NeedsPath'
  /** A check has found that a restore would fail. */
  | 'WouldFail'
  /** gdf sees that the cache has its data, and the run does not. */
  | 'SeenByGdf';
