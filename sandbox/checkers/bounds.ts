/** The checkers' tolerances, in milliseconds. Each is a product limit plus the duration of a call. */
export const bounds = {
  /** `PromoteRegion` accepts evidence that is up to 20 s old, and the call takes a moment to arrive. */
  evidence: 25_000,
  /** Time from a cluster accepting a write until the application receives the response. */
  acknowledgement: 1_000,
  /** Time from the test writes of a pass until it publishes. */
  publishDelay: 5_000,
  /** The maximum time for a Region to detect a change in another Region that it can read. */
  news: 60_000,
  /** Replication that lasts this long moves the offset between two checks, because Redis pings replicas every 10 s. */
  detectableReplication: 15_000,
  /** How long an invocation can keep running after its end was recorded. The product uses the same limit for locks. */
  invocationGrace: 60_000,
  /** Time from the end of the last fault until everything is consistent or a page reports the difference. */
  convergence: 15 * 60_000,
  /**
   * Time from publishing until DNS takeover completes. Covers a crashed run's lock, a `Reconcile` pass and the health
   * check.
   */
  takeover: 4 * 60_000,
  /** Time from a host change until an unfinished rollout is paged: 15 minutes plus a few `Restart` passes. */
  rollout: 19 * 60_000,
  /** The product pages again after an hour while a datastore is down or its clients may be misdirected. */
  silence: 75 * 60_000,
  /** The period of alarm history that the product reads. */
  alarmHistory: 3_600_000,
  /** How long after the outage client errors can still be reported, on top of the policy limits. */
  lateClientErrors: 90_000,
  /** For an alarm with a one-minute period: the period must end, and CloudWatch evaluates once a minute. */
  alarm: 3 * 60_000,
  /**
   * The maximum duration of a step on the critical path, whichever Region is unreachable: the sum of the deadlines in
   * functions/aws/deadlines.ts.
   */
  step: 25_000,
  /** The maximum wait for one cross-Region request: the Lambda deadline plus the API deadline. */
  crossRegionCall: 7_500,
  /** The time a run is allowed on top of waiting for the approval and the promotion. */
  runSlack: 15 * 60_000,
} as const;
