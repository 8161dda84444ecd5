import { Approval, type ApprovalRequest, type ApprovedAction, type Asked } from '../contract/approval.ts';
import type { Epoch } from '../contract/epoch.ts';
import { InvalidRequest, PlanChanged } from '../contract/errors.ts';
import type { Decision, Evidence, Objection } from '../contract/evidence.ts';
import type { Assessment, Run } from '../contract/execution.ts';
import type { Policy } from '../contract/policy.ts';
import { problems } from '../contract/problems.ts';
import { guards } from '../contract/request.ts';
import { nextEpoch } from '../shared/epoch.ts';
import { inSeconds, timeOf } from '../shared/time.ts';
import { notTwoPeople, principalOf, unnamed } from '../state/principal.ts';
import { reportedLoss } from './data-loss.ts';
import { dataLosingGuards } from './guards.ts';

/** What people decide about: every open objection, and every waiver that may lose data. */
export const askedAbout = (decision: Decision): readonly Objection[] => [
  ...decision.objections,
  ...decision.waived.filter(({ guard }) => dataLosingGuards.includes(guard)),
];

/**
 * The promotion of this Region as one assessment proposes it: the next epoch, the guards to waive, and the loss bound.
 */
export const promotionProposed = (
  datastore: string,
  { decision, evidence }: Pick<Assessment, 'decision' | 'evidence'>,
): Asked => {
  const against = new Set(askedAbout(decision).map(({ guard }) => guard));
  return {
    action: 'promote',
    datastore,
    target: evidence.here,
    epoch: proposedEpoch(evidence).counter,
    waives: guards.filter((guard) => against.has(guard)),
    lossBoundMs: reportedLoss(evidence) ?? 'unknown',
  };
};

/**
 * The proposal to separate this Region, under the epoch of the promotion that led to no writes. The proposal waives no
 * guard: `separationDoubt` can still stop the call.
 */
export const separationProposed = (
  datastore: string,
  { epoch, evidence }: { epoch: Epoch; evidence: Evidence },
): Asked => ({
  action: 'separate',
  datastore,
  target: evidence.here,
  epoch: epoch.counter,
  waives: [],
  lossBoundMs: reportedLoss(evidence) ?? 'unknown',
});

/**
 * The proposal with the loss that an approval allows: the reported loss, plus the loss that the policy accepts without
 * asking. The margin is needed because each assessment measures a slightly different loss. If the old primary may take
 * writes until it is demoted, the loss is `unknown`, and people are told so.
 */
export const withLossMargin = (proposed: Asked, { lossLimit }: Pick<Policy, 'lossLimit'>): Asked =>
  proposed.lossBoundMs === 'unknown' ? proposed : { ...proposed, lossBoundMs: proposed.lossBoundMs + lossLimit * 1000 };

/** The request for approval as the journal stores it. */
export const requestOf = (
  asked: Asked,
  { owner, now, seconds }: { owner: string; now: Date; seconds: number },
): ApprovalRequest => ({
  owner,
  asked,
  askedAt: now.toISOString(),
  expiresAt: new Date(now.getTime() + seconds * 1000).toISOString(),
});

/**
 * Whether somebody other than the run's requester must approve it. A manual run asks only about possible data loss, so
 * two people must agree. Anybody with the permission to answer can approve an automatic run. A manual run that waives
 * no such loss needs no name, and may ask about a separation all the same. Then anybody who gives a name can approve
 * that.
 */
export const needsSecondPerson = (
  { trigger, requestedBy }: Pick<Run, 'trigger' | 'requestedBy'>,
  action: ApprovedAction,
): boolean => trigger === 'manual' && (action === 'promote' || !('problem' in principalOf(requestedBy)));

/** The lowest epoch that the promotion can take. An approval is bound to it, because it does not depend on the time. */
const proposedEpoch = ({ proposedEpoch, highestEpoch, here }: Evidence): Epoch =>
  proposedEpoch ?? nextEpoch(highestEpoch, here);

interface Occasion {
  readonly run: Run;
  /** The request as the journal holds it now. */
  readonly request: ApprovalRequest | undefined;
  /** The change that is about to be made, according to the assessment right before it. */
  readonly doing: Asked;
  readonly now: Date;
}

/**
 * Checks an approval right before the change, and returns the request that the approval answers. The request must
 * belong to this run, be open, not be expired, and cover exactly the change that is about to be made. Throws
 * `InvalidRequest` if the answer is wrong, and `PlanChanged` if the situation has changed. In both cases nothing was
 * changed yet.
 */
export const coveredBy = (answer: Approval, { run, request, doing, now }: Occasion): ApprovalRequest => {
  const who = needsSecondPerson(run, doing.action)
    ? notTwoPeople(run.requestedBy, answer.approvedBy)
    : whyUnnamed(answer);
  if (who) throw new InvalidRequest(`approval: ${who}`);
  if (request?.owner !== run.execution.id || request.declinedAt)
    throw new PlanChanged('no request for approval of this run is open any more');
  if (request.usedAt) throw new PlanChanged(`the approval was used at ${timeOf(request.usedAt)}: it counts once`);
  const wrong = difference(answer, request.asked);
  if (wrong) throw new InvalidRequest(`approval: ${wrong}; repeat the JSON in the page as it is, with your name`);
  if (now.getTime() > Date.parse(request.expiresAt))
    throw new PlanChanged(`the approval expired at ${timeOf(request.expiresAt)}`);
  const moved = whyOutdated(request.asked, doing);
  if (moved) throw new PlanChanged(moved);
  return request;
};

