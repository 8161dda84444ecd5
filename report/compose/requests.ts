import { Approval } from '../../functions/contract/approval.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RunRecord, Step } from '../source.ts';
import { getCallTime, type RunFacts } from './run-facts.ts';

/** An approval request and its outcome. Times are milliseconds since the Unix epoch. */
export interface ReportedApproval {
  readonly region: Region;
  /** The run that requested approval. */
  readonly run: RunRecord;
  readonly action: 'failover' | 'separation';
  readonly from: number;
  /** Absent while the request is pending. */
  readonly to: number | undefined;
  readonly response: 'approved' | 'declined' | 'none';
  /** The name and reason as the approver entered them. */
  readonly by?: string | undefined;
  readonly reason?: string | undefined;
  /** Either a name or a reason. When declining, gdf may send only a name, and the AWS CLI only a reason. */
  readonly note?: string | undefined;
}

/** Lists a run's approval requests, oldest first. */
export const listRunApprovals = (facts: RunFacts): readonly ReportedApproval[] => {
  const { record, approval, separationApproval } = facts;
  const findLastStep = (name: string): Step | undefined => record.steps.findLast((step) => step.name === name);
  const candidates = [
    { what: 'failover', step: findLastStep('RequestApproval') ?? inferApprovalStep(facts), sent: approval },
    {
      what: 'separation',
      step: findLastStep('RequestSeparation') ?? inferSeparationStep(facts),
      sent: separationApproval,
    },
  ] as const;
  return candidates.flatMap(({ what: action, step, sent: response }) => {
    // Any other error comes from the function that should have sent the request.
    if (!step || (step.error && !['States.Timeout', 'ApprovalDeclined'].includes(step.error.Error))) return [];
    const { region, endedAt } = record;
    return { region, run: record, action, from: step.from, to: step.to ?? endedAt, ...parseResponse(step, response) };
  });
};

/** A journal record has no steps. Approval was requested after the assessment and given before the last check. */
const inferApprovalStep = ({ approval, assessment, promotion }: RunFacts): Step | undefined =>
  approval && assessment && promotion
    ? { name: 'RequestApproval', from: Date.parse(assessment.assessedAt), to: Date.parse(promotion.calledAt) }
    : undefined;

/** A journal record has only the time at which an approved separation was requested from ElastiCache. */
const inferSeparationStep = ({ separation }: RunFacts): Step | undefined =>
  separation && {
    name: 'RequestSeparation',
    from: Date.parse(separation.calledAt),
    to: Date.parse(separation.calledAt),
  };

const parseResponse = (
  { error }: Step,
  response: unknown,
): Pick<ReportedApproval, 'response' | 'by' | 'reason' | 'note'> => {
  if (error?.Error === 'ApprovalDeclined') {
    const [, by, reason] = /^(.+?): (.*)$/s.exec(error.Cause ?? '') ?? [];
    return by === undefined ? { response: 'declined', note: error.Cause } : { response: 'declined', by, reason };
  }
  const { approvedBy: by, reason } = Approval.safeParse(response).data ?? {};
  return response === undefined ? { response: 'none' } : { response: 'approved', by, reason };
};

/**
 * Lists all approval requests of an outage, oldest first. A request from another run is treated as ended once `main`
 * makes it obsolete.
 */
export const listOutageApprovals = (main: RunFacts, others: readonly RunFacts[]): readonly ReportedApproval[] => {
  const calledAt = getCallTime(main);
  const { startedAt } = main.record;
  const otherRequests = others.flatMap(listRunApprovals).map((request): ReportedApproval => {
    const { from, to = Number.POSITIVE_INFINITY } = request;
    if (calledAt === undefined || from >= calledAt || to <= calledAt) return request;
    return { ...request, to: from < startedAt ? startedAt : calledAt, response: 'none' };
  });
  return [...otherRequests, ...listRunApprovals(main)].sort((a, b) => a.from - b.from);
};
