import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Violation } from '../checkers.ts';
import type { Entry } from '../history.ts';
import type { ObservedApplication } from './application/observation.ts';
import type { SessionWrite } from './clients/session-client.ts';
import type { Milestones } from './milestones.ts';
import type { DrillScenario } from './select-scenario.ts';

/** An acknowledged write, and the Region whose server acknowledged it. */
export interface Write extends SessionWrite {
  /** Undefined if the address does not belong to a member. */
  readonly region: string | undefined;
}

export interface ObservedClient {
  readonly name: string;
  readonly writes: readonly Write[];
  readonly errors: number;
}

/** A key on the new primary at the end of the drill. */
export interface StoredKey {
  readonly value: string;
  /** Negative if the key never expires. */
  readonly timeToLiveMs: number;
  /** When it was read. */
  readonly at: number;
}

/** The input to the checks. */
export interface Observation {
  readonly scenario: DrillScenario;
  readonly entries: readonly Entry[];
  readonly milestones: Milestones;
  readonly clients: readonly ObservedClient[];
  /** The acknowledged writes of the client with default settings. */
  readonly defaultClient: readonly SessionWrite[];
  /** The times of that client's successful reads. It only reads when it is behind the proxy. */
  readonly readsAt: readonly number[];
  /** Only present if the datastore has ECS services. */
  readonly application?: ObservedApplication | undefined;
  /** Each member Region's parameter at the end. */
  readonly published: Readonly<Record<string, PublishedEndpoint | undefined>>;
  /** The DNS server's responses at the end. */
  readonly record: { readonly target: string | undefined; readonly epoch: string | undefined };
  /** The clients' keys on the new primary. */
  readonly stored: ReadonlyMap<string, StoredKey>;
  /** `master_link_status` of the old primary at the end. */
  readonly oldPrimaryLink: string | undefined;
  /** The violated guarantees from docs/safety.md. */
  readonly broken: readonly Violation[];
  readonly timeToLiveMs: number;
  /** When the clients stopped writing. */
  readonly clientsStoppedAt: number;
}

/** A condition that must be true in a drill. */
export interface Check {
  readonly name: string;
  /** Describes the condition, for the summary. */
  readonly title: (observation: Observation) => string;
  /** Returns one message per violation. Pure. */
  readonly violations: (observation: Observation) => readonly string[];
}

/** Returns the message if the condition is false. */
export const violationUnless = (condition: boolean, message: string): readonly string[] => (condition ? [] : [message]);
