import { parseCause } from '../../functions/contract/error-code.ts';
import { isHostOf } from '../../functions/state/published-parameter.ts';
import type { Wait } from '../contract.ts';
import { isoOf, lengthOf, timeOf } from '../format.ts';
import type { Known } from './known.ts';

/**
 * When the clients of DNS could follow a move. A run knows when it changed the record or raised the flag. Nothing
 * records when resolvers followed, or when `Reconcile` made a change that the run could not make.
 */
export const dnsLines = (
  known: Known,
  { waits: [wait], dnsTarget }: { readonly waits: readonly Wait[]; readonly dnsTarget?: string | undefined },
): readonly string[] => {
  const { publication, record } = known;
  const change = publication?.[1];
  if (!change) return [];
  const when = whenOf(record.steps.findLast(({ name }) => name === 'UpdateDns')?.to, wait);
  // In a drill, a client of DNS has measured its own wait.
  const ifUnmeasured = (text: string): readonly string[] => (wait?.by === 'clients' ? [] : [text]);
  if (!('failed' in change))
    return change.outcome === 'changed'
      ? ifUnmeasured(
          `The run changed the DNS record${when}. Its clients waited longer, until the change had reached them.`,
        )
      : [];
  if (parseCause(change.failed).code === 'FlagRaised')
    return [
      `The run could not change the DNS record. It raised the flag instead${when}, which points the name of dns.takeover to the new primary.`,
      ...ifUnmeasured("Clients of that name then still had to wait for Route 53's health check and for the TTL."),
    ];
  return hasRecordFollowed(known, dnsTarget)
    ? [`The run could not change the DNS record. It was changed later, and points to ${record.region} now.`]
    : ['The run could not change the DNS record. Its clients still had the old address when the run ended.'];
};

/** Whether the DNS record now points to the endpoint that the run published. */
export const hasRecordFollowed = ({ publication }: Known, dnsTarget: string | undefined): boolean =>
  publication !== undefined && 'record' in publication[0] && isHostOf(publication[0].record, dnsTarget);

/** A note in the journal has no steps, and so no time. */
const whenOf = (at: number | undefined, wait: Wait | undefined): string => {
  if (at === undefined) return '';
  return wait ? ` after ${lengthOf(at - Date.parse(wait.from))}` : ` at ${timeOf(isoOf(at))}`;
};
