import type { Dns, Takeover } from '../contract/cache-access.ts';
import type { FailoverBlocker } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { DnsLookup } from '../contract/touch.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { normalizeHost } from '../shared/host.ts';
import { describeSwitch, type EffectiveAutomation, mayAct } from '../state/automation-switch.ts';
import type { CallResult } from '../views.ts';

/** The DNS record in Route 53: its current target, and anything that would prevent a run from changing it. */
export type PlannedDns = CallResult<{ readonly target: string | undefined; readonly blocker: string | undefined }>;

/** The state of DNS before the primary moves to this Region. */
export interface DnsFacts {
  readonly localRegion: Region;
  readonly dns: Exclude<Dns, 'none'>;
  /** The host that DNS must point clients to after the cutover. */
  readonly endpoint: string;
  readonly resolved: readonly DnsLookup[];
  readonly record: PlannedDns;
  /** Absent without `dns.takeover`. */
  readonly takeoverState?: TakeoverRegionState | undefined;
}

/** The state that determines whether the takeover Region can raise or delete its flag. */
export interface TakeoverRegionState {
  readonly effectiveAutomation: EffectiveAutomation;
  readonly findings: CallResult<readonly FailoverBlocker[]>;
}

/**
 * Returns the reason why DNS clients could not follow a cutover to this Region. Undefined if they could, or if their
 * name already points here. With `dns.takeover`, clients use the takeover name, so the DNS record only matters as a
 * route for that name. Pure.
 */
export const findDnsBlocker = (facts: DnsFacts): string | undefined => {
  const { localRegion, dns, takeoverState } = facts;
  const blocker =
    dns.takeover && takeoverState
      ? findTakeoverNameBlocker(facts, { ...dns.takeover, ...takeoverState })
      : findRecordBlocker(facts);
  return (
    blocker &&
    `clients that use ${dns.takeover?.name ?? dns.record} could not follow the primary to ${localRegion}: ${blocker}`
  );
};

const findRecordBlocker = (facts: DnsFacts): string | undefined => {
  const { dns, record, endpoint } = facts;
  // A resolver may still have an old value cached, so the value from Route 53 takes priority.
  const host = valueOrUndefined(record)?.target ?? getResolvedHost(dns.record, facts);
  if (host !== undefined && normalizeHost(host) === endpoint) return undefined;
  return record.outcome === 'answered'
    ? record.value.blocker
    : `the DNS record cannot be read in Route 53 (${record.detail})`;
};

const findTakeoverNameBlocker = (facts: DnsFacts, takeover: Takeover & TakeoverRegionState): string | undefined => {
  const { localRegion, dns, endpoint } = facts;
  const host = getResolvedHost(takeover.name, facts);
  if (host === endpoint) return undefined;
  const isTakeoverRegion = takeover.region === localRegion;
  const isFlagSeen = !isTakeoverRegion && host === takeover.endpoint;
  if (host !== undefined && host !== dns.record && !isFlagSeen) return `the name points to ${host}`;
  const recordBlocker = findRecordBlocker(facts);
  if (isTakeoverRegion) {
    const flagBlocker = findFlagFault(takeover, ['TakeoverEndpointWrong', 'FlagUnwritable', 'FlagUnseen']);
    return recordBlocker && flagBlocker && `${recordBlocker}, and the flag would not work (${flagBlocker})`;
  }
  if (recordBlocker !== undefined || host === dns.record) return recordBlocker;
  // If the name did not resolve, the flag may be raised. Only `Reconcile` in the takeover Region deletes it.
  const deletionBlocker = mayAct(takeover.effectiveAutomation.automation)
    ? findFlagFault(takeover, ['FlagUnwritable'])
    : `its automation switch is ${describeSwitch(takeover.effectiveAutomation)}`;
  return (
    deletionBlocker &&
    `the flag ${isFlagSeen ? 'is' : 'may be'} raised, and ${takeover.region} could not delete it: ${deletionBlocker}`
  );
};

const findFlagFault = ({ findings }: TakeoverRegionState, reasons: readonly string[]): string | undefined =>
  findings.outcome === 'answered'
    ? findings.value.find(({ reason }) => reasons.includes(reason))?.detail
    : `Reconcile is not responding in that Region (${findings.detail})`;

const getResolvedHost = (name: string, { resolved: lookups }: DnsFacts): string | undefined =>
  lookups.find((lookup) => lookup.name === name)?.cname;
