import { buildFactsFromEvidence } from '../../advice/facts-from-evidence.ts';
import { findFailoverAlternative, getNextStep } from '../../advice/next-step.ts';
import { describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, advice, aws, machineName, quoted } from '../../contract/advice.ts';
import type { ApprovalRequest, ApprovalTerms } from '../../contract/approval.ts';
import type { Assessment, Run } from '../../contract/execution.ts';
import { names } from '../../contract/names.ts';
import { discardPlaceholder, namePlaceholder, reasonPlaceholder } from '../../contract/placeholders.ts';
import { listGuardsToApprove, needsSecondApprover } from '../../decision/approval.ts';
import { describeConfirmingSources } from '../../decision/guards.ts';
import { buildOverrideInput, mayOverrideLoseData } from '../../failover/override.ts';
import { evaluateAvailability } from '../../health/availability.ts';
import { getSignalsFromEvidence } from '../../health/signals.ts';
import { buildWorkflowLink } from '../../shared/console-link.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { listConsoleApprovalCommands } from './console-approval.ts';
import { formatTaggedDuration } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  findWriteErrorCode,
  formatEvidence,
  formatExpectedLoss,
  formatGuardViolation,
  formatPlaceholderRule,
  formatRisks,
  getPromotionMove,
} from './lines.ts';
import type { Page, PageCommand } from './page.ts';
import { isUnconfiguredConfirmation } from './unconfigured-confirmation.ts';

interface ApprovalPageInput {
  readonly run: Run;
  readonly assessment: Assessment;
  readonly request: ApprovalRequest;
  readonly region: string;
  readonly token: string;
  /** The last moment at which a response is useful. Defaults to the request's expiry. */
  readonly deadline?: string;
  /** The result of the failed promotion, if the request is for a separation. */
  readonly detail?: string | undefined;
  /** The datastore has more than two members. */
  readonly hasOtherStandby?: boolean;
  /** When the outage began, if there is one. */
  readonly outage?: string | undefined;
  readonly approveInConsole?: boolean | undefined;
}

/**
 * Requests approval for a change. The page contains the evidence, the expected loss, and the commands to approve and to
 * decline.
 */
export const buildApprovalRequestPage = (facts: ApprovalPageInput): Page => {
  const { run, assessment, request, region, outage, approveInConsole, deadline = request.expiresAt } = facts;
  const { asked: approvalScope } = request;
  const isAutomaticPromotion = run.trigger === 'automatic' && approvalScope.action === 'promote';
  const adviceFacts = buildFactsFromEvidence({ ...assessment.evidence, trigger: run.trigger });
  const alternative = findFailoverAlternative(adviceFacts);
  const step = alternative ?? getNextStep(adviceFacts);
  const warning =
    approvalScope.action === 'promote' && (alternative || step.code === 'DeferTo')
      ? describeStepIfAny(step)
      : undefined;
  const leadingAdvice = isAutomaticPromotion
    ? (getOverdueAdvice(assessment.evidence) ?? warning ?? adviseComparingStandbys(facts))
    : warning;
  return {
    kind: 'question',
    datastore: run.datastore,
    region,
    outage,
    headline: titles[approvalScope.action](region),
    clients: evaluateAvailability(getSignalsFromEvidence(assessment.evidence)),
    action:
      leadingAdvice === undefined
        ? describeApprovalDecision({ ...request, expiresAt: deadline })
        : advice`${leadingAdvice} This request is open until ${formatTime(deadline)}.`,
    ...(approvalScope.action === 'promote' ? buildPromotionFacts(facts) : buildSeparationFacts(facts)),
    move: getPromotionMove('offered', assessment.evidence),
    refusal: findWriteErrorCode(assessment.evidence),
    commands: [
      ...(approveInConsole ? listConsoleApprovalCommands(request) : []),
      ...listShellCommands(facts),
      ...(isAutomaticPromotion && !approveInConsole && !alternative ? listManualFailoverCommands(facts) : []),
    ],
    execution: run.execution.id,
    runbookSections: listRunbookSections(facts),
    opensKey: approvalScope.action === 'separate' ? 'SEPARATE' : 'APPROVE',
    expiresAt: deadline,
  };
};

const listShellCommands = ({ run, assessment, request, region, token }: ApprovalPageInput): readonly PageCommand[] => [
  {
    label: `To approve${formatPlaceholderRule(request.asked.waives, assessment.evidence)}`,
    gdf: gdfCommand('approve', run.datastore, { region }),
    // Mail servers wrap lines longer than 998 characters, and a token has almost 700.
    command: aws(
      `stepfunctions send-task-success --region ${region} --task-token '${token}' \\\n  --task-output '${JSON.stringify({ approvedBy: namePlaceholder, ...request.asked })}'`,
    ),
  },
  {
    label: 'To decline',
    gdf: gdfCommand('approve', run.datastore, { region, decline: true, reason: reasonPlaceholder }),
    command: aws(
      `stepfunctions send-task-failure --region ${region} --task-token '${token}' --error ApprovalDeclined --cause '${reasonPlaceholder}'`,
    ),
  },
];

/**
 * Without `approveInConsole`, an operator can start the same failover manually, unless that run would also need
 * approval.
 */
