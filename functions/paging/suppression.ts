import type { ActiveAlert } from '../contract/journal.ts';
import type { Ports } from '../ports.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import { getAlertName, type Problem } from '../problems/problem.ts';

/** The reasons why a page is suppressed or delayed. README.md in this folder has a row for each code. */
export const suppressionReasons = [
  'NotLasting',
  'AlreadyPaged',
  'RunWillPage',
  'Publishing',
  'OtherPageTells',
  'FailurePaged',
  'NotAllServed',
  'ProblemComesFirst',
  'ChangeUnderWay',
  'NotDemotedYet',
  'GdfShowsIt',
  'GameDayReports',
  'ReconcilePages',
] as const;
export type SuppressionReason = (typeof suppressionReasons)[number];

/** Returns the reason that the notifier does not page a detected problem. */
export const getProblemSuppressionReason = (problem: Problem, alerts: readonly ActiveAlert[]): SuppressionReason => {
  if (getLastPagedAt({ standing: alerts }, getAlertName(problem))) return 'AlreadyPaged';
  return problem.isMuted ? 'OtherPageTells' : 'NotLasting';
};

interface SuppressedPage {
  readonly datastore: string | undefined;
  /** `outage`, `run`, the topic of a page, or the name of a problem. */
  readonly about: string;
  readonly reason: SuppressionReason;
}

/** Writes the log line that tells an operator why no page was sent. */
export const logSuppressedPage = ({ log }: Pick<Ports, 'log'>, suppressed: SuppressedPage): void =>
  log.info('no page', { ...suppressed });
