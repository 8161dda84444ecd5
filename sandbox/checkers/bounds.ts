/** What the checkers tolerate, in milliseconds: each is a limit of the product plus the duration of a call. */
export const bounds = {
  /** `PromoteRegion` accepts evidence of 20 s, and the call takes a moment to arrive. */
  evidence: 25_000,
  /** From a cluster's acceptance of a write until the application has the answer. */
  acknowledgement: 1_000,
  /** From the test writes of a pass until its publication. */
  overtaken: 5_000,
  /** How long a Region may not know of a change elsewhere that it can read. */
  news: 60_000,
  /**
   * Data that flows for this long moves a replication offset between two looks: Redis servers ping replicas every 10 s.
   */
  visibleFlow: 15_000,
  /** How long an invocation can still run after its end was recorded. The product uses the same limit for claims. */
  afterlife: 60_000,
  /** From the end of the last fault until everything agrees, or a page names the difference. */
  convergence: 15 * 60_000,
  /** From a publication until the name follows: a dead run's claim, a turn of `Reconcile`, and the health check. */
  takeover: 4 * 60_000,
  /** From a change of host until a rollout that has not ended is paged: 15 minutes, and some passes of `Restart`. */
  rollout: 19 * 60_000,
  /** The product pages a difference that remains again after an hour. */
  silence: 75 * 60_000,
  /** The period of alarm history that the product reads. */
  alarmHistory: 3_600_000,
  /** How much later than the outage client errors may be reported, in addition to the limits of the policy. */
  lateWord: 90_000,
  /** An alarm on a metric with a period of one minute: the minute must end, and CloudWatch evaluates once a minute. */
  alarm: 3 * 60_000,
  /**
   * The longest duration of a step on the critical path, whichever Region is dark: the sum of the deadlines in
   * functions/aws/deadlines.ts.
   */
  step: 25_000,
  /** The longest time to wait for one request to another Region: Lambda's deadline, then the API's. */
  callElsewhere: 7_500,
  /** What a run may take in addition to the approval and the promotion that it waits for. */
  runSlack: 15 * 60_000,
} as const;
