import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { Status } from './read-status.ts';

/** The state of a datastore for programs. */
export const statusData = ({ name, service, regions, record, lastChange, readAt }: Status) => ({
  datastore: name,
  readAt: new Date(readAt).toISOString(),
  clients: service,
  regions: regions.map(({ region, group, published, automation, lag, probe, incident }) => ({
    region,
    role: valueIfAnswered(group)?.members.find((member) => member.region === region)?.role,
    ...(group.outcome !== 'answered' && { failure: { outcome: group.outcome, detail: group.detail } }),
    status: valueIfAnswered(group)?.status,
    replicationLagSeconds: valueIfAnswered(lag),
    heartbeatDelayMs: valueIfAnswered(probe)?.lastDelayMs,
    published: valueIfAnswered(published),
    automation,
    outage: valueIfAnswered(incident)?.outage,
    claim: valueIfAnswered(incident)?.claim,
    approval: valueIfAnswered(incident)?.approval,
  })),
  record: record && (record.outcome === 'answered' ? record : { outcome: record.outcome, detail: record.detail }),
  lastChange,
});
