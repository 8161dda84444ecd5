import { type Advice, advice, aws, gdf, runbookSection, withStatement } from '../../contract/advice.ts';
import type { Datastore } from '../../contract/config.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import { parseCause } from '../../contract/error-code.ts';
import { type Intent, isPromotion } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import type { CaughtError, RunState } from '../../contract/run-state.ts';
import { type Availability, evaluateAvailability } from '../../health/availability.ts';
import { getSignalsFromEvidence } from '../../health/signals.ts';
import { getSignalsAtClose, type LaterChecks } from '../../health/signals-at-close.ts';
import { isDenial, isThrottled } from '../../shared/call-result.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { describeCaughtError, isSafeToRetry } from '../../shared/errors.ts';
import { findQuotedErrorCode } from '../../shared/redis-errors.ts';
import { otherErrorSection } from '../../shared/runbook-link.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { gdfCommand } from './gdf-command.ts';
import { formatEmptyNodesWarning } from './lines.ts';
import type { Page, PageCommand } from './page.ts';

interface RunFailurePageInput {
  readonly region: string;
  readonly execution: string;
  readonly datastore: string | undefined;
  readonly error: CaughtError;
  /** The advice for one of the orchestrator's own errors. Other errors have none, and share one runbook section. */
  readonly remedy: Advice | undefined;
  /** `malformed` names the members that were left out because they did not parse. */
  readonly state: Partial<RunState> & { readonly malformed?: readonly string[] | undefined };
  /** The call that this run recorded in the journal, if any, or `unreadable` if the journal could not be read. */
  readonly intent: Intent | undefined | 'unreadable';
  /** When clients could write again, if the outage has ended. */
  readonly recoveredAt?: string | undefined;
  readonly later?: LaterChecks | undefined;
  readonly now: Date;
  /** The AWS CLI command that promotes this Region without the orchestrator. */
  readonly manualPromotion?: Advice | undefined;
  /** The AWS CLI command that separates this Region without the orchestrator. */
  readonly lastResort?: Advice | undefined;
  /** When the outage began, if there is one. */
  readonly outage?: string | undefined;
}

/** The page for a failed run: what was done, what was not done, and what to do next. */
export const buildRunFailurePage = (facts: RunFailurePageInput): Page => {
  const { region, execution, datastore, error, remedy, outage, state } = facts;
  const hasRecovered = hasRecoveredWithoutRun(facts);
  // A switchover moves a healthy primary, so outage advice would do harm.
  const isSwitchover = state.run?.trigger === 'planned';
  const availability = getAvailabilityAfterFailure(facts);
  const mustWait = wasDenied(facts) || isInProgress(facts);
  return {
    kind: hasRecovered ? 'over' : 'failed',
    datastore,
    region,
    outage,
    headline: hasRecovered ? `a run ended with ${error.Error}` : error.Error,
    clients: availability,
    refusal: findQuotedErrorCode(describeCaughtError(error)),
    action: hasRecovered ? undefined : getNextAction(facts, isSwitchover),
    move: getMove(facts),
    facts: [
      withFullStop(
        `The ${isSwitchover ? 'switchover' : isAdoption(facts.intent) ? 'run' : 'failover'} failed. ${wasDenied(facts) ? `${error.Error}: IAM denied the call` : toSentence(describeCaughtError(error))}`,
      ),
      ...listEmptyNodeWarnings(facts),
      ...describeProgress(facts),
      ...(state.malformed?.length
        ? [`This page is incomplete, because the run's state is malformed: ${state.malformed.join(', ')}.`]
        : []),
    ],
    // A denial message contains three ARNs, so it goes in the details.
    details: wasDenied(facts) ? [describeCaughtError(error)] : [],
    requests:
      datastore === undefined || hasRecovered
        ? []
        : [
            isSwitchover && !failedAfterPromotion(error) && !isVerified(facts.intent)
              ? {
                  label: 'To try again, if the primary did not move',
                  condition: 'if',
                  region,
                  input: { datastore, mode: 'switchover' },
                }
              : {
                  label: `${mustWait ? `To publish the endpoint in ${region} once it is the primary` : `To retry, or to publish the endpoint in ${region} if it is already the primary`}`,
                  purpose: 'PointClients',
                  condition: mustWait ? 'once' : 'if',
                  region,
                  input: { datastore },
                },
          ],
    commands: listCommands(facts, { isNeeded: !hasRecovered && !isSwitchover }),
    execution,
    runbookSections: [remedy === undefined ? otherErrorSection : error.Error],
  };
};

