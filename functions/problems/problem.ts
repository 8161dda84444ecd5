import { type Advice, advice, quoted } from '../contract/advice.ts';
import type { Obstacle } from '../contract/journal.ts';
import type { PageCommand, PageRequest } from '../contract/message.ts';
import { anotherError } from '../shared/runbook-link.ts';
import { storedAdvice } from '../shared/stored-advice.ts';
import { differences, findings, type Row, restoreFindings } from './catalogue.ts';

const catalogue = { ...differences, ...findings, ...restoreFindings };

export type ProblemName = keyof typeof catalogue;

/** A problem that a check finds now. Its row in the catalogue says how it is paged. */
export interface Problem {
  readonly reason: ProblemName;
  readonly detail: string;
  /** The Region that it is about, if the same reason may apply to several, each at its own time. */
  readonly of?: string;
  /** For `ReconcileFailed`: the name of the error. */
  readonly error?: string;
  /** Further lines for the page. */
  readonly facts?: readonly Advice[];
  readonly details?: readonly Advice[];
  readonly requests?: readonly PageRequest[];
  readonly commands?: readonly PageCommand[];
  /** Another page tells people all that they need. So the problem is remembered and listed, but not paged. */
  readonly isMuted?: boolean;
  /** These take the place of what the row says. */
  readonly todo?: Advice;
  readonly afterMs?: number;
  readonly isDaily?: boolean;
  readonly wakes?: boolean;
}

/** What a check of readiness returns. The journal keeps it until the next check. */
export type Finding = Pick<Problem, 'reason' | 'detail'>;

export const isProblemName = (name: string): name is ProblemName => Object.hasOwn(catalogue, name);

/** The name under which a problem is remembered and paged. */
export const nameOf = ({ reason, error = reason, of }: Pick<Problem, 'reason' | 'error' | 'of'>): string =>
  of === undefined ? error : `${error} (${of})`;

export const withoutRegion = (name: string): string => name.split(' ', 1).join();

/** The reason of a name that was stored, or that another Region sent. A name without a row is that of an error. */
export const reasonOf = (name: string): ProblemName => {
  const word = withoutRegion(name);
  return isProblemName(word) ? word : 'ReconcileFailed';
};

export const rowOf = ({ reason }: Pick<Obstacle, 'reason'>): Row => catalogue[reasonOf(reason)];

/** The heading of the problem's section in the runbook. */
export const sectionOf = (name: string): string =>
  reasonOf(name) === 'ReconcileFailed' ? anotherError : reasonOf(name);

export const isBlocking = (problem: Pick<Obstacle, 'reason'>): boolean => rowOf(problem).blocks === true;

/** Whether a Region with this problem does not copy the primary's parameter. The primary finds `NotFollowing` then. */
export const keepsFromFollowing = ({ reason }: Pick<Obstacle, 'reason'>): boolean =>
  causesOfNotFollowing.includes(reasonOf(reason));

const causesOfNotFollowing: readonly ProblemName[] = [
  'AutomationOff',
  'PublicationFailed',
  'ReconcileStopped',
  'SwitchUnreadable',
  'Unconfirmed',
  'Unreadable',
];

/** Whether the problem is about the next failover or restore, and not about clients now. */
export const isDaily = (problem: Pick<Obstacle, 'reason'> & Pick<Problem, 'isDaily'>): boolean =>
  problem.isDaily ?? !Object.hasOwn(differences, reasonOf(problem.reason));

export const wakes = (problem: Problem): boolean =>
  problem.wakes ?? (!isDaily(problem) || isBlocking(problem) || rowOf(problem).wakes === true);

/** How long a problem must last before it is paged. */
export const delayOf = (problem: Problem): number =>
  problem.isMuted || rowOf(problem).pagedBy === 'nobody'
    ? Number.POSITIVE_INFINITY
    : (problem.afterMs ?? rowOf(problem).afterMs ?? 0);

/** A stored detail. Most are plain, but that of a switch quotes people, and two others may have a command. */
export const detailAsAdvice = ({ reason, detail }: Pick<Obstacle, 'reason' | 'detail'>): Advice => {
  const name = reasonOf(reason);
  if (name === 'SwitchForgotten') return quoted(detail);
  return name === 'NotRedundant' || name === 'StandbyDiffers' ? storedAdvice(detail) : detail;
};

/** A problem as a dry run and `gdf ready` report it. */
export const describeFinding = (problem: Obstacle): Advice => {
  const level = isBlocking(problem) ? 'Would stop a failover' : 'To fix before the next failover';
  // A newer Region may know more problems.
  const todo = reasonOf(problem.reason) === 'ReconcileFailed' ? '' : advice`. ${rowOf(problem).todo}`;
  return advice`${level}: ${problem.reason}: ${detailAsAdvice(problem)}${todo}`;
};
