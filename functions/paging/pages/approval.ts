import { factsFromEvidence } from '../../advice/facts-from-evidence.ts';
import { findFailoverAlternative, nextStep } from '../../advice/next-step.ts';
import { describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, advice, aws, machineName, quoted } from '../../contract/advice.ts';
import type { ApprovalRequest, ApprovalTerms } from '../../contract/approval.ts';
import type { Assessment, Run } from '../../contract/execution.ts';
import { names } from '../../contract/names.ts';
import { filledIn, namePlaceholder, reasonPlaceholder } from '../../contract/placeholders.ts';
import { listGuardsToApprove, needsSecondPerson } from '../../decision/approval.ts';
import { describeConfirmingSources } from '../../decision/guards.ts';
import { buildOverrideInput, overrideLosesData } from '../../failover/override.ts';
import { evaluateAvailability } from '../../health/availability.ts';
import { signalsFromEvidence } from '../../health/signals.ts';
import { workflowLink } from '../../shared/console-link.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { toSentence, withFullStop } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { statedSeconds } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import { consoleApprovalCommands } from './in-console.ts';
import { evidenceLines, findWriteRefusal, getPromotionMove, guardLine, lossLines, riskLines } from './lines.ts';
import type { Page, PageCommand } from './page.ts';
import { isStandIn } from './stand-in.ts';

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
export const approvalRequestPage = (facts: ApprovalPageInput): Page => {
  const { run, assessment, request, region, outage, approveInConsole, deadline = request.expiresAt } = facts;
  const { asked } = request;
  const isAutomaticPromotion = run.trigger === 'automatic' && asked.action === 'promote';
  const adviceFacts = factsFromEvidence({ ...assessment.evidence, trigger: run.trigger });
  const alternative = findFailoverAlternative(adviceFacts);
  const step = alternative ?? nextStep(adviceFacts);
  const warning =
    asked.action === 'promote' && (alternative || step.code === 'DeferTo') ? describeStepIfAny(step) : undefined;
  const first = isAutomaticPromotion
    ? (getOverdueAdvice(assessment.evidence) ?? warning ?? compareStandbys(facts))
    : warning;
  return {
    kind: 'question',
    datastore: run.datastore,
    region,
    outage,
    headline: titles[asked.action](region),
    clients: evaluateAvailability(signalsFromEvidence(assessment.evidence)),
    todo:
      first === undefined
        ? describeApprovalDecision({ ...request, expiresAt: deadline })
        : advice`${first} This request is open until ${formatTime(deadline)}.`,
    ...(asked.action === 'promote' ? buildPromotionFacts(facts) : buildSeparationFacts(facts)),
    move: getPromotionMove('offered', assessment.evidence),
    refusal: findWriteRefusal(assessment.evidence),
    commands: [
      ...(approveInConsole ? consoleApprovalCommands(request) : []),
      ...shellCommands(facts),
      ...(isAutomaticPromotion && !approveInConsole && !alternative ? manualFailoverCommands(facts) : []),
    ],
    execution: run.execution.id,
    about: listRunbookSections(facts),
    opens: asked.action === 'separate' ? 'SEPARATE' : 'APPROVE',
  };
};

