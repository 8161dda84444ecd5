import type { Epoch } from '../contract/epoch.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import type { Assessed } from '../health/assess.ts';
import type { OwnerState } from '../state/claim.ts';
import type { Observation } from '../state/observation.ts';

/**
 * What `Reconcile` does about the publication of one datastore in this Region. If no step is safe, `Reconcile` holds
 * and says why.
 */
export type ReconcileAction =
  /**
   * What is published is correct. The DNS record must agree with `record`. People may still need a reminder, the
   * `notice`.
   */
  | {
      readonly kind: 'settled';
      readonly record: PublishedEndpoint | undefined;
      readonly notice?: { readonly reason: 'Separated'; readonly detail: string };
    }
  /** Publish this Region under its own noted epoch: its run died between promotion and publication. */
  | { readonly kind: 'finish'; readonly epoch: Epoch }
  /**
   * Publish this Region under a new epoch: somebody promoted it by hand, or its journal was lost. `recovered` has the
   * details of a lost journal.
   */
  | { readonly kind: 'adopt'; readonly recovered?: string }
  /** Publish this Region for the first time. */
  | { readonly kind: 'first' }
  /** Copy another Region's record of a higher epoch, confirmed by that Region's own API. */
  | { readonly kind: 'copy'; readonly record: PublishedEndpoint }
  /** Nothing may be written. People are told why, unless the reason is a run at work. */
  | Hold;

interface Hold {
  readonly kind: 'hold';
  readonly reason: HoldReason;
  readonly detail: string;
  /** The run with which people can resolve the hold: the Region to start it in, and the guards that it must waive. */
  readonly byRun?: { readonly region: Region; readonly override: readonly Guard[] };
}

export type HoldReason =
  | 'RunAtWork'
  | 'JournalBehind'
  | 'RolesUnclear'
  | 'PrimaryUnpublished'
  | 'Unconfirmed'
  | 'TakesNoWrites'
  /** The new primary lost its keys after it was promoted. */
  | 'CameBackEmpty'
  | 'Unreadable'
  | 'NotAMember';

/** The inputs for choosing the step. */
export interface PlanInput {
  readonly observation: Observation;
  /** The evidence and the situation that follow from the readings. */
  readonly assessed: Assessed;
  /** The state of the claim's owner, if there is a claim. */
  readonly owner: OwnerState;
  /** The state of the intent's owner, if there is an intent. */
  readonly intentOwner: OwnerState;
  readonly memory: ReconcileMemory | undefined;
}

export const hold = (reason: HoldReason, detail: string, byRun?: Hold['byRun']): Hold => ({
  kind: 'hold',
  reason,
  detail,
  ...(byRun && { byRun }),
});
