import type { Clock } from './clock.ts';

/**
 * A recorded event. Entries are written by the sandbox, never by the code under test. Checkers rely on the following
 * `detail` fields, by kind:
 *
 * `call`: a signed request got a response, or never will. `from`: the caller's location. `principal`: a role ARN or
 * `administrator`. `function` and `invocation`: the name and request id of the calling function, if any. `requestId`:
 * the call's request id. `sentAt`. `outcome`: the result from the caller's point of view (`OK`, an error code,
 * `Unreachable`, `NeverAnswered`, `ConnectionReset`). `input`: the shortened input.
 *
 * `given-up`: the caller stopped waiting for a response. `requestId` and the caller, as in `call`; `waitedMs`.
 *
 * `effect`: the state changed, even if the caller never got a response. `requestId` and `principal` identify the call
 * that caused the effect, if any. ssm: `parameter`, `version`, `value`, `before` {version, value}. route53: `zone`,
 * `changes` [{action, name, type, ttl, values}], `before` [the record sets with those names]. dynamodb: `table`, `key`,
 * `before`, `after`. elasticache: `group`, `status`, `target` / `primary` / `cluster`. `redis:Paused`, if the servers
 * report commands: a node pauses writes until `until`; `cluster`, `shard`, `role`, and `isBehind` if it is a replica
 * that is missing an application write. ecs: `cluster`, `service` and `deployment`; `ecs:TaskStarted` adds `task` and
 * `environment`, `ecs:TaskStopped` adds `task` and `reason`, and `ecs:RolloutState` adds `rolloutState` and `reason`.
 *
 * `decision`: a function returned a decision to the workflow. `execution`, `decision`, `evidence`, `next`.
 *
 * `fault`: something failed or recovered.
 *
 * - `blackout`, `heal` {region}; `cut`, `mend` {a, b, path?}.
 * - `cut-one-way`, `mend-one-way` {from, to, path?}; `impaired`, `repaired` {from, to, traffic, way}: one direction of
 *   a link. If several faults broke the same direction, each is repaired separately.
 * - `route53 up`, `route53 down`, `route53 shares-fate`: the Route 53 control plane.
 * - `s3:unserved`, `s3:served` {region}: S3 in that Region fails anonymous requests, such as health checks.
 * - `redis:down`, `redis:frozen`, `redis:up` {region, datastore? or cluster?}: a member's nodes stop responding or
 *   recover. `redis:partial`, with the same detail: only some shards respond.
 * - `redis:restarted`, with the same detail and `shards`?: stopped nodes have restarted without data.
 *   `redis:replica-restarted`: the same, but the primary nodes have kept running, so no data is lost.
 * - `replication:stopped`, `replication:flowing` {region, datastore?}: replication to a member stops or resumes while
 *   nodes and links are healthy.
 * - `clients:failing`, `clients:fine` {datastore?}: client errors that no other fault explains.
 * - `api:dark`, `api:up` {region}: a Region's AWS APIs stop responding while its data plane keeps working.
 * - `skew` {region, ms}: a Region's clock runs ahead by this much from this point on.
 * - `clock:set-forward` {ms}: nothing has failed, but everything in progress appears to have taken longer.
 *
 * `alarm`: `from`, `to`, `forced`. `execution`: the name is the status; `execution`, `stateMachine`, `input`, `output`,
 * `error`. `state`: `execution`, `at` entered | exited, `caught` if the state exited with an error. `function`: `phase`
 * start | end | dropped | killed, `requestId`, `execution` if the workflow invoked it, `durationMs`, `functionError`,
 * `connections` if its payload specifies a cache to connect to, `pause` {datastore, until, role} if its response shows
 * that it paused or released a cache.
 *
 * `log`: `message`. `page`: `subject`, `message`. `client`: an observation by a client.
 *
 * `redis`: a server acknowledged or rejected a command, if the servers report commands: `node`, `shard`, `key`,
 * `outcome`, `client`.
 *
 * `errand`: a function's connection (`redis:CONNECT`), command (`redis:SET`) or lookup (`dns:CNAME`) reached the
 * server, or the resolver in the function's Region. `from`, `function`, `invocation`, `fault` if one was planned, and
 * `outcome`: the response (`OK`, the first word of an error reply, a code, or `NeverAnswered`, `ConnectionReset`,
 * `Garbled`).
 */
export interface Entry {
  readonly at: number;
  readonly kind: EntryKind;
  /** The Region where the event happened, if any. */
  readonly region?: string;
  /** The event name, such as `elasticache:FailoverGlobalReplicationGroup` or `blackout`. */
  readonly name: string;
  readonly detail?: Readonly<Record<string, unknown>>;
}

export type EntryKind =
  | 'call'
  | 'given-up'
  | 'effect'
  | 'decision'
  | 'fault'
  | 'alarm'
  | 'execution'
  | 'state'
  | 'function'
  | 'log'
  | 'page'
  | 'notice'
  | 'client'
  | 'redis'
  | 'errand';

/** An append-only record of a run. Checkers are pure functions of `entries`. */
export class History {
  readonly entries: Entry[] = [];
  readonly #clock: Clock;
  readonly #listeners = new Set<(entry: Entry) => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  append(entry: Omit<Entry, 'at'>): void {
    const timestampedEntry = { at: this.#clock.now(), ...entry };
    this.entries.push(timestampedEntry);
    for (const listener of this.#listeners) listener(timestampedEntry);
  }

  /** Calls back for each new entry until the returned function is called. */
  follow(listener: (entry: Entry) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
