import type { Place, Principal, ServiceId } from './aws/service.ts';

/**
 * A fault that is injected into one call. `before` and `after` are relative to the call's effect: with `after`, the
 * state has changed even though the caller gets an error or no response.
 *
 * - `timeout`: no response ever arrives.
 * - `reset`: the connection is lost after the effect.
 * - `truncated`: the second half of the response is lost.
 * - `slow`: the effect happens immediately, and the response arrives `ms` later.
 * - `stale`: a read returns an earlier response to the same request, at least `ms` old if possible. A request that has
 *   never been made before gets the current response.
 * - `crash-before`: the calling function crashes before making the call.
 * - `crash-after`: the calling function crashes after the effect but before the response.
 * - `crash-after-record`: the calling function gets the response, and crashes at its next journal write, or on return
 *   if it does not write.
 *
 * Only functions can crash. Faults that only affect connections, Redis commands and lookups are in `NonAwsFault`.
 */
export type Fault =
  | { readonly kind: (typeof plainFaults)[number] | NonAwsFault }
  | { readonly kind: 'slow' | 'stale'; readonly ms: number };

/** The fault kinds that do not take a duration. */
export const plainFaults = [
  'throttle',
  'deny',
  '500-before',
  '500-after',
  'timeout-before',
  'timeout-after',
  'reset',
  'truncated',
  'crash-before',
  'crash-after',
  'crash-after-record',
] as const;

/** A call as it is passed to the fault plan: parsed, but not yet authorised. */
export interface PlannedCall {
  readonly service: ServiceId | NonAwsService;
  readonly operation: string;
  readonly region: string;
  readonly from: Place;
  readonly principal: Principal;
  readonly requestId: string;
  /** The request id of the function invocation that made the call, if the request includes it. */
  readonly invocation?: string | undefined;
}

/** Called once per call, in arrival order. */
export interface Faults {
  readonly plan: (call: PlannedCall) => Fault | undefined;
}

/**
 * Selects the calls that a fault applies to. An absent field matches anything, except that `redis` and `dns` calls only
 * match if `service` specifies them. `nth` counts matching calls from 1.
 */
export interface CallSite {
  readonly service?: ServiceId | NonAwsService;
  readonly operation?: string;
  readonly region?: string;
  readonly from?: Place;
  /** The last part of the role's ARN. */
  readonly role?: string;
  /** The calling function's handler name (`PromoteRegion`) or physical name. */
  readonly function?: string;
  /** `functions` only matches calls from deployed functions, not from operators or AWS services. */
  readonly callers?: 'functions';
  readonly nth?: number;
  /**
   * The fraction of matching calls that fail, up to 1. It uses the plan's `random`, so a seed makes it repeatable.
   * @default 1
   */
  readonly chance?: number;
  /** The maximum number of matching calls that fail. */
  readonly times?: number;
  /** A rate limit: only calls beyond this number per second fail. */
  readonly maxCallsPerSecond?: number;
}

/**
 * Maps call sites to faults. The first rule that matches a call wins. Every rule counts all the calls that it matches.
 */
export class FaultPlan implements Faults {
  /**
   * The number of times that each fault has been injected, keyed by the fault object. Faults that were never injected
   * are absent.
   */
  readonly met = new Map<Fault, number>();
  readonly #rules = new Set<Rule>();
  readonly #random: () => number;
  readonly #now: () => number;

  /** `random` returns a number in [0, 1), for sites with a `chance`. `now` is the clock for rate limits. */
  constructor(random: () => number = () => 0, now: () => number = Date.now) {
    this.#random = random;
    this.#now = now;
  }

  /** Adds a rule. The returned function removes it. */
  add(site: CallSite, fault: Fault): () => void {
    const rule = { site, fault, seen: 0, injectedCount: 0, recent: [] };
    this.#rules.add(rule);
    return () => this.#rules.delete(rule);
  }

  /** Removes every rule. */
  clear(): void {
    this.#rules.clear();
  }

