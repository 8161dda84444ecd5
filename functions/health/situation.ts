import type { Evidence } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import { checkChangeInProgress, checkRolesUnclear, checkSeparated } from '../decision/guards.ts';
import { describePrimaryMismatch } from '../state/roles.ts';
import { type Availability, evaluateAvailability } from './availability.ts';
import { getPublishedPrimary, getSignalsFromEvidence } from './signals.ts';

type SituationName = 'separated' | 'moving' | 'contested' | 'unpublished' | 'served' | 'unserved';

/** The current state of a datastore, as one Region observes it. */
export interface Situation {
  readonly name: SituationName;
  /** A human-readable reason for the situation. */
  readonly detail: string;
  readonly availability: Availability;
}

/** The facts from one assessment that determine the situation. */
interface SituationInput {
  readonly evidence: Evidence;
  /** The Region that clients are pointed to. */
  readonly published: Region | undefined;
  readonly availability: Availability;
}

/** Returns the reason why a situation applies, or undefined if it does not. */
type SituationRule = (facts: SituationInput) => string | undefined;

/**
 * The first rule that applies determines the situation. The first three rules depend only on the evidence, and each is
 * also a promotion guard, so a run and `Reconcile` never evaluate the same checks differently.
 */
export const situations = {
  separated: ({ evidence }: SituationInput): string | undefined => checkSeparated(evidence),
  moving: ({ evidence }: SituationInput): string | undefined => checkChangeInProgress(evidence),
  contested: ({ evidence }: SituationInput): string | undefined => checkRolesUnclear(evidence),
  unpublished: ({ evidence, published }: SituationInput): string | undefined =>
    describePrimaryMismatch(evidence.roles.primary, published),
  served: ({ availability }: SituationInput): string | undefined =>
    availability.state === 'served' ? availability.detail : undefined,
  unserved: ({ availability }: SituationInput): string => availability.detail,
} as const satisfies Record<SituationName, SituationRule>;

/** Pure and total. */
export const determineSituation = (facts: SituationInput): Situation => {
  const { unserved, ...conditionalRules } = situations;
  for (const name of Object.keys(conditionalRules) as SituationName[]) {
    const detail = situations[name](facts);
    if (detail !== undefined) return { name, detail, availability: facts.availability };
  }
  return { name: 'unserved', detail: unserved(facts), availability: facts.availability };
};

/**
 * Determines the situation for a run's final steps, which only have its evidence. The evidence only identifies the
 * published Region if the local parameter was read. Otherwise `unpublished` cannot be detected.
 */
export const getSituationFromEvidence = (evidence: Evidence, availability: Availability): Situation =>
  determineSituation({
    evidence,
    availability,
    published: getPublishedPrimary(evidence.roles) ?? evidence.roles.primary,
  });

/**
 * Formats the situation for a page. `served` and `unserved` are omitted, because the page's first two lines already
 * cover them.
 */
export const formatSituation = ({ name, detail }: Situation): string[] =>
  name === 'served' || name === 'unserved' ? [] : [`Situation: ${name} (${detail}).`];

/** Whether clients could write at the run's last assessment, before it changed anything. */
export const wasWritable = (evidence: Evidence | undefined): boolean =>
  evidence !== undefined && evaluateAvailability(getSignalsFromEvidence(evidence)).state === 'served';
