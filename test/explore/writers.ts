/** What the operator has done to everything that writes to the backed-up caches. */
export interface Writers {
  /** When they were stopped. Undefined while they run. */
  stoppedAt?: number | undefined;
  /** When they were last restarted, which closes their connections. */
  restartedAt?: number;
  /** The operator does not know of a client that keeps its connection, and so does not restart it after a move. */
  hasUnknownClient?: boolean;
  /** The operator does not know of a job, which keeps writing while the other writers are stopped. */
  hasUnknownJob?: boolean;
  /** An application with a fixed host takes the place of the clients that keep their connections. */
  readonly hasFixedHost?: boolean;
}
