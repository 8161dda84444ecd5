import { type Advice, advice, quoted } from '../../contract/advice.ts';
import type { Outcome, Run } from '../../contract/execution.ts';
import { anonymousApprover } from '../../contract/placeholders.ts';
import type { Region } from '../../contract/region.ts';
import type { RunState } from '../../contract/run-state.ts';
import type { Availability } from '../../health/availability.ts';
import { namePlaceholder } from '../../state/principal.ts';
import { formatGuardViolation } from './lines.ts';
import type { Page, PageKind } from './page.ts';

/* What the pages of all finished runs have in common. */

export interface OutcomePageInput {
  readonly outcome: Outcome;
  readonly state: RunState;
  /** Whether clients can write, based on the latest information after the run. Shown if the run changed nothing. */
  readonly availability: Availability;
  /** Where DNS points after the run has published. */
  readonly dns?: Availability['dns'];
  /** The other member Regions, which may take over next. */
  readonly otherRegions?: readonly Region[] | undefined;
  readonly outage?: string | undefined;
  readonly cooldownSeconds?: number | undefined;
  /** A game day is currently pausing writes. */
  readonly isGameDay?: boolean;
  /** How to answer another run's approval request, if one is open. */
  readonly openRequest?: Advice | undefined;
}

export type PageOpening = Pick<Page, 'clients' | 'refusal' | 'action' | 'move' | 'requests' | 'opensIncident'>;

export const getPageKind = ({ outcome, degraded }: Outcome, { mode }: Pick<Run, 'mode'>): PageKind => {
  if (outcome !== 'lossless' && outcome !== 'lossy') return outcome === 'planned' ? 'dryRun' : outcome;
  if (mode === 'switchover') return 'switchedOver';
  return degraded.length > 0 ? 'degraded' : 'failedOver';
};

export const overriddenPrefix = 'Overridden: ';

/** Formats the approval, the overridden guards and the automation switch as page lines. */
export const formatOperatorActions = ({
  waived = [],
  approvedBy,
  switchNote,
  objections: blockers,
}: Outcome): Advice[] => [
  ...(approvedBy === undefined ? [] : [quoted(formatApproval(approvedBy))]),
  ...waived.map((entry) => advice`${overriddenPrefix}${formatGuardViolation(entry)}`),
  ...(switchNote === undefined || blockers.some(({ guard }) => guard === 'AutomationOff')
    ? []
    : [quoted(`Automation switch: ${switchNote}.`)]),
];

const formatApproval = (name: string): string =>
  name === namePlaceholder || name === anonymousApprover
    ? 'Approved anonymously.'
    : `Approved by ${name} (name not verified).`;
