/**
 * The assumed durations of a promotion, in milliseconds. The trial compares an account with these delays, and the
 * sandbox simulates them. AWS does not document any of them.
 * - Writable: under a minute (AWS disaster recovery workshop).
 * - Visible: one to two minutes (observed by users).
 * - Settled: a few minutes in one live drill, so the number is a guess
 *   (https://github.com/ramirezh84/fo-orchestrator/pull/95).
 * - View convergence: also a guess.
 */
export const assumedDelays = {
  promotionWritable: 40_000,
  promotionVisible: 90_000,
  promotionSettled: 150_000,
  viewConvergence: 5_000,
} as const;
