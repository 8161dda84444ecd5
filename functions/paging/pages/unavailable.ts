import type { ExtraObservations } from '../../advice/extra-observations.ts';
import { buildFactsFromEvidence } from '../../advice/facts-from-evidence.ts';
import { getFailoverTarget, getNextStep } from '../../advice/next-step.ts';
import type { Step, StepCode } from '../../advice/step.ts';
import { describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, advice, gdf } from '../../contract/advice.ts';
import type { Datastore } from '../../contract/config.ts';
import type { Decision, Evidence } from '../../contract/evidence.ts';
import type { Region } from '../../contract/region.ts';
import type { Guard } from '../../contract/request.ts';
import { isShardDown } from '../../decision/confirmations.ts';
import { buildOverrideInput } from '../../failover/override.ts';
import type { PassAssessment } from '../../health/assess-observation.ts';
import type { Availability } from '../../health/availability.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  buildOverrideRequest,
  formatEmptyNodesWarning,
  formatEvidence,
  formatExpectedLoss,
  formatGuardViolation,
  formatRisks,
  formatRoles,
  getChangeHeadline,
  getPromotionMove,
} from './lines.ts';
import type { OutageFacts } from './outage.ts';
import type { Page } from './page.ts';
import { buildPromotionCommand } from './run-failed.ts';

interface UnavailableFacts extends OutageFacts {
  readonly availability: Availability;
  readonly decision: Decision;
  readonly evidence: Evidence;
  /** When a failover to this Region was declined during this outage. */
  readonly declinedAt?: string | undefined;
  readonly extraObservations: ExtraObservations;
}

/**
 * The page for an outage that needs an operator: there is no evidence that clients can write, and no Region will be
 * promoted automatically.
 */
export const buildUnavailablePage = (facts: UnavailableFacts): Page => {
  const { datastore, region, outage, availability, decision, evidence, declinedAt, extraObservations } = facts;
  const { unread: readFailure } = extraObservations;
  const isPrimary = evidence.roles.here === 'PRIMARY';
  const adviceFacts = {
    ...buildFactsFromEvidence(evidence, { availability, extraObservations }),
    declinedTarget: declinedAt === undefined ? undefined : region,
  };
  const step = getNextStep(adviceFacts);
  const blockers = decision.objections.filter(({ guard }) => isAssessed(guard, evidence));
  // A run may request approval even though confirmations are missing. In that case, this guard is not the reason for
  // the hold.
  const isBlocked =
    isPrimary || blockers.some(({ guard }) => guard !== 'TooFewConfirmations' || decision.action === 'hold');
  const [firstSection = 'Holds', ...otherSections] = blockers.map(({ guard }) => guard);
  // The primary Region may name a standby, but only the standby has the evidence to offer the failover.
  const isOffer = !isPrimary && getFailoverTarget(adviceFacts) !== undefined;
  const override = buildOverrideInput({ datastore, decision, evidence });
  const opening = {
    headline: getChangeHeadline(evidence),
    clients: availability,
    refusal: adviceFacts.availability.refusal,
    action: describeStepIfAny(step),
  };
  const page = { kind: 'held', datastore, region, outage, ...opening } as const;
  const section = sectionByCause[step.code];
  if (section) return { ...page, facts: formatRoles(evidence), runbookSections: [section] };
  return {
    ...page,
    facts: [
      ...(readFailure === undefined ? [] : [withFullStop(`The cache in ${region} could not be read: ${readFailure}`)]),
      ...(isPrimary
        ? [...listRepairAlternative(step, facts), ...listRepairWarnings(step, region)]
        : formatFailoverImpact(evidence)),
      ...(isBlocked ? [] : [explainInaction(declinedAt)]),
      ...blockers.map(formatGuardViolation),
    ],
    details: formatReconcileEvidence(evidence),
    move: isOffer ? getPromotionMove('offered', evidence) : undefined,
    requests: isOffer ? [buildOverrideRequest(region, override, { isOutage: true, step: step.code, evidence })] : [],
    runbookSections: [firstSection, ...otherSections],
  };
};

/** A failover would not fix any of these causes, so their pages omit the failover guards and the expected loss. */
const sectionByCause: Partial<Record<StepCode, string>> = {
  FreeMemory: 'CacheFull',
  CloseConnections: 'CacheFull',
  CorrectLogin: 'PrimaryOutOfReach',
  RemoveDatastore: 'NotAMember',
};

/** A Region that cannot determine its role may be the primary itself, so its promotion is not assessed. */
const isAssessed = (guard: Guard, evidence: Evidence): boolean =>
  isRoleUnknown(evidence) ? guard === 'RolesUnclear' : guard !== 'TooFewConfirmations' || hasExternalEvidence(evidence);

