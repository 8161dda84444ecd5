import type { Standing } from '../contract/journal.ts';
import type { Ports } from '../ports.ts';
import { lastPagedAt } from '../problems/memory.ts';
import { nameOf, type Problem } from '../problems/problem.ts';

/** Why a page is not sent, or not yet. README.md in this folder has a row for each code. */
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

/** Why the notifier does not page a problem that was found. */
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

/** Writes the one line by which people find out why they were not paged. */
export const logSilence = ({ log }: Pick<Ports, 'log'>, unsent: Unsent): void => log.info('no page', { ...unsent });
