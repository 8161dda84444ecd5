import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { findDnsBlocker, type PlannedDns, type TakeoverRegionState } from '../../publication/dns-blockers.ts';
import { checkTakeover } from '../../publication/io/canary.ts';
import { findRecordChangeBlocker, readDnsRecord } from '../../publication/io/dns-record.ts';
import { attempt, attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { normalizeHost } from '../../shared/host.ts';
import { readWhileThrottled, whileThrottled } from '../../shared/while-throttled.ts';
import { getEffectiveAutomation, observedAutomation } from '../../state/automation-switch.ts';
import type { Observation } from '../../state/observation.ts';
import { endpointHosts, publishedHosts } from '../../state/published-parameter.ts';
import { plannedParameter } from '../dry-run.ts';

/**
 * Reads what a run would find in Route 53. A real failover never does this, because the control plane may be in the
 * Region that is down.
 */
export const plannedDns = (ports: Pick<Ports, 'records'>, observation: Observation): Promise<PlannedDns> =>
  attempt(async () => {
    const { datastore, memory } = observation;
    const localMember = valueIfAnswered(observation.member);
    if (datastore.dns === 'none' || !localMember) return { target: undefined, obstacle: undefined };
    const known = [...publishedHosts(observation), ...(memory?.knownHosts ?? [])];
    const found = await readDnsRecord(ports, {
      datastore,
      parameter: plannedParameter(observation, { member: localMember }),
      known,
    });
    if (found?.change.kind === 'superseded') return { target: found.target, obstacle: found.change.detail };
    return { target: found?.target, obstacle: found && (await findRecordChangeBlocker(ports, { datastore }, found)) };
  });

type TakeoverRegionPorts = Pick<Ports, 'clock' | 'functions' | 'parameters'>;

/** Returns the reason why DNS clients could not follow a cutover to this Region. Changes nothing and never rejects. */
export const readDnsBlocker = async (
  ports: TakeoverRegionPorts,
  { observation, planned }: { readonly observation: Observation; readonly planned: Promise<PlannedDns> },
): Promise<string | undefined> => {
  const { here, datastore, member, touch } = observation;
  const { dns } = datastore;
  const endpoint = endpointHosts(valueIfAnswered(member) ?? {}).at(-1);
  if (dns === 'none' || endpoint === undefined) return undefined;
  const [record, refuge] = await Promise.all([
    planned,
    dns.takeover && readTakeoverRegion(ports, observation, dns.takeover.region),
  ]);
  const resolved = valueIfAnswered(touch)?.names ?? [];
  return findDnsBlocker({ here, dns, endpoint: normalizeHost(endpoint), resolved, record, refuge });
};

/**
 * The adapters never retry a call to another Region, because a failover must not wait for one. A planned cutover has
 * time, so it retries here.
 */
const readTakeoverRegion = async (
  ports: TakeoverRegionPorts,
  observation: Observation,
  refuge: Region,
): Promise<TakeoverRegionState> => {
  const { clock, functions, parameters } = ports;
  const { here, name, datastore } = observation;
  if (refuge === here) {
    const value = await checkTakeover({ functions }, { observation });
    return { inForce: observedAutomation(observation), findings: { outcome: 'answered', value } };
  }
  const [read, findings] = await Promise.all([
    readWhileThrottled({ clock }, () => parameters.readSwitch(refuge, name)),
    attemptOrUnknown(() => whileThrottled({ clock }, () => functions.listFailoverBlockers(refuge, name))),
  ]);
  return { inForce: getEffectiveAutomation(datastore.policy.automation, { read, now: clock.now() }), findings };
};