const listManualFailoverCommands = ({ run, assessment, region }: ApprovalPageInput): readonly PageCommand[] => {
  const input = buildOverrideInput({ datastore: run.datastore, ...assessment });
  if (mayOverrideLoseData(input)) return [];
  return [
    {
      label: advice`If you do not have CLI access, you can fail over from the console with operator permissions${formatPlaceholderRule(input.override, assessment.evidence)}. Start an execution of "${machineName(names.stateMachine)}" in ${region} with`,
      command: JSON.stringify(input),
      link: buildWorkflowLink(names.stateMachine, run.execution.id),
    },
  ];
};

/** A Region can only assess its own copy of the data, and replication to it may have broken long before the outage. */
const adviseComparingStandbys = ({ run, assessment, hasOtherStandby }: ApprovalPageInput): Advice | undefined =>
  hasOtherStandby && listGuardsToApprove(assessment.decision).some(({ guard }) => guard === 'LossAboveLimit')
    ? advice`First check whether another standby has more recent data and would lose less: ${gdfCommand('status', run.datastore)}.`
    : undefined;

/** The runbook sections for a separation, or for approval requests and each guard that the approval overrides. */
const listRunbookSections = ({ request, assessment }: ApprovalPageInput): Page['runbookSections'] =>
  request.asked.action === 'separate'
    ? ['Last resort: separate', rebuildSection]
    : ['A request for approval', ...listGuardsToApprove(assessment.decision).map(({ guard }) => guard)];

const titles: Readonly<Record<ApprovalTerms['action'], (region: string) => string>> = {
  promote: (region) => `make ${region} the primary`,
  separate: (region) => `SEPARATE ${region}`,
};

/** Describes the decision that the operator must make, and its deadline. */
export const describeApprovalDecision = ({ asked: { action, target }, expiresAt }: ApprovalRequest): string =>
  action === 'promote'
    ? `Approve or decline the failover to ${target} by ${formatTime(expiresAt)}.`
    : `Approve or decline separating ${target} from the Global Datastore by ${formatTime(expiresAt)}. It cannot be undone.`;

const buildPromotionFacts = (facts: ApprovalPageInput): Pick<Page, 'facts' | 'details'> => {
  const { decision, evidence } = facts.assessment;
  const approvalScope = listGuardsToApprove(decision);
  const alreadyWaived = decision.waived
    .filter((violation) => !approvalScope.includes(violation))
    .map(({ guard }) => guard);
  return {
    facts: [
      ...formatExpectedLoss(evidence),
      describeAllowedLoss(facts),
      ...describeSecondApproverRule(facts),
      ...formatRisks(evidence),
      ...approvalScope.map((violation) =>
        isUnconfiguredConfirmation(violation.guard, evidence)
          ? `The outage is confirmed only by ${describeConfirmingSources(evidence).join(' and ')}.`
          : advice`Your approval overrides ${formatGuardViolation(violation)}`,
      ),
      ...(alreadyWaived.length > 0 ? [`The request already overrides ${alreadyWaived.join(', ')}.`] : []),
    ],
    details: formatEvidence(evidence),
  };
};

/** The facts that an operator needs before separating a cluster: the data loss and the consequences. */
const buildSeparationFacts = (facts: ApprovalPageInput): Pick<Page, 'facts' | 'details'> => {
  const { assessment, region, detail = 'no further details are available' } = facts;
  const { primary = 'the old primary' } = assessment.evidence.roles;
  return {
    facts: [
      ...formatExpectedLoss(assessment.evidence),
      describeAllowedLoss(facts),
      ...describeSecondApproverRule(facts),
      `The promotion of ${region} has not restored writes. Decline if it might still succeed.`,
      `If you approve, ${region} should accept writes within minutes, but it can never rejoin this Global Datastore.`,
      `If ${primary} is still running, it will keep accepting writes that never reach ${region}.`,
    ],
    details: [
      `The promotion was requested. ${toSentence(detail)}`,
      'Results of the pre-promotion checks:',
      ...formatEvidence(assessment.evidence),
    ],
  };
};

const describeSecondApproverRule = ({ run, request }: ApprovalPageInput): Advice[] =>
  needsSecondApprover(run, request.asked.action)
    ? [
        quoted(
          `${run.requestedBy ?? 'An operator'} started this run, so a different person must approve it.${formatReason(run)}`,
        ),
      ]
    : [];

const formatReason = ({ reason }: Run): string =>
  discardPlaceholder(reason) ? withFullStop(` Reason given: ${reason}`) : '';

/**
 * During this Region's own promotion, an automatic run requests approval only if the promotion is overdue. A separation
 * may follow.
 */
const getOverdueAdvice = ({ change }: ApprovalPageInput['assessment']['evidence']): string | undefined =>
  change?.calledAt === undefined
    ? undefined
    : `The promotion requested at ${formatTime(change.calledAt)} is overdue. Contact AWS Support or approve a second attempt. If that fails, you will be asked to approve a separation.`;

/** An approval allows the expected loss plus the loss that the policy accepts without approval. */
const describeAllowedLoss = ({ request: { asked: approvalScope } }: ApprovalPageInput): Advice =>
  advice`Your approval allows a loss of ${approvalScope.lossBoundMs === 'unknown' ? 'any size' : advice`at most ${formatTaggedDuration('AllowedLossMs', approvalScope.lossBoundMs)}`}.`;
