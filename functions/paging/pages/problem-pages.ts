import { advice, aws, withStatement } from '../../contract/advice.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { Intent } from '../../contract/journal.ts';
import type { Cooldown, PageMove } from '../../contract/page.ts';
import { isPromotionLate } from '../../failover/outcome.ts';
import type { Availability } from '../../health/availability.ts';
import {
  getAlertName,
  getProblemDefinition,
  getRunbookHeading,
  isPagedDaily,
  opensIncident,
  type Problem,
  toDetailAdvice,
} from '../../problems/problem.ts';
import { getDnsAction } from '../../publication/dns-advice.ts';
import { findQuotedErrorCode } from '../../shared/redis-errors.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { getOwnerExecutionArn } from '../../state/lock.ts';
import type { DatastoreContext, Observation } from '../../state/observation.ts';
import { buildAcknowledgeCommand } from './acknowledge-command.ts';
import { formatTaggedTime } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  buildWritableStatus,
  formatRebuildSteps,
  ignoreApprovalAdvice,
  notifyDataOwnersAdvice,
  repopulateAdvice,
  unknownLossStatement,
} from './lines.ts';
import type { Page } from './page.ts';

interface PageContext extends Pick<Page, 'region' | 'outage'> {
  readonly datastore: string;
  readonly availability: Availability;
}

/** The page for a problem that only an operator can resolve. */
export const buildProblemPage = ({ availability, ...context }: PageContext, problem: Problem): Page => {
  const { reason, error, detail, details, requests } = problem;
  const { summary, changed, causes, action: defaultAction } = getProblemDefinition(problem);
  const { action = defaultAction } = problem;
  const isSeparated = reason === 'Separated';
  const dnsAdvice = getDnsAction(availability.dns);
  // Clients that cannot write take priority over a reminder, unless the reminder identifies the cause.
  const isLowerPriority = dnsAdvice !== undefined && isPagedDaily(problem) && causes !== 'dns' && causes !== 'record';
  const problemLine = `${isLowerPriority ? 'Another problem' : 'Problem'}: ${summary}${error ? ` with ${error}` : ''}.`;
  return {
    kind: 'difference',
    ...context,
    headline: error ?? reason,
    clients: availability,
    summary: problemLine,
    // `availability` describes the published cache, not a primary that has yet to be published.
    refusal: reason === 'TakesNoWrites' ? findQuotedErrorCode(detail) : undefined,
    action: ((isLowerPriority || reason === 'RecordNotChanged') && dnsAdvice) || action,
    facts: [
      toDetailAdvice({ reason, detail: withFullStop(`${error ?? reason}: ${detail}`) }),
      ...(isLowerPriority ? [advice`To fix this problem: ${action}`] : []),
      ...(changed === undefined ? [] : [changed]),
      ...(problem.facts ?? []),
    ],
    details: isSeparated ? formatRebuildSteps({ ...context, region: 'the separated Region' }) : details,
    requests,
    commands: [
      ...(problem.commands ?? []),
      {
        label: 'To check the current state',
        gdf: gdfCommand('status', context.datastore),
        command: aws(`elasticache describe-global-replication-groups --show-member-info --region ${context.region}`),
      },
    ],
    runbookSections: [getRunbookHeading(reason), ...(isSeparated ? [rebuildSection] : [])],
    opensKey: `DIFFERENCE/${getAlertName(problem)}`,
    opensIncident: opensIncident(problem),
  };
};

/** The page for a journal that is up to date again after it was lost or restored from a backup. */
export const buildJournalRecoveredPage = (
  { name, localRegion: region }: Pick<DatastoreContext, 'name' | 'localRegion'>,
  detail: string,
): Page => ({
  kind: 'over',
  datastore: name,
  region,
  headline: 'JournalBehind resolved',
  clients: buildWritableStatus(region),
  facts: [withFullStop(`JournalBehind: ${detail}`), `${region} has been republished with a new epoch.`],
  runbookSections: ['JournalBehind'],
});

/**
 * The page for a promotion that `Reconcile` completed because the run ended before it could page. `lostKeys` is the
 * evidence that the new primary restarted with no data.
 */