/**
 * A promotion may be approved with the placeholder instead of a name, because clients are waiting. A separation cannot
 * be undone, so its approval needs a person's name.
 */
const whyUnnamed = ({ action, approvedBy }: Approval): string | undefined => {
  if (action === 'promote' && approvedBy === unnamed) return undefined;
  const person = principalOf(approvedBy);
  return 'problem' in person ? `approvedBy: ${person.problem}` : undefined;
};

const members = ['action', 'datastore', 'target', 'epoch', 'lossBoundMs'] as const;

/** The first field in which the answer differs from the request. */
const difference = (answer: Asked, asked: Asked): string | undefined => {
  const other = members.find((member) => answer[member] !== asked[member]);
  if (other) return `${other}: ${answer[other]} was approved, ${asked[other]} was asked`;
  if (sameGuards(answer, asked)) return undefined;
  return `waives: [${answer.waives.join(', ')}] was approved, [${asked.waives.join(', ')}] was asked`;
};

const sameGuards = (a: Pick<Asked, 'waives'>, b: Pick<Asked, 'waives'>): boolean =>
  guards.every((guard) => a.waives.includes(guard) === b.waives.includes(guard));

const whyOutdated = (asked: Asked, doing: Asked): string | undefined => {
  if (asked.action !== doing.action || asked.target !== doing.target || asked.datastore !== doing.datastore)
    return `the approval is to ${asked.action} ${asked.target}, not to ${doing.action} ${doing.target}`;
  if (asked.epoch !== doing.epoch) return 'the highest known epoch has changed since the approval was requested';
  if (asked.lossBoundMs === 'unknown') return undefined;
  if (doing.lossBoundMs !== 'unknown' && doing.lossBoundMs <= asked.lossBoundMs) return undefined;
  const now = doing.lossBoundMs === 'unknown' ? 'unknown' : inSeconds(doing.lossBoundMs);
  return `the approval allows a loss of at most ${inSeconds(asked.lossBoundMs)}, and it is ${now} now`;
};

/** Whether a request for approval can still be answered. */
export const isOpenRequest = (request: ApprovalRequest | undefined, now: number): request is ApprovalRequest =>
  request !== undefined && !request.usedAt && !request.declinedAt && Date.parse(request.expiresAt) > now;

/**
 * Whether a request to separate is open. Meanwhile no other automatic run may promote: it would repeat the promotion
 * that has just failed, and make the answer void.
 */
export const isSeparationAsked = (request: ApprovalRequest | undefined, now: Date): boolean =>
  isOpenRequest(request, now.getTime()) && request.asked.action === 'separate';

/** Whether people declined a separation so recently that they are not asked again yet. */
export const wasSeparationDeclined = (
  request: ApprovalRequest | undefined,
  { seconds, now }: { seconds: number; now: Date },
): boolean =>
  request?.asked.action === 'separate' &&
  request.declinedAt !== undefined &&
  now.getTime() - Date.parse(request.declinedAt) < seconds * 1000;

/**
 * Turns `ask` into `hold` if people declined the same question recently. They are asked again after the time that an
 * answer may take, in a new outage, or as soon as other guards speak against the change. A manual run always asks.
 */
export const afterDecline = (
  decision: Decision,
  before: {
    request: ApprovalRequest | undefined;
    asks: Asked;
    trigger: Run['trigger'];
    badSince?: number | undefined;
    seconds: number;
    now: Date;
  },
): Decision => {
  const { request, asks, trigger, badSince = 0, seconds, now } = before;
  if (decision.action !== 'ask' || trigger === 'manual' || !request?.declinedAt) return decision;
  if (badSince > Date.parse(request.askedAt)) return decision;
  const again = new Date(Date.parse(request.declinedAt) + seconds * 1000);
  const sameQuestion = asks.action === request.asked.action && sameGuards(asks, request.asked);
  if (now.getTime() >= again.getTime() || !sameQuestion) return decision;
  const until = `You are asked again from ${timeOf(again.getTime())}, or sooner if the evidence changes`;
  return {
    ...decision,
    action: 'hold',
    reason: `the failover was declined at ${timeOf(request.declinedAt)}. ${until}`,
  };
};

/**
 * Parses the answer to a request for approval. Throws `InvalidRequest` if the answer is not the JSON of the command in
 * the page, so that whoever answered learns what is missing.
 */
export const parseApproval = (answer: unknown): Approval => {
  const parsed = Approval.safeParse(answer);
  if (parsed.success) return parsed.data;
  throw new InvalidRequest(`approval: ${problems(parsed.error, 'the task output')}`);
};