/**
 * After a successful promotion, clients move as soon as this Region's endpoint is published, unless another Region has
 * replaced it.
 */
const getMove = ({ region: to, error, intent }: RunFailurePageInput): Page['move'] => {
  if (error.Error === 'AnotherRegionPromoted' || !(failedAfterPromotion(error) || isVerified(intent))) return undefined;
  return { stage: typeof intent === 'object' && intent.publishedAt ? 'done' : 'offered', to };
};

/** `isNeeded` means that this Region may still have to take over. */
const listCommands = (facts: RunFailurePageInput, { isNeeded }: { readonly isNeeded: boolean }): Page['commands'] => {
  const { region, error, state, intent, manualPromotion: manualPromotionCommand, lastResort } = facts;
  const describeCommand = aws(`elasticache describe-global-replication-groups --show-member-info --region ${region}`);
  const status = facts.datastore && gdfCommand('status', facts.datastore);
  const commands: PageCommand[] = [{ label: 'To check the current state', gdf: status, command: describeCommand }];
  if (!isNeeded) return commands;
  if (
    manualPromotionCommand &&
    !isInProgress(facts) &&
    !wasRecordLost(facts) &&
    !failedAfterPromotion(error) &&
    !isVerified(intent)
  ) {
    const label = wasDenied(facts)
      ? `To promote ${region} with your own credentials`
      : `Only if ${region} must take over and every run fails`;
    commands.push({ label: advice`${label} (${runbookSection('Break glass')})`, command: manualPromotionCommand });
  }
  if (lastResort && !wasDenied(facts) && mayNeedSeparation(error, state)) {
    const label = advice`As a last resort, if ${region} must accept writes but still rejects a test write (${runbookSection('Last resort: separate')}). This breaks up the Global Datastore and cannot be undone. If the old primary is still running, it will keep accepting writes`;
    commands.push({ label, command: lastResort });
  }
  return commands;
};

const getNextAction = (facts: RunFailurePageInput, isSwitchover: boolean): Advice => {
  const { region, datastore, error, intent, remedy } = facts;
  // `gdf status` shows the roles only for a single datastore.
  const status = gdf(['status', datastore].join(' ').trim());
  if (wasDenied(facts))
    return isSwitchover
      ? 'Fix the IAM denial shown below, which would also block a failover. Then retry the switchover.'
      : `Promote ${region} manually with the last command below, because IAM denied the automatic call. Reconcile will then move the clients.`;
  if (isSwitchover && !failedAfterPromotion(error) && !isVerified(intent))
    return advice`Run \`${status}\` to see where the primary is. Reconcile will publish it within minutes. If it did not move, you can retry the switchover.`;
  if (isSwitchover && error.Error === 'PrimaryCameBackEmpty')
    return `Repopulate the cache: ${region} has lost its data, and the loss replicates to the old primary. Reconcile is moving the clients to ${region}.`;
  if (wasRecordLost(facts) && error.Error === 'PromotionNotCalled')
    return advice`Wait until \`${status}\` shows ${region} as the primary. Then run the first command below, unless a page has reported the end of the outage.`;
  if (isOnlyApiLagging(error))
    return `Wait: ${region} is accepting writes, and Reconcile will publish it when ElastiCache reports the new roles. If clients cannot wait and no other Region has been promoted, point them to ${region} manually.`;
  return remedy ?? advice`Review the cause below and check the state with \`${gdf('status')}\`.`;
};

const isOnlyApiLagging = (error: CaughtError): boolean =>
  error.Error === 'PromotionTimedOut' && parseCause(error).code === 'TakesWrites';

/** Whether IAM denied the promotion call. */
const wasDenied = ({ error, state }: RunFailurePageInput): boolean =>
  error.Error === 'PromotionRefused' && isDenial(state.promotionError?.Error);

/** Whether ElastiCache rejected or throttled the promotion call. */
const wasRejected = ({ Error: name }: CaughtError): boolean =>
  name === 'PromotionRefused' || name === 'PromotionThrottled';

