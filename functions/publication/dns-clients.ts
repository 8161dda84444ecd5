import type { Datastore } from '../contract/config.ts';
import type { DnsClients, DnsName } from '../contract/dns-clients.ts';
import { parseCause } from '../contract/error-code.ts';
import { names } from '../contract/names.ts';
import type { RunState } from '../contract/run-state.ts';
import type { DnsLookup } from '../contract/touch.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { normalizeHost } from '../shared/host.ts';
import { getHighestTrustedParameter } from '../state/edited-parameter.ts';
import type { Observation } from '../state/observation.ts';
import { getTargetHost } from '../state/published-parameter.ts';
import { isDnsNameStale } from './dns-advice.ts';

type WithDns = Pick<Datastore, 'dns'>;

/** Lists the names that an observation resolves. */
export const listNamesToResolve = ({ dns }: WithDns): readonly string[] | undefined =>
  dns === 'none'
    ? undefined
    : [dns.record, names.epochRecord(dns.record), ...(dns.takeover ? [dns.takeover.name] : [])];

/**
 * Returns the hosts that DNS clients resolve in this network. Undefined while the DNS record points all of them to the
 * published primary.
 */
export const observeDnsClients = (observation: Observation): DnsClients | undefined => {
  // Pages recommend pointing clients to this endpoint.
  const published = getHighestTrustedParameter(observation);
  const lookups = valueOrUndefined(observation.touchResult)?.names ?? [];
  return (
    published &&
    getDnsClientsFromLookups(observation.datastore, { resolved: lookups, endpoint: getTargetHost(published) })
  );
};

/** Like `observeDnsClients`, but from the given DNS lookups. `endpoint` is the published primary's endpoint. */
export const getDnsClientsFromLookups = (
  { dns }: WithDns,
  { resolved: lookups, endpoint }: { readonly resolved: readonly DnsLookup[]; readonly endpoint: string },
): DnsClients | undefined => {
  if (dns === 'none') return undefined;
  const lookUp = (name: string): DnsName | undefined => {
    const { outcome = 'unknown', cname } = lookups.find((lookup) => lookup.name === name) ?? {};
    if (cname === undefined) return outcome === 'absent' ? { name, state: 'unresolved' } : undefined;
    const host = normalizeHost(cname);
    return { name, host, state: host === endpoint.toLowerCase() ? 'right' : 'elsewhere' };
  };
  const record = lookUp(dns.record);
  const takeoverLookup = dns.takeover && lookUp(dns.takeover.name);
  if (takeoverLookup?.host === dns.record)
    return omitIfAllCorrect({ endpoint, record, takeover: record && { ...record, name: takeoverLookup.name } });
  if (takeoverLookup?.host === undefined || takeoverLookup.host !== dns.takeover?.endpoint)
    return omitIfAllCorrect({ endpoint, record, takeover: takeoverLookup });
  return { endpoint, record, takeover: markFlagged(takeoverLookup, takeoverLookup.state === 'right') };
};

/** Returns the hosts that DNS clients resolve after a run has published this Region's endpoint. */
export const getDnsClientsAfterRun = (
  { publication, promotion, assessment }: Pick<RunState, 'publication' | 'promotion' | 'assessment'>,
  { dns }: WithDns,
): DnsClients | undefined => {
  const [parameters, change] = publication ?? [];
  if (dns === 'none' || !parameters || !change || !('record' in parameters)) return undefined;
  const endpoint = getTargetHost(parameters.record);
  const { dns: previous, roles, here } = assessment?.evidence ?? {};
  // After a failback, a DNS record that was never updated for the failover is correct again.
  const wasCorrect = previous?.record
    ? previous.record.host === endpoint
    : promotion?.outcome === 'already-primary' && roles !== undefined && roles.expected === here;
  const isChanged = !('failed' in change);
  const record: DnsName = { name: dns.record, state: wasCorrect ? 'right' : isChanged ? 'following' : 'elsewhere' };
  if (!dns.takeover) return omitIfAllCorrect({ endpoint, record });
  if (previous?.takeover?.isFlagSeen)
    return { endpoint, record, takeover: markFlagged(previous.takeover, previous.takeover.host === endpoint) };
  if (previous?.takeover?.state === 'unresolved' && previous.record?.state !== 'unresolved')
    return { endpoint, record, takeover: previous.takeover };
  const isFlagRaised = 'failed' in change && parseCause(change.failed).code === 'FlagRaised';
  const takeover = { ...record, name: dns.takeover.name };
  return omitIfAllCorrect({ endpoint, record, takeover: isFlagRaised ? markFollowing(takeover) : takeover });
};

/**
 * Updates the DNS clients after a `Reconcile` pass has changed the DNS record, or has just raised or deleted the flag.
 */
export const getDnsClientsAfterPass = (
  { endpoint, record, takeover }: DnsClients,
  changes: { readonly isRecordChanged: boolean; readonly flag: 'raised' | 'removed' | undefined },
): DnsClients => {
  const updatedRecord = record && changes.isRecordChanged ? markFollowing(record) : record;
  const resolvesViaRecord = takeover?.isFlagSeen ? changes.flag === 'removed' : takeover?.host === record?.host;
  const willUpdate =
    changes.flag === 'raised' || (resolvesViaRecord && updatedRecord !== undefined && !isDnsNameStale(updatedRecord));
  return { endpoint, record: updatedRecord, takeover: takeover && willUpdate ? markFollowing(takeover) : takeover };
};

const markFollowing = (name: DnsName): DnsName => (name.state === 'right' ? name : { ...name, state: 'following' });

const markFlagged = (name: DnsName, isCorrect: boolean): DnsName => ({
  ...name,
  state: isCorrect ? 'right' : 'flagged',
  isFlagSeen: true,
});

const omitIfAllCorrect = (clients: DnsClients): DnsClients | undefined =>
  [clients.record, clients.takeover].some((name) => name && name.state !== 'right') ? clients : undefined;
