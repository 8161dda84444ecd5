import type { DnsClients, DnsName } from '../contract/dns-clients.ts';

/** Whether the clients that use a name do not reach the primary, and no fix has just been applied. */
export const isDnsNameStale = (name: DnsName | undefined): boolean =>
  name !== undefined && name.state !== 'right' && name.state !== 'following';

/** Whether any DNS clients do not reach the primary. */
export const hasStaleDnsClients = (dns: DnsClients | undefined): dns is DnsClients =>
  listNames(dns).some(isDnsNameStale);

/** Returns the task for DNS clients that do not reach the primary. Undefined if there are none. */
export const getDnsAction = (dns: DnsClients | undefined): string | undefined =>
  hasStaleDnsClients(dns) ? getStaleDnsAction(dns) : undefined;

/** Like `getDnsAction`, for a caller that already knows that some DNS names are stale. */
export const getStaleDnsAction = (dns: DnsClients): string => {
  const { record, takeover, endpoint } = dns;
  if (takeover?.state === 'flagged' && !isDnsNameStale(record))
    return 'Wait three minutes: Reconcile will delete the takeover flag. If it cannot, the next page will include the command.';
  if (record && takeover && !isDnsNameStale(takeover))
    return `If any client still uses ${record.name}, point it to ${takeover.name}.`;
  const staleNames = listNames(dns).filter(isDnsNameStale);
  return `Point the clients that use ${staleNames.map(({ name }) => name).join(' and ')} to ${endpoint} if they cannot wait for DNS.`;
};

const listNames = (dns: DnsClients | undefined): readonly DnsName[] =>
  [dns?.takeover, dns?.record].flatMap((name) => name ?? []);
