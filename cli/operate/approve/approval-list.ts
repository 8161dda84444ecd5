import { print } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { checkSecondApprover } from '../../../functions/decision/approval-response.ts';
import { getReportedLossMs } from '../../../functions/decision/data-loss.ts';
import { evaluateAvailability } from '../../../functions/health/availability.ts';
import { getSignalsFromEvidence } from '../../../functions/health/signals.ts';
import { findStandbyHost, getDnsWarning } from '../../../functions/paging/lead/dns-warning.ts';
import { describeGameDayPause } from '../../../functions/paging/lead/game-day.ts';
import { formatRisks, getPromotionMove } from '../../../functions/paging/pages/lines.ts';
import {
  describeUnconfiguredConfirmation,
  isUnconfiguredConfirmation,
} from '../../../functions/paging/pages/unconfigured-confirmation.ts';
import { mayBeLockout } from '../../../functions/shared/cache-timeout.ts';
import { formatUpperBound } from '../../../functions/shared/time.ts';
import { getWritablePrimaryWarning } from '../../inspect/datastore/current-availability.ts';
import { listIdleWarnings } from '../../inspect/services/service-status.ts';
import { gdf } from '../../output/programs.ts';
import { availabilityLabels, type Line, table } from '../../output/text.ts';
import { formatRequestAge, type PendingApproval } from './pending-approvals.ts';

/** The reason why `approve --all` leaves a request pending. */
type SkipReason = 'Separation' | 'SeveralRegions' | 'SamePerson' | 'PrimaryTakesWrites';

/** A pending request and, if it will be skipped, the reason. */
export interface ApprovalListEntry {
  readonly approval: PendingApproval;
  readonly leftOpen: SkipReason | undefined;
}

/** Determines which pending requests this operator can respond to in bulk. Anyone can decline all of them. Pure. */
export const buildApprovalList = (
  approvals: readonly PendingApproval[],
  { by, decline }: { readonly by: string; readonly decline?: true | undefined },
): readonly ApprovalListEntry[] =>
  approvals.map((approval) => ({
    approval,
    leftOpen: decline ? undefined : findSkipReason(approval, { approvals, by }),
  }));

const findSkipReason = (
  { request: { asked: details }, state: { run, assessment }, clients }: PendingApproval,
  { approvals, by }: { readonly approvals: readonly PendingApproval[]; readonly by: string },
): SkipReason | undefined => {
  if (details.action === 'separate') return 'Separation';
  if (approvals.filter(({ request }) => request.asked.datastore === details.datastore).length > 1)
    return 'SeveralRegions';
  if (checkSecondApprover({ run, requestedTerms: details }, { by }) !== undefined) return 'SamePerson';
  // An operator who overrode DataStillArriving intends to replace a writable primary, so that request is not skipped.
  const isIntentional = assessment?.decision.waived.some(({ guard }) => guard === 'DataStillArriving');
  return clients.state === 'served' && !isIntentional ? 'PrimaryTakesWrites' : undefined;
};

/**
 * Formats the primaries that are accepting writes, a table of the requests to respond to, the risks listed in their
 * pages, and the requests that will remain pending. Pure.
 */