/** Whether ElastiCache has accepted the promotion call but not finished it. Another call would not help. */
const isInProgress = ({ error, state }: RunFailurePageInput): boolean =>
  error.Error === 'PromotionTimedOut' && state.promotion?.outcome === 'requested';

/** Whether the promotion succeeded and the new primary failed afterwards. */
const failedAfterPromotion = ({ Error: name }: CaughtError): boolean =>
  name === 'PrimaryTakesNoWrites' || name === 'PrimaryCameBackEmpty';

/** Whether this Region was already the primary, so the run only had to publish its endpoint. */
const isAdoption = (intent: RunFailurePageInput['intent']): boolean =>
  intent !== 'unreadable' && intent?.kind === 'adopt';

/**
 * Whether the run made the promotion call but the journal has no record of it, because the record was lost, restored or
 * replaced.
 */
const wasRecordLost = ({ intent, state }: RunFailurePageInput): boolean =>
  intent === undefined && state.promotion?.outcome === 'requested';

const isVerified = (intent: RunFailurePageInput['intent']): boolean =>
  intent !== undefined && intent !== 'unreadable' && intent.verifiedAt !== undefined;

/** Whether clients recovered without this run, which did not promote any Region that accepts writes. */
export const hasRecoveredWithoutRun = ({
  recoveredAt,
  intent,
}: Pick<RunFailurePageInput, 'recoveredAt' | 'intent'>): boolean =>
  recoveredAt !== undefined && (intent === undefined || (intent !== 'unreadable' && !intent.verifiedAt));

/**
 * Determines whether clients can write after the failed run. The run's last assessment is valid only until the
 * promotion call.
 */
const getAvailabilityAfterFailure = (facts: RunFailurePageInput): Availability => {
  const { region, intent, state, error, recoveredAt: servedSince, now } = facts;
  const recoveredAt = hasRecoveredWithoutRun(facts) ? servedSince : undefined;
  const recordedIntent = recoveredAt !== undefined || intent === 'unreadable' ? undefined : intent;
  if (recordedIntent?.verifiedAt && error.Error === 'AnotherRegionPromoted')
    return { state: 'unknown', detail: `${region} accepted writes, but another Region is now the primary` };
  if (recordedIntent?.verifiedAt)
    return {
      state: 'unknown',
      detail: recordedIntent.publishedAt
        ? `${region} is the primary and is published, but the last check failed`
        : `${region} accepts writes but may not be published yet`,
    };
  if (recordedIntent === undefined || !failedAfterPromotion(error)) {
    const lastKnown = evaluateAvailability(getSignalsAtClose(state.assessment, { ...facts.later, recoveredAt, now }));
    return recoveredAt === undefined ? discountAfterPromotionCall(lastKnown, facts) : lastKnown;
  }
  const detail = `${region} is the primary but ${error.Error === 'PrimaryTakesNoWrites' ? 'does not accept writes' : 'was not published, because it has lost its keys'}`;
  // If this run did not promote the primary, the orchestrator's functions may simply be unable to reach it.
  if (isAdoption(recordedIntent))
    return { state: 'unknown', detail: `${region} is the primary, but no test write has succeeded` };
  // An old primary that was still available keeps accepting writes until it is demoted.
  return state.assessment &&
    evaluateAvailability(getSignalsFromEvidence(state.assessment.evidence)).state === 'unserved'
    ? { state: 'unserved', detail }
    : { state: 'unknown', detail: `${detail}; ${recordedIntent.from} may still be accepting writes` };
};

/** Clients cannot write while the primary moves, so evidence from before the promotion call is out of date. */
const discountAfterPromotionCall = (lastKnown: Availability, facts: RunFailurePageInput): Availability => {
  const { intent } = facts;
  const mayBePromoting =
    intent === 'unreadable' ||
    wasRecordLost(facts) ||
    (intent !== undefined && isPromotion(intent) && !wasRejected(facts.error));
  return lastKnown.state === 'served' && mayBePromoting
    ? {
        state: 'unknown',
        detail: `the last check found that ${lastKnown.detail}, but a promotion may have been requested since`,
      }
    : lastKnown;
};

