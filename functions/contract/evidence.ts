import * as z from 'zod';
import { DnsClients } from './dns-clients.ts';
import { Epoch } from './epoch.ts';
import { Automation } from './policy.ts';
import { Region } from './region.ts';
import { Guard } from './request.ts';

/** What one observation says about an outage. Only `down`, a positive observation, can confirm an outage. */
export const Verdict = z.enum(['down', 'up', 'unknown']);
export type Verdict = z.infer<typeof Verdict>;

/** A confirmation of an outage, in addition to "no data arrives". `detail` is the sentence that people read. */
const Confirmation = z.strictObject({
  by: z.enum(['ownReach', 'primaryApi', 'clientView']),
  verdict: Verdict,
  /** Whether it was observed from outside this Region: by the witness, or by a client alarm in another Region. */
  outside: z.boolean(),
  /**
   * Why a test write did not pass, if that matters for what clients can do. `LoginRefused`: clients may use another
   * login than ours. `NoSuchHost`: the published host does not exist in DNS.
   * `FailsThere`: a delegated write reached no cache. People are told, but the verdict is `unknown`: one event
   * in that Region may block the function, darken the API and stop replication while clients are served.
   * `DarkHere`: the primary's API is dark from here, and no witness confirms that.
   */
  code: z.enum(['WritesRefused', 'LoginRefused', 'NoSuchHost', 'FailsThere', 'DarkHere']).optional(),
  /** With `WritesRefused`: the cache's error code, such as OOM. */
  refusal: z.string().optional(),
  /** The primary's own Region was asked to make the test write, because this network has no path to it. */
  isDelegated: z.boolean().optional(),
  detail: z.string(),
});
export type Confirmation = z.infer<typeof Confirmation>;

/** Why a Region's member may not be promoted. `NoKeys`: the cache or one of its shards is empty. */
export const FaultCode = z.enum(['Membership', 'ShardNotReady', 'CacheDown', 'Unread', 'NoKeys']);
export type FaultCode = z.infer<typeof FaultCode>;

/**
 * Who wants the change. `automatic`: our own triggers, after an outage. `manual`: a person, after an outage. `planned`:
 * a person who moves a healthy primary.
 */
export const Trigger = z.enum(['automatic', 'manual', 'planned']);
export type Trigger = z.infer<typeof Trigger>;

/** The Region that has replaced this one, by its epoch. `hearsay`: the source, unless that is the Region's own publication. */
export const Successor = z.strictObject({
  epoch: Epoch,
  hearsay: z.enum(['acknowledgement', 'copy', 'key']).optional(),
});
export type Successor = z.infer<typeof Successor>;

/** What a switchover assesses in addition. */
const Move = z.strictObject({
  /** Member Regions that do not answer. */
  dark: z.array(Region),
  /**
   * How long a write took from the primary to every shard here, in milliseconds. `late`: the write did not arrive in
   * time. Absent: not measured.
   */
  lag: z.union([z.number(), z.literal('late')]).optional(),
  /** Why writes to the primary cannot be held back. */
  obstacle: z.strictObject({ guard: Guard, reason: z.string() }).optional(),
  /**
   * Why the clients of DNS could not follow, and whether the request allows that. Absent in the last check before the
   * call, and in an earlier release.
   */
  dns: z.strictObject({ obstacle: z.string().optional(), isAllowed: z.boolean() }).optional(),
});
export type Move = z.infer<typeof Move>;

/**
 * Everything that a decision assesses, as verdicts. Times are Unix times in milliseconds by this Region's clock. A
 * source that could not be read is `unknown` or absent, never `down`.
 */
