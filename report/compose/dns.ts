import { parseCause } from '../../functions/contract/error-code.ts';
import { isHostOf } from '../../functions/state/published-parameter.ts';
import type { Downtime } from '../contract.ts';
import { formatClockTime, formatElapsed, toIsoString } from '../format.ts';
import type { RunFacts } from './run-facts.ts';

/**
 * Describes when DNS clients could follow a cutover. A run records when it updated the DNS record or raised the
 * takeover flag. It does not record when resolvers picked up the change, or when `Reconcile` made the change later.
 */
export const describeDnsCutover = (
  facts: RunFacts,
  { waits: [downtime], dnsTarget }: { readonly waits: readonly Downtime[]; readonly dnsTarget?: string | undefined },
): readonly string[] => {
  const { publication, record } = facts;
  const change = publication?.[1];
  if (!change) return [];
  const timePhrase = formatUpdateTime(record.steps.findLast(({ name }) => name === 'UpdateDns')?.to, downtime);
  // In a drill, a DNS client has measured its own downtime.
  const includeIfUnmeasured = (text: string): readonly string[] => (downtime?.by === 'clients' ? [] : [text]);
  if (!('failed' in change))
    return change.outcome === 'changed'
      ? includeIfUnmeasured(
          `The run updated the DNS record${timePhrase}. DNS clients waited longer, until the change had propagated.`,
        )
      : [];
  if (parseCause(change.failed).code === 'FlagRaised')
    return [
      `The run could not update the DNS record. Instead, it raised the takeover flag${timePhrase}, which points the dns.takeover name to the new primary.`,
      ...includeIfUnmeasured('Clients that use that name then had to wait for the Route 53 health check and the TTL.'),
    ];
  return isDnsRecordUpdated(facts, dnsTarget)
    ? [`The run could not update the DNS record. The record was updated later and now points to ${record.region}.`]
    : ['The run could not update the DNS record. DNS clients still had the old address when the run ended.'];
};

/** Whether the DNS record now points to the endpoint that the run published. */
export const isDnsRecordUpdated = ({ publication }: RunFacts, dnsTarget: string | undefined): boolean =>
  publication !== undefined && 'record' in publication[0] && isHostOf(publication[0].record, dnsTarget);

/** A journal record has no steps, and therefore no timestamp. */
const formatUpdateTime = (at: number | undefined, downtime: Downtime | undefined): string => {
  if (at === undefined) return '';
  return downtime
    ? ` after ${formatElapsed(at - Date.parse(downtime.from))}`
    : ` at ${formatClockTime(toIsoString(at))}`;
};
