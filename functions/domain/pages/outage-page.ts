import type { ApprovalRequest } from '../../contract/approval.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Region } from '../../contract/region.ts';
import { type Availability, availabilityFromEvidence } from '../service.ts';
import { clientsLine } from './clients-line.ts';
import { evidenceLines } from './evidence-lines.ts';
import { minuteOf, type Page, timeOf } from './page.ts';

/** The outage that a page is about. */
export interface OutageFacts {
  readonly datastore: string;
  readonly region: Region;
  readonly outage: string;
}

/** An outage is being handled: ElastiCache was asked to promote this Region. */
export const beganPage = (
  facts: OutageFacts & { readonly evidence: Evidence; readonly calledAt: string; readonly promotionSeconds: number },
): Page => {
  const { datastore, region, outage, evidence, calledAt, promotionSeconds } = facts;
  const minutes = Math.ceil(promotionSeconds / 60);
  return {
    kind: 'began',
    datastore,
    region,
    outage,
    headline: `${region} takes over`,
    clients: clientsLine(availabilityFromEvidence(evidence)),
    todo: `Nothing to do: the promotion of ${region} began at ${timeOf(Date.parse(calledAt))}. The next page says how it ended, within ${minutes} minutes.`,
    facts: [...evidenceLines(evidence), 'Ignore any open request for approval.'],
    about: ['primary-down'],
  };
};

/** Reminds people of a request for approval that is still open. */
export const reminderPage = (
  facts: OutageFacts & { readonly service: Availability; readonly question: ApprovalRequest },
): Page => {
  const { datastore, region, outage, service, question } = facts;
  return {
    kind: 'question',
    datastore,
    region,
    outage,
    headline: 'still open',
    clients: clientsLine(service),
    todo: `Decide by ${minuteOf(question.expiresAt)}, with a command in the page that asked at ${minuteOf(question.askedAt)}.`,
    facts: [`The question: may ${question.asked.target} become the primary?`],
    about: ['A request for approval'],
  };
};
