import type { Ports } from '../../ports.ts';
import { obstacleTo, readDnsRecord } from '../../publication/io/dns-record.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import type { Observation } from '../../state/observation.ts';
import { publishedHosts } from '../../state/published-parameter.ts';
import { type PlannedDns, plannedParameter } from '../dry-run.ts';

/**
 * What a failover would find at Route 53. Only a dry run asks, because the control plane may be in the Region that is
 * lost.
 */
export const plannedDns = (ports: Pick<Ports, 'journal' | 'records'>, observation: Observation): Promise<PlannedDns> =>
  attempt(async () => {
    const { datastore, name } = observation;
    const own = valueIfAnswered(observation.member);
    if (datastore.dns === 'none' || !own) return { target: undefined, obstacle: undefined };
    const memory = await ports.journal.readReconcile(name);
    const known = [...publishedHosts(observation), ...(memory?.knownHosts ?? [])];
    const found = await readDnsRecord(ports, { datastore, parameter: plannedParameter(observation, own), known });
    return { target: found?.target, obstacle: found && (await obstacleTo(ports, { datastore }, found)) };
  });
