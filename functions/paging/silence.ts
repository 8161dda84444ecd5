import type { Standing } from '../contract/journal.ts';
import type { Ports } from '../ports.ts';
import { lastPagedAt } from '../problems/memory.ts';
import { nameOf, type Problem } from '../problems/problem.ts';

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
export const whyNotDue = (problem: Problem, standing: readonly Standing[]): Silence => {
  if (lastPagedAt({ standing }, nameOf(problem))) return 'AlreadyPaged';
  return problem.isMuted ? 'OtherPageTells' : 'NotLasting';
};

interface Unsent {
  readonly datastore: string | undefined;
  /** `outage`, `run`, the topic of a page, or the name of a problem. */
  readonly about: string;
  readonly reason: Silence;
}

/** Writes the log line that tells an operator why no page was sent. */
export const logSilence = ({ log }: Pick<Ports, 'log'>, unsent: Unsent): void => log.info('no page', { ...unsent });