const shellCommands = ({ run, request, region, token }: ApprovalPageInput): readonly PageCommand[] => [
  {
    why: 'To approve',
    gdf: gdfCommand('approve', run.datastore, { region }),
    // Mail servers wrap lines longer than 998 characters, and a token has almost 700.
    command: aws(
      `stepfunctions send-task-success --region ${region} --task-token '${token}' \\\n  --task-output '${JSON.stringify({ approvedBy: namePlaceholder, ...request.asked })}'`,
    ),
  },
  {
    why: 'To decline',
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
const manualFailoverCommands = ({ run, assessment, region }: ApprovalPageInput): readonly PageCommand[] => {
  const input = buildOverrideInput({ datastore: run.datastore, ...assessment });
  if (overrideLosesData(input)) return [];
  return [
    {
      why: advice`If you have no shell, you can fail over from the console with operator permissions. Start an execution of "${machineName(names.stateMachine)}" in ${region} with`,
      command: JSON.stringify(input),
      link: workflowLink(names.stateMachine, run.execution.id),
    },
  ];
};

/** A Region can only assess its own copy of the data, and replication to it may have broken long before the outage. */
const compareStandbys = ({ run, assessment, hasOtherStandby }: ApprovalPageInput): Advice | undefined =>
  hasOtherStandby && listGuardsToApprove(assessment.decision).some(({ guard }) => guard === 'LossAboveLimit')
    ? advice`First check whether another standby has more recent data and would lose less: ${gdfCommand('status', run.datastore)}.`
    : undefined;

/** The runbook sections for a separation, or for approval requests and each guard that the approval overrides. */
const listRunbookSections = ({ request, assessment }: ApprovalPageInput): Page['about'] =>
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
  const asked = listGuardsToApprove(decision);
  const before = decision.waived.filter((each) => !asked.includes(each)).map(({ guard }) => guard);
  return {
    facts: [
      ...lossLines(evidence),
      allowedLoss(facts),
      ...secondPersonLines(facts),
      ...riskLines(evidence),
      ...asked.map((each) =>
        isStandIn(each.guard, evidence)
          ? `The outage is confirmed only by ${describeConfirmingSources(evidence).join(' and ')}.`
          : advice`Your approval overrides ${guardLine(each)}`,
      ),
      ...(before.length > 0 ? [`The request already overrides ${before.join(', ')}.`] : []),
    ],
    details: evidenceLines(evidence),
  };
};

/** The facts that an operator needs before separating a cluster: the data loss and the consequences. */
const buildSeparationFacts = (facts: ApprovalPageInput): Pick<Page, 'facts' | 'details'> => {
  const { assessment, region, detail = 'no further details are available' } = facts;
  const { primary = 'the old primary' } = assessment.evidence.roles;
  return {
    facts: [
      ...lossLines(assessment.evidence),
      allowedLoss(facts),
      ...secondPersonLines(facts),
      `The promotion of ${region} has not restored writes. Decline if it might still succeed.`,
      `If you approve, ${region} should accept writes within minutes, but it can never rejoin this Global Datastore.`,
      `If ${primary} is still running, it will keep accepting writes that never reach ${region}.`,
    ],
    details: [
      `The promotion was requested. ${toSentence(detail)}`,
      'The check before the promotion found:',
      ...evidenceLines(assessment.evidence),
    ],
  };
};

const secondPersonLines = ({ run, request }: ApprovalPageInput): Advice[] =>
  needsSecondPerson(run, request.asked.action)
    ? [
        quoted(
          `${run.requestedBy ?? 'An operator'} started this run, so a different person must approve it.${formatReason(run)}`,
        ),
      ]
    : [];

const formatReason = ({ reason }: Run): string => (filledIn(reason) ? withFullStop(` Reason given: ${reason}`) : '');

/**
 * During this Region's own promotion, an automatic run requests approval only if the promotion is overdue. A separation
 * may follow.
 */
const getOverdueAdvice = ({ change }: ApprovalPageInput['assessment']['evidence']): string | undefined =>
  change?.calledAt === undefined
    ? undefined
    : `The promotion requested at ${formatTime(change.calledAt)} is overdue. Contact AWS Support or approve a second attempt. If that fails, you will be asked to approve a separation.`;

/** An approval allows the expected loss plus the loss that the policy accepts without approval. */
const allowedLoss = ({ request: { asked } }: ApprovalPageInput): Advice =>
  advice`Your approval allows a loss of ${asked.lossBoundMs === 'unknown' ? 'any size' : advice`at most ${statedSeconds('AllowedLossMs', asked.lossBoundMs)}`}.`;