export const buildPromotionCompletedPage = (
  {
    name,
    localRegion: region,
    datastore,
    dns,
    readAt,
  }: Pick<Observation, 'name' | 'localRegion' | 'datastore' | 'readAt'> & Pick<Availability, 'dns'>,
  { kind, from, owner, calledAt, fence, epoch }: Intent,
  lostKeys?: string,
): Page => {
  const mayHaveLostWrites = kind === 'switchover' && (fence !== undefined || isPromotionLate(calledAt, readAt));
  const cooldown = { promotedAt: calledAt, cooldownSeconds: datastore.policy.cooldown };
  return {
    kind: kind === 'switchover' ? 'switchedOver' : 'failedOver',
    datastore: name,
    region,
    clients: buildWritableStatus(region, dns),
    action:
      lostKeys === undefined
        ? (getDnsAction(dns) ?? (mayHaveLostWrites ? notifyDataOwnersAdvice : undefined))
        : repopulateAdvice,
    move: { stage: 'done', from, to: region, cooldown: kind === 'switchover' ? undefined : cooldown },
    facts: [
      withStatement(
        'RunEnded',
        `The promotion was requested at ${formatTime(calledAt)}. The run ended early, so Reconcile completed the remaining steps.`,
      ),
      ...(lostKeys === undefined ? [] : [withStatement('AllLost', `The cache has lost its data: ${lostKeys}.`)]),
      ...(kind === 'switchover'
        ? [
            advice`Writes that ${from} acknowledged after about ${formatTaggedTime('LostSince', fence?.raisedAt ?? calledAt)} may be lost.`,
            ...(fence ? ['The write pause ended within 15 s of the end of that run.'] : []),
          ]
        : [
            withStatement(
              'LossOpen',
              `Acknowledged writes that had not replicated from ${from} may be lost. The number is unknown.`,
            ),
            ignoreApprovalAdvice,
          ]),
    ],
    commands:
      kind === 'promote'
        ? [
            {
              label: 'If this failover was justified, you can end the cooldown',
              condition: 'if',
              ...buildAcknowledgeCommand({ datastore: name, region, epoch, promotedAt: calledAt }),
            },
          ]
        : [],
    execution: getOwnerExecutionArn(owner),
    runbookSections: ['After it is over'],
    opensIncident: mayHaveLostWrites,
  };
};

/** The page for a Region that was promoted outside the orchestrator, after `Reconcile` has published its endpoint. */
export const buildAdoptedPage = (
  { availability, from, ...context }: PageContext & Pick<PageMove, 'from'>,
  { epoch, ...cooldown }: Cooldown & { readonly epoch: Epoch },
): Page => {
  const { promotedAt } = cooldown;
  return {
    kind: 'adopted',
    ...context,
    headline: 'the primary was moved',
    clients: availability,
    action:
      getDnsAction(availability.dns) ??
      'If you did not move the primary, find out who did. If the change was intended, end the cooldown.',
    move: { stage: 'done', from, to: context.region, cooldown },
    facts: [
      unknownLossStatement,
      `Reconcile published ${context.region} at ${formatTime(promotedAt)}. Until then, its parameter pointed clients to the old primary.`,
      `Reconcile has no record of a run that promoted ${context.region}.`,
    ],
    commands: [{ label: 'To end the cooldown', ...buildAcknowledgeCommand({ ...context, epoch, promotedAt }) }],
    runbookSections: ['CoolingDown'],
  };
};

/**
 * The page for a run that failed while clients could write, once no change is in progress. The run may have failed
 * after its promotion.
 */
export const buildWritableAfterFailurePage = ({
  failure,
  availability,
  ...facts
}: PageContext & { readonly failure: string }): Page => ({
  kind: 'over',
  ...facts,
  headline: `writable after ${failure}`,
  clients: availability,
  facts: [
    `An earlier run failed with ${failure}. No change is in progress now.`,
    'The primary may have moved despite the failure. Retry the run only if the primary is not where you want it.',
  ],
  runbookSections: ['Failures'],
});