  readonly plan = (call: PlannedCall): Fault | undefined => {
    let chosenFault: Fault | undefined;
    for (const rule of this.#rules) {
      if (!matches(rule.site, call)) continue;
      rule.seen += 1;
      if (rule.site.maxCallsPerSecond !== undefined && !this.#isOverLimit(rule, rule.site.maxCallsPerSecond)) continue;
      if (chosenFault || !this.#shouldInject(rule)) continue;
      rule.injectedCount += 1;
      chosenFault = rule.fault;
    }
    if (chosenFault) this.met.set(chosenFault, (this.met.get(chosenFault) ?? 0) + 1);
    return chosenFault;
  };

  /** Whether the rate limit has been reached. If not, the call counts towards it. */
  #isOverLimit(rule: Rule, perSecond: number): boolean {
    const now = this.#now();
    rule.recent = rule.recent.filter((at) => at > now - 1000);
    if (rule.recent.length >= perSecond) return true;
    rule.recent.push(now);
    return false;
  }

  #shouldInject({ site: { nth, chance, times }, seen: matchCount, injectedCount }: Rule): boolean {
    if (nth !== undefined && nth !== matchCount) return false;
    if (times !== undefined && injectedCount >= times) return false;
    return chance === undefined || this.#random() < chance;
  }
}

interface Rule {
  readonly site: CallSite;
  readonly fault: Fault;
  seen: number;
  injectedCount: number;
  /** The times of the calls that the rate limit allowed within the last second. */
  recent: number[];
}

const matches = (site: CallSite, call: PlannedCall): boolean => {
  const { role, session } = identifyCaller(call);
  return (
    (site.service === undefined ? !isNonAws(call.service) : site.service === call.service) &&
    (site.operation === undefined || site.operation === call.operation) &&
    (site.region === undefined || site.region === call.region) &&
    (site.from === undefined || site.from === call.from) &&
    (site.role === undefined || site.role === role) &&
    (site.function === undefined || matchesHandlerName(session, site.function)) &&
    (site.callers === undefined || session !== undefined)
  );
};

const identifyCaller = ({ principal }: PlannedCall) =>
  principal.kind === 'role' ? { role: principal.roleArn.split('/').at(-1), session: principal.session } : {};

/**
 * Whether a physical name belongs to a handler's function. Names that CloudFormation generates contain the construct
 * name, which may be truncated: `…-FailoverWorkflowPromoteRegionA5C-1A2B`, `…-FailoverWorkflowPublishParameter-1A2B`.
 */
export const matchesHandlerName = (physicalName: string | undefined, name: string): boolean => {
  if (physicalName === undefined || physicalName === name) return physicalName === name;
  const parts = physicalName
    .split('-')
    .map((part) =>
      part.replace(/^Failover(GameDaysWorkflow|Workflow|Triggers|Backups(Backup|Restore)?)?(?=[A-Z])/, ''),
    );
  return parts.some((part) => {
    if (part.startsWith(name)) return /^[0-9A-F]*$/.test(part.slice(name.length));
    return part.length >= MIN_UNIQUE_PREFIX && name.startsWith(part);
  });
};

/**
 * A truncated name of this length identifies its handler, because no two handler names share their first 8 characters.
 */
const MIN_UNIQUE_PREFIX = 8;

/** The non-AWS systems that `TouchCache` calls. */
export type NonAwsService = 'redis' | 'dns';

export const isNonAws = (service: string): service is NonAwsService => service === 'redis' || service === 'dns';

/** Redis error replies. They are returned regardless of the server's state, and the command is not executed. */
export const errorReplies = ['err', 'loading', 'busy', 'noauth', 'oom', 'readonly', 'max-clients'] as const;

/**
 * Faults that only apply to a connection, a command or a lookup.
 *
 * - `refused`: the connection is refused.
 * - `reset-before`: the connection is lost before the command is executed.
 * - `garbled`: the response violates the protocol, and the connection is then closed.
 * - `nonsense`: the response is well formed but does not match the command.
 * - `servfail`, `nxdomain`, `empty`: resolver responses. `empty` means that the name exists but has no record of that
 *   type.
 */
type NonAwsFault =
  | (typeof errorReplies)[number]
  | 'refused'
  | 'reset-before'
  | 'garbled'
  | 'nonsense'
  | 'servfail'
  | 'nxdomain'
  | 'empty';