export const Evidence = z.strictObject({
  /** When the first read began. The age of the evidence counts from here. */
  readFrom: z.number(),
  /** When the last read ended. */
  readAt: z.number(),
  here: Region,
  trigger: Trigger,
  override: z.array(Guard),
  automation: z.union([Automation, z.literal('unreadable')]),
  /** Who set the switch, why and until when; or why the switch is unreadable; or that it has expired. */
  switchNote: z.string().optional(),
  roles: z.strictObject({
    /** The PRIMARY in this Region's own view, if that view has exactly one. */
    primary: Region.optional(),
    here: z.enum(['PRIMARY', 'SECONDARY', 'unknown']),
    /** Why the primary is not clear: for example, another Region answers but sees another primary, none or two. */
    disagree: z.array(z.string()),
    /** The primary that the request expects. Without such a request: the primary in the parameter. */
    expected: Region.optional(),
    /** The primary that the request itself expects. */
    requested: Region.optional(),
    /** With `requested`: the primary in the parameter. The test write went to the cache of that Region. */
    published: Region.optional(),
  }),
  dataArriving: z.strictObject({
    verdict: z.enum(['arriving', 'stopped', 'unknown']),
    /** When a heartbeat or the replication offset last moved on any shard. */
    lastMovedAt: z.number().optional(),
    /** The data came at some time after an old check. It delays a promotion, and does not show clients served. */
    isUndated: z.literal(true).optional(),
    detail: z.string(),
  }),
  /**
   * When the current, uninterrupted series of bad checks began. In a bad check nothing moved, and the primary was
   * not reached.
   */
  badSince: z.number().optional(),
  confirmations: z.array(Confirmation),
  /** A shard of the primary took no test write, and nothing has shown since that it does. Data may arrive meanwhile. */
  hasUnwritableShard: z.boolean().optional(),
  /** The configuration has too few sources for an automatic promotion, so more confirmations will not come. */
  isUnconfirmable: z.boolean().optional(),
  target: z.strictObject({
    /** What is wrong with this Region's member. Empty if the member may be promoted. */
    faults: z.array(z.string()),
    /** The code of each fault, in the same order. Absent without faults, and in what an earlier release stored. */
    faultCodes: z.array(FaultCode).optional(),
    /**
     * How much may be lost, in milliseconds: the delay of the last heartbeat that arrived, measured while data flowed.
     * If heartbeats had stopped long before the primary was last reached or last served clients, the time in between is
     * added.
     */
    lossBoundMs: z.number().optional(),
    /** The part of `lossBoundMs` in which nothing shows that the primary took writes. */
    assumedMs: z.number().optional(),
    /** Whether the possible loss grows every second, because clients are served at this moment and no data arrives. */
    lossGrows: z.boolean().optional(),
    /**
     * When the last heartbeat that arrived was written, on the shard that is furthest behind. Everything that the
     * primary held at that time is here. The time is by the clock of the primary's Region.
     */
    recoveryPoint: z.number().optional(),
    /** How much of the time after the recovery point lost nothing, because the shards behind took no writes. */
    unwritableMs: z.number().optional(),
    /** How long no test write was tried after the first bad check. The primary may have taken writes in that time. */
    untestedMs: z.number().optional(),
    /** When the API of the primary's Region last answered, if that was after the first bad check. */
    primaryApiSeenAt: z.number().optional(),
  }),
  /** A change of the Global Datastore that the API reports, and since when this run sees the change. */
  change: z
    .strictObject({
      status: z.string(),
      since: z.number(),
      /** When a run called the promotion of this Region, if the change may be the effect of that call. */
      calledAt: z.number().optional(),
      /** No further call can help: the cache here is promoted already, or its separation may have been called. */
      needsNoCall: z.boolean().optional(),
    })
    .optional(),
  /**
   * The Region that may act automatically: the first Region of the preference that any answering Region sees as
   * SECONDARY.
   */
  preferred: Region.optional(),
  /**
   * Why this Region need not wait for the preferred Region: that Region is dark or unfit. Absent if no reason is known.
   */
  preferredUnable: z.string().optional(),
  /**
   * The highest published epoch of this Region that its journal never accepted. Such an epoch shows that the journal
   * was lost or restored.
   */
  unjournaled: Epoch.optional(),
  /** The Region that is separated from its Global Datastore, according to the parameter of the highest epoch. */
  separated: Region.optional(),
  /** This Region's cluster is leaving its Global Datastore or has left, and no run has separated it. */
  isLeaving: z.boolean().optional(),
  /** Set only while ElastiCache's API or the parameter in this Region still names this Region as the primary. */
  successor: Successor.optional(),
  /** The newest published `promotedAt`. */
  lastPromotedAt: z.number().optional(),
  /**
   * Who acknowledged that promotion, which ends its cooldown; or why the acknowledgement that was found has no effect.
   */
  acknowledgement: z.union([z.strictObject({ by: z.string() }), z.strictObject({ problem: z.string() })]).optional(),
  move: Move.optional(),
  /** For pages only. Absent while the DNS record leads all its clients to the published primary. */
  dns: DnsClients.optional(),
  /** The highest epoch that could be read. */
  highestEpoch: Epoch.optional(),
  /**
   * The lowest epoch that this Region can take if it is promoted now. An approval is bound to the counter of this epoch.
   */
  proposedEpoch: Epoch.optional(),
});
export type Evidence = z.infer<typeof Evidence>;

const Objection = z.strictObject({ guard: Guard, reason: z.string() });
/** A guard that speaks against the promotion, and the reason in words. */
export type Objection = z.infer<typeof Objection>;

/**
 * What to do. `adopt`: this Region is PRIMARY already, so it is only published. `objections` lists every open
 * objection, not only the one that decided. `waived` lists the objections that an override set aside.
 */
export const Decision = z.strictObject({
  action: z.enum(['promote', 'adopt', 'wait', 'ask', 'hold']),
  /** The guard that `reason` is about, if there is one. */
  code: Guard.optional(),
  reason: z.string(),
  objections: z.array(Objection),
  waived: z.array(Objection),
});
export type Decision = z.infer<typeof Decision>;
