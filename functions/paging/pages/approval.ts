import type { ApprovalRequest, Asked } from '../../contract/approval.ts';
import type { Assessment, Run } from '../../contract/execution.ts';
import { askedAbout, needsSecondPerson } from '../../decision/approval.ts';
import { reportedLoss } from '../../decision/data-loss.ts';
import { whoCanWrite } from '../../health/availability.ts';
import { signsOf } from '../../health/signs.ts';
import { rebuilding } from '../../shared/runbook-link.ts';
import { ended, sentenceOf } from '../../shared/sentence.ts';
import { inSeconds, timeOf } from '../../shared/time.ts';
import { unnamed } from '../../state/principal.ts';
import { gdfCommand } from './gdf-command.ts';
import {
  clientsLine,
  deferToPreferred,
  evidenceLines,
  guardLine,
  insteadOfFailover,
  lossLines,
  rebuildLines,
  riskLines,
} from './lines.ts';
import type { Page } from './page.ts';
import { isStandIn, standInLine } from './stand-in.ts';

interface QuestionPageInput {
  readonly run: Run;
  readonly assessment: Assessment;
  readonly request: ApprovalRequest;
  readonly region: string;
  readonly token: string;
  /** The result of the failed promotion, if people are asked about a separation. */
  readonly detail?: string | undefined;
  /** The datastore has more than two members. */
  readonly hasOtherStandby?: boolean;
  /** When the outage began, if there is one. */
  readonly outage?: string | undefined;
}

/**
 * Asks people to approve a change. The page has the evidence, the expected loss, and the commands to approve and to
 * decline.
 */
export const questionPage = (facts: QuestionPageInput): Page => {
  const { run, assessment, request, region, token, outage } = facts;
  const { asked } = request;
  const answer = JSON.stringify({ approvedBy: unnamed, ...asked });
  const decide = whatToAnswer(request);
  const isAutomaticPromotion = run.trigger === 'automatic' && asked.action === 'promote';
  const instead = asked.action === 'promote' ? insteadOfFailover(assessment.evidence) : undefined;
  const first = isAutomaticPromotion
    ? (whenOverdue(assessment.evidence) ?? instead ?? deferToPreferred(assessment.evidence) ?? compareStandbys(facts))
    : instead;
  return {
    kind: 'question',
    datastore: run.datastore,
    region,
    outage,
    headline: titles[asked.action](region),
    clients: clientsLine(whoCanWrite(signsOf(assessment.evidence))),
    todo:
      first === undefined
        ? `${decide} The commands are below.`
        : `${first} This request is open until ${timeOf(request.expiresAt)}.`,
    ...(asked.action === 'promote' ? ofPromotion(facts) : ofSeparation(facts)),
    commands: [
      {
        why: 'To approve',
        gdf: gdfCommand('approve', run.datastore, { region }),
        // Mail servers break lines of more than 998 characters. A token has almost 700.
        command: `aws stepfunctions send-task-success --region ${region} --task-token '${token}' \\\n  --task-output '${answer}'`,
      },
      {
        why: 'To decline',
        gdf: gdfCommand('approve', run.datastore, { region, decline: true, reason: 'YOUR REASON' }),
        command: `aws stepfunctions send-task-failure --region ${region} --task-token '${token}' --error ApprovalDeclined --cause 'YOUR REASON'`,
      },
    ],
    execution: run.execution.id,
    about: about(facts),
    opens: asked.action === 'separate' ? 'SEPARATE' : 'APPROVE',
  };
};

/** A Region knows only its own copy. Its replication may have broken long before the outage. */
const compareStandbys = ({ run, assessment, hasOtherStandby }: QuestionPageInput): string | undefined =>
  hasOtherStandby && askedAbout(assessment.decision).some(({ guard }) => guard === 'LossAboveLimit')
    ? `Check first whether another standby saw data later, and would lose less: ${gdfCommand('status', run.datastore)}.`
    : undefined;