/** `Reconcile` queries the witness and the client alarms only after replication has stopped. */
const hasExternalEvidence = ({ roles, dataArriving, badSince }: Evidence): boolean =>
  roles.here === 'SECONDARY' && (badSince !== undefined || dataArriving.verdict === 'stopped');

/** Formats the evidence that `Reconcile` has collected. */
export const formatReconcileEvidence = (evidence: Evidence): string[] => {
  if (isRoleUnknown(evidence)) return formatRoles(evidence);
  return hasExternalEvidence(evidence)
    ? formatEvidence(evidence)
    : formatEvidence({ ...evidence, confirmations: evidence.confirmations.filter(({ by }) => by === 'ownReach') });
};

/** Describes the risks and the expected loss of a failover, based on the evidence that `Reconcile` has. */
export const formatFailoverImpact = (evidence: Evidence): Advice[] =>
  isRoleUnknown(evidence) || evidence.roles.here === 'PRIMARY'
    ? []
    : [
        ...formatExpectedLoss(evidence),
        ...(hasExternalEvidence(evidence) || isShardDown(evidence) ? formatRisks(evidence) : []),
      ];

const isRoleUnknown = ({ roles, separated }: Evidence): boolean => roles.here === 'unknown' && separated === undefined;

/** The standby's page may never arrive, so the primary Region's page also leads to the failover. */
const listRepairAlternative = (step: Step, { datastore, region }: OutageFacts): Advice[] => {
  const repair = `To recover without a failover, repair the cluster in ${region}.`;
  if (step.code !== 'FailOver') return step.code === 'RepairStandby' ? [repair] : [];
  return [
    advice`To see whether ${step.region} has requested approval, and how to fail over, run: ${gdfCommand('status', datastore)}`,
    repair,
  ];
};

/** Another Region may have the last copy of the data, and would lose it when the primary's nodes are replaced. */
const listRepairWarnings = ({ code }: Step, region: Region): string[] => {
  if (code === 'CheckSeparated' || code === 'AskClients') return [];
  return code === 'RepairOnlyCluster'
    ? ['Warning: new nodes start empty.']
    : [
        formatEmptyNodesWarning(region),
        'If only the other Regions have the data, save it from there before you replace nodes.',
      ];
};

/** Explains why no Region was promoted even though `Reconcile` finds no blocking guard. */
const explainInaction = (declinedAt: string | undefined): Advice =>
  declinedAt !== undefined
    ? `The failover was declined at ${formatTime(declinedAt)}. You will be asked again later.`
    : advice`The last run did not fail over. Run \`${gdf('history')}\` to see why.`;

interface ReconcileFailure extends PassAssessment {
  readonly datastore: string;
  readonly region: Region;
  readonly failure: { readonly since: string; readonly reason: string; readonly detail: string };
  readonly settings: Datastore;
  readonly extraObservations: ExtraObservations;
}

/**
 * The page for a Region that cannot promote or publish because `Reconcile` keeps failing, while there is no evidence
 * that clients can write.
 */
export const buildReconcileFailingPage = (facts: ReconcileFailure): Page => {
  const { datastore, region, health, evidence, failure, settings } = facts;
  const { availability } = health;
  const adviceFacts = buildFactsFromEvidence(evidence, { availability, extraObservations: facts.extraObservations });
  return {
    kind: 'failed',
    datastore,
    region,
    headline: 'this Region cannot fail over',
    clients: availability,
    refusal: adviceFacts.availability.refusal,
    action: describeStepIfAny(getNextStep(adviceFacts)),
    move: getFailoverTarget(adviceFacts) ? getPromotionMove('offered', evidence) : undefined,
    facts: [
      `Reconcile has been failing since ${formatTime(failure.since)}. Until it recovers, ${region} cannot promote its cluster or update its endpoint.`,
      withFullStop(`${failure.reason}: ${failure.detail}`),
      // A cluster that has left the Global Datastore has its own heartbeat, which proves nothing about replication.
      ...(evidence.roles.here === 'PRIMARY' || evidence.isLeaving
        ? []
        : formatExpectedLoss({ ...evidence, confirmations: [] })),
    ],
    // The witness and the client alarms were not queried, and the state that `Probe` stores cannot be read.
    details: formatEvidence({ ...evidence, confirmations: [] }),
    commands: getFailoverTarget(adviceFacts)
      ? [
          {
            label: `To promote ${region} manually, once you have confirmed that the primary is lost`,
            condition: 'once',
            command: buildPromotionCommand(settings, region),
          },
        ]
      : [],
    runbookSections: ['reconcile-failing', 'Break glass'],
    opensKey: 'HELP',
  };
};