/** Replacement nodes start empty, and a secondary replicates its primary even if the primary is empty. */
const listEmptyNodeWarnings = ({ error, intent, region, state }: RunFailurePageInput): string[] => {
  // After a switchover, the old primary is healthy and has already replicated the empty cache.
  const isLossReplicated = state.run?.trigger === 'planned' && error.Error === 'PrimaryCameBackEmpty';
  if (!failedAfterPromotion(error) || isLossReplicated) return [];
  if (isAdoption(intent))
    return [
      formatEmptyNodesWarning(region),
      'If another Region has the data, fail over to it before you replace nodes.',
    ];
  const from = intent !== undefined && intent !== 'unreadable' ? intent.from : 'the old primary';
  return [
    formatEmptyNodesWarning(region, from),
    `If only ${from} has the data, save it from there before you replace nodes.`,
  ];
};

/**
 * Whether a separation is the only option left. It is irreversible, so it is not offered while anything else might
 * work: after a throttled call, after a guard blocked the final check, or while a call's result is still unknown.
 */
const mayNeedSeparation = (
  error: CaughtError,
  { promotionError, separationError }: RunFailurePageInput['state'],
): boolean => {
  const { code } = parseCause(error);
  if (code === 'OwnApiUnread' || code === 'TakesWrites' || code === 'SecondSeparation') return false;
  if (error.Error === 'PromotionTimedOut') return true;
  if (error.Error === 'PromotionRefused') return !isSafeToRetry(promotionError?.Error);
  if (error.Error !== 'SeparationNotCalled' && error.Error !== 'SeparationRefused') return false;
  return separationError?.Error !== 'PlanChanged' && !isThrottled({ name: separationError?.Error });
};

/**
 * The AWS CLI command that promotes a Region's member without the orchestrator. `Reconcile` publishes the endpoint
 * afterwards.
 */
export const buildPromotionCommand = (
  { globalReplicationGroupId, replicationGroups }: Datastore,
  region: Region,
): Advice =>
  aws(
    `elasticache failover-global-replication-group --region ${region} --global-replication-group-id ${globalReplicationGroupId} --primary-region ${region} --primary-replication-group-id ${getReplicationGroupId({ replicationGroups }, region)}`,
  );

const describeCallResult = ({ error, intent, state }: RunFailurePageInput): Advice => {
  if (failedAfterPromotion(error) || isVerified(intent)) return withStatement('Moved', 'succeeded');
  if (wasRejected(error)) return 'had no effect';
  return state.promotion ? 'was accepted' : 'may or may not have been sent';
};

const dnsOutcomes = { changed: 'changed', 'already-so': 'already correct', 'not-configured': 'not configured' };

const describeProgress = (facts: RunFailurePageInput): Advice[] => {
  const { region, intent, state } = facts;
  if (intent === 'unreadable') return ['The journal cannot be read, so a promotion may have been requested.'];
  if (state.promotion && wasRecordLost(facts))
    return [
      `ElastiCache accepted the promotion of ${region} at ${formatTime(state.promotion.calledAt)}.`,
      'The journal has lost its record of that call, so the result is unknown.',
    ];
  if (!intent) return state.malformed?.length ? [] : ['This run did not promote a cluster or publish an endpoint.'];
  const { to, calledAt, separateCalledAt, verifiedAt, publishedAt } = intent;
  const [parameters, dns] = state.publication ?? [];
  const withoutResult = state.malformed?.includes('publication') ? 'unknown' : 'not changed';
  const parameterStatus = parameters && 'failed' in parameters ? `failed (${parameters.failed.Error})` : withoutResult;
  const epoch = `epoch ${formatEpoch(intent.epoch)}`;
  const testWriteStatus = isOnlyApiLagging(facts.error) ? 'passed' : 'none has passed yet';
  return [
    intent.kind === 'adopt'
      ? `${to} was already the primary. This run used ${epoch}.`
      : advice`Promotion of ${to}: the call at ${formatTime(calledAt)} ${describeCallResult(facts)} (${epoch}).`,
    ...(separateCalledAt
      ? [`Separation of ${to}: the call at ${formatTime(separateCalledAt)} may or may not have been sent.`]
      : []),
    `Test write in ${to}: ${verifiedAt ? `passed at ${formatTime(verifiedAt)}` : testWriteStatus}.`,
    `Parameter: ${publishedAt ? `published at ${formatTime(publishedAt)}` : parameterStatus}.`,
    `DNS record: ${!dns ? withoutResult : 'failed' in dns ? `failed (${dns.failed.Error})` : dnsOutcomes[dns.outcome]}.`,
  ];
};