/** The runbook sections on the separation, or on how to answer and on each guard that an approval overrides. */
const about = ({ request, assessment }: QuestionPageInput): Page['about'] =>
  request.asked.action === 'separate'
    ? ['Last resort: separate', rebuilding]
    : ['A request for approval', ...askedAbout(assessment.decision).map(({ guard }) => guard)];

const titles: Readonly<Record<Asked['action'], (region: string) => string>> = {
  promote: (region) => `make ${region} the primary`,
  separate: (region) => `SEPARATE ${region}`,
};

/** What people must answer, and until when. */
export const whatToAnswer = ({ asked: { action, target }, expiresAt }: ApprovalRequest): string =>
  action === 'promote'
    ? `Approve or decline the failover to ${target} by ${timeOf(expiresAt)}.`
    : `Approve or decline the separation of ${target} from its Global Datastore by ${timeOf(expiresAt)}. It cannot be undone.`;

const ofPromotion = (facts: QuestionPageInput): Pick<Page, 'facts' | 'details'> => {
  const { decision, evidence } = facts.assessment;
  const asked = askedAbout(decision);
  const before = decision.waived.filter((each) => !asked.includes(each)).map(({ guard }) => guard);
  return {
    facts: [
      ...secondPerson(facts),
      ...(asked.length > 0
        ? asked.map((each) =>
            isStandIn(each.guard, evidence)
              ? standInLine(evidence, 'your approval takes its place')
              : `Your approval overrides ${guardLine(each)}`,
          )
        : [sentenceOf(decision.reason)]),
      ...riskLines(evidence),
      ...lossLines(evidence),
      allowedLoss(facts),
      ...(before.length > 0 ? [`The request already overrides ${before.join(', ')}.`] : []),
    ],
    details: evidenceLines(evidence),
  };
};

/** What people must know before they separate a cluster: what happens, what is lost, and the way back. */
const ofSeparation = (facts: QuestionPageInput): Pick<Page, 'facts' | 'details'> => {
  const { run, assessment, region, detail = 'nothing more is known' } = facts;
  const { primary = 'the old primary' } = assessment.evidence.roles;
  return {
    facts: [
      ...secondPerson(facts),
      `The promotion of ${region} has not brought writes back. Decline if it may still work.`,
      `If you approve, ${region} should take writes within minutes. It can never join this Global Datastore again.`,
      `If ${primary} is alive, it goes on taking writes. They never reach ${region}.`,
      ...lossLines(assessment.evidence),
      allowedLoss(facts),
    ],
    details: [
      ended(`The result of the promotion: ${detail}`),
      ...rebuildLines({ datastore: run.datastore, region }),
      'The check before the promotion found:',
      ...evidenceLines(assessment.evidence),
    ],
  };
};

const secondPerson = ({ run, request }: QuestionPageInput): string[] =>
  needsSecondPerson(run, request.asked.action)
    ? [`${run.requestedBy ?? 'Somebody'} started this run. Somebody else must approve it: two people decide this.`]
    : [];

/** An automatic run asks during this Region's own promotion only if it is overdue, and a separation may follow. */
const whenOverdue = ({ change }: QuestionPageInput['assessment']['evidence']): string | undefined =>
  change?.calledAt === undefined
    ? undefined
    : `The promotion of ${timeOf(change.calledAt)} is overdue: call AWS Support, or approve a second call. If that fails, you are asked about a separation.`;

/** An approval allows the expected loss, and what the policy accepts without asking. */
const allowedLoss = ({ request: { asked }, assessment }: QuestionPageInput): string => {
  const expectedMs = reportedLoss(assessment.evidence);
  if (asked.lossBoundMs === 'unknown' || expectedMs === undefined) return 'Your approval allows a loss of any size.';
  const [expected, limit] = [Math.ceil(expectedMs / 1000), Math.round((asked.lossBoundMs - expectedMs) / 1000)];
  return `Your approval allows a loss of at most ${inSeconds(asked.lossBoundMs)}: ${expected} s expected + ${limit} s lossLimit.`;
};