export const formatApprovalList = (
  list: readonly ApprovalListEntry[],
  { config, flags, now }: { readonly config: Config; readonly flags: string; readonly now: number },
): readonly Line[] => {
  const approvals = list.flatMap(({ approval, leftOpen: skipReason }) => (skipReason ? [] : [approval]));
  const risks = Map.groupBy(
    approvals.flatMap((approval) =>
      [...listDnsWarnings(approval, config), ...listRisks(approval, now)].map((risk) => ({
        risk,
        name: approval.request.asked.datastore,
      })),
    ),
    ({ risk }) => risk,
  );
  const titles = [
    'DATASTORE',
    'CLIENTS NOW',
    'REQUESTED',
    'CLIENTS AT REQUEST',
    'ACTION',
    'WRITES LOST',
    'GUARDS TO OVERRIDE',
  ];
  const rows = approvals.map((approval) => toRow(approval, now));
  const writableWarnings = list.flatMap(({ approval: { request, clients } }) =>
    getWritablePrimaryWarning(request.asked, clients),
  );
  return [
    ...(writableWarnings.length > 0 ? [...writableWarnings, ''] : []),
    ...(rows.length > 0 ? [...table(titles, rows), ''] : []),
    ...[...risks].map(([risk, group]) => `${group.map(({ name }) => name).join(', ')}: ${risk}`),
    ...list.flatMap(({ approval, leftOpen: skipReason }) =>
      skipReason ? [{ text: describeSkip(approval, skipReason, flags), style: 'warn' as const }] : [],
    ),
  ];
};

const listDnsWarnings = ({ region, request, state, endpoints }: PendingApproval, config: Config): readonly string[] => {
  const datastore = config.datastores[request.asked.datastore];
  const move = getPromotionMove('offered', state.assessment?.evidence);
  const warning = datastore && move && getDnsWarning(datastore, { ...move, host: findStandbyHost(endpoints, region) });
  return warning ? [print(config, warning)] : [];
};

const listRisks = (
  { region, request, gameDayPause, idleServices, restartBlockers = [], state: { assessment } }: PendingApproval,
  now: number,
): readonly string[] => {
  const { evidence } = assessment ?? {};
  const replacesConfirmation =
    evidence && request.asked.waives.some((guard) => isUnconfiguredConfirmation(guard, evidence));
  return [
    ...describeGameDayPause(gameDayPause, now),
    ...(replacesConfirmation ? [describeUnconfiguredConfirmation(evidence, 'your approval takes its place')] : []),
    ...(evidence ? formatRisks(evidence) : []),
    ...listIdleWarnings(region, idleServices),
    ...restartBlockers,
  ];
};

const toRow = (
  { request, request: { asked: details }, state: { assessment }, clients }: PendingApproval,
  now: number,
): readonly string[] => [
  details.datastore,
  availabilityLabels[mayBeLockout(clients) ? 'unknown' : clients.state],
  formatRequestAge(request, now),
  availabilityLabels[assessment ? evaluateAvailability(getSignalsFromEvidence(assessment.evidence)).state : 'unknown'],
  `${details.action} ${details.target}`,
  formatLoss(assessment && getReportedLossMs(assessment.evidence), details.lossBoundMs),
  [...new Set([...details.waives, ...(assessment?.decision.waived ?? []).map(({ guard }) => guard)])]
    .map((guard) =>
      assessment && isUnconfiguredConfirmation(guard, assessment.evidence) ? `${guard} (expected)` : guard,
    )
    .join(', ') || 'none',
];

/** The estimate is the figure in the page. An approval allows that much plus the policy's `lossLimit`. */
const formatLoss = (expectedMs: number | undefined, allowedMs: number | 'unknown'): string => {
  if (allowedMs === 'unknown') return 'unknown';
  const limit = `at most ${formatUpperBound(allowedMs)}`;
  return expectedMs === undefined ? limit : `about ${formatUpperBound(expectedMs)}, ${limit}`;
};

const describeSkip = (
  { region, request: { asked: details } }: PendingApproval,
  reason: SkipReason,
  flags: string,
): string => {
  const singleCommand = `${gdf} approve ${details.datastore} --region ${region}${flags}`;
  const reasons: Readonly<Record<SkipReason, string>> = {
    Separation: `A separation cannot be undone. Review it first: ${singleCommand}`,
    SeveralRegions: `Several Regions have requested approval, but only one can take over. For ${region}: ${singleCommand}`,
    SamePerson: 'You started this run, so someone else must approve it.',
    PrimaryTakesWrites: `Its primary is accepting writes. To replace it anyway: ${singleCommand}`,
  };
  return `${details.datastore} remains pending. ${reasons[reason]}`;
};
