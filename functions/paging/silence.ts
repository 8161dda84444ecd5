import type { ActiveAlert } from '../contract/journal.ts';
import type { Ports } from '../ports.ts';
import { lastPagedAt } from '../problems/memory.ts';
import { getAlertName, type Problem } from '../problems/problem.ts';

/** The reasons why a page is suppressed or delayed. README.md in this folder has a row for each code. */
export const silences = [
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
export type Silence = (typeof silences)[number];

/** Returns the reason that the notifier does not page a detected problem. */
export const getProblemSilenceReason = (problem: Problem, standing: readonly ActiveAlert[]): Silence => {
  if (lastPagedAt({ standing }, getAlertName(problem))) return 'AlreadyPaged';
  return problem.isMuted ? 'OtherPageTells' : 'NotLasting';
};

interface SuppressedPage {
  readonly datastore: string | undefined;
  /** `outage`, `run`, the topic of a page, or the name of a problem. */
  readonly about: string;
  readonly reason: Silence;
}

/** Writes the log line that tells an operator why no page was sent. */
export const logSilence = ({ log }: Pick<Ports, 'log'>, suppressed: SuppressedPage): void =>
  log.info('no page', { ...suppressed });
