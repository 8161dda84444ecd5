import type { DnsClients, DnsName } from '../contract/dns-clients.ts';
import { isStranded } from './dns-clients.ts';

/** Whether any DNS clients do not reach the primary. */
export const areAnyStranded = (dns: DnsClients | undefined): dns is DnsClients => listNames(dns).some(isStranded);

/** Returns the task for DNS clients that do not reach the primary. Undefined if there are none. */
export const dnsTodo = (dns: DnsClients | undefined): string | undefined =>
  areAnyStranded(dns) ? strandedTodo(dns) : undefined;

/** Like `getDnsAction`, for a caller that already knows that some DNS names are stale. */
export const strandedTodo = (dns: DnsClients): string => {
  const { record, takeover, endpoint } = dns;
  if (takeover?.state === 'flagged' && !isStranded(record))
    return 'Wait three minutes: Reconcile will delete the takeover flag. If it cannot, the next page will include the command.';
  if (record && takeover && !isStranded(takeover))
    return `If any client still uses ${record.name}, point it to ${takeover.name}.`;
  const stranded = listNames(dns).filter(isStranded);
  return `Point the clients that use ${stranded.map(({ name }) => name).join(' and ')} to ${endpoint} if they cannot wait for DNS.`;
};

const listNames = (dns: DnsClients | undefined): readonly DnsName[] =>
  [dns?.takeover, dns?.record].flatMap((name) => name ?? []);
