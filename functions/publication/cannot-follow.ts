import type { Dns, Takeover } from '../contract/cache-access.ts';
import type { Obstacle } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { Resolved } from '../contract/touch.ts';
import type { CallResult } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { normalizeHost } from '../shared/host.ts';
import { describeSwitch, type InForce, mayAct } from '../state/automation-switch.ts';

/** The DNS record in Route 53: its current target, and anything that would prevent a run from changing it. */
export type PlannedDns = CallResult<{ readonly target: string | undefined; readonly obstacle: string | undefined }>;

/** The state of DNS before the primary moves to this Region. */
export interface DnsFacts {
  readonly here: Region;
  readonly dns: Exclude<Dns, 'none'>;
  /** The host that DNS must point clients to after the cutover. */
  readonly endpoint: string;
  readonly resolved: readonly Resolved[];
  readonly record: PlannedDns;
  /** Absent without `dns.takeover`. */
  readonly refuge?: Refuge | undefined;
}

/** The state that determines whether the takeover Region can raise or delete its flag. */
export interface Refuge {
  readonly inForce: InForce;
  readonly findings: CallResult<readonly Obstacle[]>;
}

/**
 * Returns the reason why DNS clients could not follow a cutover to this Region. Undefined if they could, or if their
 * name already points here. With `dns.takeover`, clients use the takeover name, so the DNS record only matters as a
 * route for that name. Pure.
 */
export const whyClientsCannotFollow = (facts: DnsFacts): string | undefined => {
  const { here, dns, refuge } = facts;
  const why = dns.takeover && refuge ? whyNameStays(facts, { ...dns.takeover, ...refuge }) : whyRecordStays(facts);
  return why && `clients that use ${dns.takeover?.name ?? dns.record} could not follow the primary to ${here}: ${why}`;
};

const whyRecordStays = (facts: DnsFacts): string | undefined => {
  const { dns, record, endpoint } = facts;
  // A resolver may still have an old value cached, so the value from Route 53 takes priority.
  const host = valueIfAnswered(record)?.target ?? hostOf(dns.record, facts);
  if (host !== undefined && normalizeHost(host) === endpoint) return undefined;
  return record.outcome === 'answered'
    ? record.value.obstacle
    : `the DNS record cannot be read in Route 53 (${record.detail})`;
};

const whyNameStays = (facts: DnsFacts, takeover: Takeover & Refuge): string | undefined => {
  const { here, dns, endpoint } = facts;
  const host = hostOf(takeover.name, facts);
  if (host === endpoint) return undefined;
  const isRefuge = takeover.region === here;
  const isFlagSeen = !isRefuge && host === takeover.endpoint;
  if (host !== undefined && host !== dns.record && !isFlagSeen) return `the name points to ${host}`;
  const byRecord = whyRecordStays(facts);
  if (isRefuge) {
    const byFlag = flagFault(takeover, ['TakeoverEndpointWrong', 'FlagUnwritable', 'FlagUnseen']);
    return byRecord && byFlag && `${byRecord}, and the flag would not work (${byFlag})`;
  }
  if (byRecord !== undefined || host === dns.record) return byRecord;
  // If the name did not resolve, the flag may be raised. Only `Reconcile` in the takeover Region deletes it.
  const stays = mayAct(takeover.inForce.automation)
    ? flagFault(takeover, ['FlagUnwritable'])
    : `its automation switch is ${describeSwitch(takeover.inForce)}`;
  return (
    stays && `the flag ${isFlagSeen ? 'is' : 'may be'} raised, and ${takeover.region} could not delete it: ${stays}`
  );
};

const flagFault = ({ findings }: Refuge, reasons: readonly string[]): string | undefined =>
  findings.outcome === 'answered'
    ? findings.value.find(({ reason }) => reasons.includes(reason))?.detail
    : `Reconcile is not responding in that Region (${findings.detail})`;

const hostOf = (name: string, { resolved }: DnsFacts): string | undefined =>
  resolved.find((each) => each.name === name)?.cname;
