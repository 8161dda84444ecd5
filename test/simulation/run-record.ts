import type { Incident } from '../../functions/contract/journal.ts';
import type { Profile } from '../../functions/contract/policy.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Group } from '../../sandbox/aws/services/elasticache.ts';
import type { RunRecord } from '../../sandbox/checkers.ts';
import type { CallSite, Fault } from '../../sandbox/faults.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Scenario } from '../stage/stage.ts';
import type { FleetPorts } from './functions/fleet.ts';

/** Disturbances that last some minutes during a scenario. Each is off unless it is set. */
export interface Disturbances {
  /** Named network partitions (`partitions/shapes.ts`): `partition` is constant, `flapping` comes and goes. */
  readonly partition?: string;
  readonly flapping?: string;
  /** Cache processes of a member Region that are killed, and restart without data. */
  readonly restart?: { readonly member: 'primary' | 'preferred'; readonly nodes: 'primary' | 'replica' | 'all' };
  /** A manual operator action (`acts-of-people.ts`). */
  readonly person?: string;
}

/** The faults that a seed adds to a scenario. Each is off unless it is set. */
export interface Swarm extends Disturbances {
  /** The highest latency of an AWS call, in milliseconds. @default 20 */
  readonly latencyMs?: number;
  /** The share of requests between two Regions that are lost, from 0 to 1. */
  readonly loss?: number;
  /** The share of events that arrive twice, from 0 to 1. */
  readonly duplicates?: number;
  /** The share of reads that return the state of some seconds ago, from 0 to 1. */
  readonly staleReads?: number;
  /** The largest clock error of a Region in milliseconds, in either direction. */
  readonly skewMs?: number;
  /** The share of calls that crash their function, from 0 to 1. */
  readonly crashes?: number;
  /** The share of calls that are throttled or fail, from 0 to 1. */
  readonly failures?: number;
  /** The profile, with its policy, for a scenario that sets none. */
  readonly profile?: Profile;
}

export interface SimulationOptions {
  readonly seed: number;
  readonly scenario: Scenario;
  /** @default no faults: a plain run */
  readonly swarm?: Swarm;
  /** Faults of AWS calls that begin with the scenario and never end, not even when everything else is healed. */
  readonly lasting?: readonly { readonly site: CallSite; readonly fault: Fault }[];
  /**
   * Which functions, by handler name, make their AWS calls without the SDK: without the serialising, signing and
   * parsing of the SDK and the front, which saves time. Handlers, adapters, commands, authorisation, services, faults,
   * latencies and history stay the same. The name `gdf` selects gdf's reads, which may then get other latencies.
   *
   * A call bypasses the SDK only if it succeeds, or gets a "not found" error that the SDK has parsed before. Any other
   * call goes through the SDK, as bytes or as the transport's error, with the SDK's own retries. A test checks that the
   * functions' history is the same either way, entry by entry. @default all functions, and gdf
   */
  readonly bypassesSdk?: (handler: string) => boolean;
  /** An alias of `bypassesSdk`, for programs that use this name. */
  readonly below?: (handler: string) => boolean;
  /** Alternative code for a Region's functions, as in a Region-by-Region upgrade. */
  readonly codeIn?: FleetPorts['codeIn'];
  /** How long the world may take to converge after healing, in milliseconds of virtual time. @default 20 minutes */
  readonly patienceMs?: number;
}

/** The true state of the world at the end, whatever our functions or the injected faults showed. */
export interface Final {
  /** The Region whose cluster accepts writes. */
  readonly writer: string | undefined;
  readonly group: Group | undefined;
  readonly published: Readonly<Record<string, PublishedEndpoint | undefined>>;
  /** The host that the DNS record names. Undefined if there is no record. */
  readonly record: string | undefined;
  readonly epochRecord: string | undefined;
  readonly journals: Readonly<Record<string, Incident>>;
}

/** One run: what the checkers look at, and how it ended. */
export interface SimulationRun {
  readonly seed: number;
  readonly scenario: string;
  readonly swarm: Swarm;
  /** Entries, configuration and truth, for the checkers. */
  readonly record: RunRecord;
  /** The same as `record.entries`. */
  readonly history: readonly Entry[];
  readonly final: Final;
  /** When the real primary, parameters, DNS record and journals finally converged. Undefined if they never did. */
  readonly convergedAt?: number | undefined;
  /** The differences that remain at the end. Empty once converged. */
  readonly differences: readonly string[];
  /** How many writes of applications were acknowledged, and how many of them the current primary lacks. */
  readonly writes: { readonly acknowledged: number; readonly lost: number };
  /**
   * How many calls each planned fault affected, by fault object. If a fault is missing here it never happened, so the
   * run proves nothing about it.
   */
  readonly met: ReadonlyMap<Fault, number>;
  /** Why the scenario itself could not be run to its end. */
  readonly failure?: Error | undefined;
}
