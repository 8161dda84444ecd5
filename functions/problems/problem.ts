import { type Advice, advice, quoted } from '../contract/advice.ts';
import type { FailoverBlocker } from '../contract/journal.ts';
import type { PageCommand, PageRequest } from '../contract/message.ts';
import { otherErrorSection } from '../shared/runbook-link.ts';
import { parseStoredAdvice } from '../shared/stored-advice.ts';
import { differences, findings, type ProblemDefinition, restoreFindings } from './catalogue.ts';

const catalogue = { ...differences, ...findings, ...restoreFindings };

export type ProblemName = keyof typeof catalogue;

/** A problem that a check has just detected. Its catalogue entry defines how it is paged. */
export interface Problem {
  readonly reason: ProblemName;
  readonly detail: string;
  /** The affected Region, if the same reason can apply to several Regions at different times. */
  readonly of?: string;
  /** For `ReconcileFailed`: the name of the error. */
  readonly error?: string;
  /** Additional lines for the page. */
  readonly facts?: readonly Advice[];
  readonly details?: readonly Advice[];
  readonly requests?: readonly PageRequest[];
  readonly commands?: readonly PageCommand[];
  /** Another page already covers the problem, so it is recorded and listed but not paged. */
  readonly isMuted?: boolean;
  /** These override the catalogue entry. */
  readonly action?: Advice;
  readonly afterMs?: number;
  readonly isDaily?: boolean;
  readonly opensIncident?: boolean;
}

/** The result of a readiness check. The journal keeps it until the next check. */
export type Finding = Pick<Problem, 'reason' | 'detail'>;

export const isProblemName = (name: string): name is ProblemName => Object.hasOwn(catalogue, name);

/** Returns the name under which a problem is stored and paged. */
export const getAlertName = ({
  reason,
  error = reason,
  of: region,
}: Pick<Problem, 'reason' | 'error' | 'of'>): string => (region === undefined ? error : `${error} (${region})`);

export const withoutRegion = (name: string): string => name.split(' ', 1).join();

/**
 * Returns the reason for a name that was stored or received from another Region. A name without a catalogue entry is an
 * error name.
 */
export const toProblemName = (name: string): ProblemName => {
  const baseName = withoutRegion(name);
  return isProblemName(baseName) ? baseName : 'ReconcileFailed';
};

export const getProblemDefinition = ({ reason }: Pick<FailoverBlocker, 'reason'>): ProblemDefinition =>
  catalogue[toProblemName(reason)];

/** Returns the heading of the problem's runbook section. */
export const getRunbookHeading = (name: string): string =>
  toProblemName(name) === 'ReconcileFailed' ? otherErrorSection : toProblemName(name);

export const isBlocking = (problem: Pick<FailoverBlocker, 'reason'>): boolean =>
  getProblemDefinition(problem).blocksFailover === true;

/**
 * Whether this problem keeps a Region from copying the primary's parameter. The primary then reports `NotFollowing`.
 */
export const preventsParameterSync = ({ reason }: Pick<FailoverBlocker, 'reason'>): boolean =>
  outOfSyncCauses.includes(toProblemName(reason));

const outOfSyncCauses: readonly ProblemName[] = [
  'AutomationOff',
  'PublicationFailed',
  'ReconcileStopped',
  'SwitchUnreadable',
  'Unconfirmed',
  'Unreadable',
];

/** Whether the problem affects the next failover or restore, rather than clients right now. */
export const isPagedDaily = (problem: Pick<FailoverBlocker, 'reason'> & Pick<Problem, 'isDaily'>): boolean =>
  problem.isDaily ?? !Object.hasOwn(differences, toProblemName(problem.reason));

export const opensIncident = (problem: Problem): boolean =>
  problem.opensIncident ??
  (!isPagedDaily(problem) || isBlocking(problem) || getProblemDefinition(problem).opensIncident === true);

/** Returns how long a problem must persist before it is paged. */
export const getPagingDelay = (problem: Problem): number =>
  problem.isMuted || getProblemDefinition(problem).pagedBy === 'nobody'
    ? Number.POSITIVE_INFINITY
    : (problem.afterMs ?? getProblemDefinition(problem).afterMs ?? 0);

/**
 * Converts a stored detail to advice. Most details are plain text, but the automation switch's detail quotes user
 * input, and two others may contain a command.
 */
export const toDetailAdvice = ({ reason, detail }: Pick<FailoverBlocker, 'reason' | 'detail'>): Advice => {
  const name = toProblemName(reason);
  if (name === 'SwitchForgotten') return quoted(detail);
  return name === 'NotRedundant' || name === 'StandbyDiffers' ? parseStoredAdvice(detail) : detail;
};

/** Formats a problem for a dry run or `gdf ready`. */
export const describeFinding = (problem: FailoverBlocker): Advice => {
  const level = isBlocking(problem) ? 'Would block a failover' : 'Warning';
  // A Region on a newer release may report problems that this release does not know.
  const action =
    toProblemName(problem.reason) === 'ReconcileFailed' ? '' : advice`. ${getProblemDefinition(problem).action}`;
  return advice`${level}: ${problem.reason}: ${toDetailAdvice(problem)}${action}`;
};
