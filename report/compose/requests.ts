import { Approval } from '../../functions/contract/approval.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RunRecord, Step } from '../source.ts';
import { calledAtOf, type Known } from './known.ts';

/** An approval request and its outcome. Times are milliseconds since the Unix epoch. */
export interface Request {
  readonly region: Region;
  /** The run that requested approval. */
  readonly run: RunRecord;
  readonly what: 'failover' | 'separation';
  readonly from: number;
  /** Absent while the request is pending. */
  readonly to: number | undefined;
  readonly answer: 'approved' | 'declined' | 'none';
  /** The name and reason as the approver entered them. */
  readonly by?: string | undefined;
  readonly reason?: string | undefined;
  /** Either a name or a reason. When declining, gdf may send only a name, and the AWS CLI only a reason. */
  readonly note?: string | undefined;
}

/** Lists a run's approval requests, oldest first. */
export const requestsOf = (known: Known): readonly Request[] => {
  const { record, approval, separationApproval } = known;
  const last = (name: string): Step | undefined => record.steps.findLast((step) => step.name === name);
  const asked = [
    { what: 'failover', step: last('RequestApproval') ?? notedStep(known), sent: approval },
    { what: 'separation', step: last('RequestSeparation') ?? notedSeparation(known), sent: separationApproval },
  ] as const;
  return asked.flatMap(({ what, step, sent }) => {
    // Any other error comes from the function that should have sent the request.
    if (!step || (step.error && !['States.Timeout', 'ApprovalDeclined'].includes(step.error.Error))) return [];
    const { region, endedAt } = record;
    return { region, run: record, what, from: step.from, to: step.to ?? endedAt, ...answerIn(step, sent) };
  });
};

/** A journal record has no steps. Approval was requested after the assessment and given before the last check. */
const notedStep = ({ approval, assessment, promotion }: Known): Step | undefined =>
  approval && assessment && promotion
    ? { name: 'RequestApproval', from: Date.parse(assessment.assessedAt), to: Date.parse(promotion.calledAt) }
    : undefined;

/** A journal record has only the time at which an approved separation was requested from ElastiCache. */
const notedSeparation = ({ separation }: Known): Step | undefined =>
  separation && {
    name: 'RequestSeparation',
    from: Date.parse(separation.calledAt),
    to: Date.parse(separation.calledAt),
  };

const answerIn = ({ error }: Step, sent: unknown): Pick<Request, 'answer' | 'by' | 'reason' | 'note'> => {
  if (error?.Error === 'ApprovalDeclined') {
    const [, by, reason] = /^(.+?): (.*)$/s.exec(error.Cause ?? '') ?? [];
    return by === undefined ? { answer: 'declined', note: error.Cause } : { answer: 'declined', by, reason };
  }
  const { approvedBy: by, reason } = Approval.safeParse(sent).data ?? {};
  return sent === undefined ? { answer: 'none' } : { answer: 'approved', by, reason };
};

/**
 * Lists all approval requests of an outage, oldest first. Another run's request counts only until `main` made it
 * obsolete.
 */
export const requestsAround = (main: Known, others: readonly Known[]): readonly Request[] => {
  const calledAt = calledAtOf(main);
  const { startedAt } = main.record;
  const theirs = others.flatMap(requestsOf).map((request): Request => {
    const { from, to = Number.POSITIVE_INFINITY } = request;
    if (calledAt === undefined || from >= calledAt || to <= calledAt) return request;
    return { ...request, to: from < startedAt ? startedAt : calledAt, answer: 'none' };
  });
  return [...theirs, ...requestsOf(main)].sort((a, b) => a.from - b.from);
};
