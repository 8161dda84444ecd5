import type { DnsClients, DnsName } from '../contract/dns-clients.ts';
import { isStranded } from './dns-clients.ts';

/** Whether some clients of DNS do not reach the primary. */
export const areAnyStranded = (dns: DnsClients | undefined): dns is DnsClients => namesOf(dns).some(isStranded);

/** What to do for the clients of DNS that do not reach the primary. Undefined if there are none. */
export const dnsTodo = (dns: DnsClients | undefined): string | undefined =>
  areAnyStranded(dns) ? strandedTodo(dns) : undefined;

/** The same, for a caller that knows of such clients. */
export const strandedTodo = (dns: DnsClients): string => {
  const { record, takeover, endpoint } = dns;
  if (takeover?.state === 'flagged' && !isStranded(record))
    return 'Wait three minutes: Reconcile deletes the flag. If it cannot, the next page has the command.';
  if (record && takeover && !isStranded(takeover))
    return `If any client still uses ${record.name}, point it to ${takeover.name}.`;
  const stranded = namesOf(dns).filter(isStranded);
  return `Point the clients of ${stranded.map(({ name }) => name).join(' and of ')} to ${endpoint}, if they cannot wait for DNS.`;
};

const namesOf = (dns: DnsClients | undefined): readonly DnsName[] =>
  [dns?.takeover, dns?.record].flatMap((name) => name ?? []);
