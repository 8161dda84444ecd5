import type { Evidence } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import { whyContested, whyMoving, whySeparated } from '../decision/guards.ts';
import { leadsElsewhere } from '../state/roles.ts';
import type { Availability } from './availability.ts';
import { publishedIn } from './signs.ts';

type SituationName = 'separated' | 'moving' | 'contested' | 'unpublished' | 'served' | 'unserved';

/** What is true of a datastore now, as one Region sees it. */
export interface Situation {
  readonly name: SituationName;
  /** The reason for the situation, in words. */
  readonly detail: string;
  readonly availability: Availability;
}

/** The facts of one assessment on which the situation depends. */
interface SituationInput {
  readonly evidence: Evidence;
  /** The Region to which clients are led. */
  readonly published: Region | undefined;
  readonly availability: Availability;
}

/** Why a situation applies. Undefined if it does not. */
type Row = (facts: SituationInput) => string | undefined;

/**
 * The first row that applies is the situation. The first three rows depend on the evidence alone, and each of them is
 * also a guard against a promotion. So a run and `Reconcile` never judge the same checks differently.
 */
export const situations = {
  separated: ({ evidence }: SituationInput): string | undefined => whySeparated(evidence),
  moving: ({ evidence }: SituationInput): string | undefined => whyMoving(evidence),
  contested: ({ evidence }: SituationInput): string | undefined => whyContested(evidence),
  unpublished: ({ evidence, published }: SituationInput): string | undefined =>
    leadsElsewhere(evidence.roles.primary, published),
  served: ({ availability }: SituationInput): string | undefined =>
    availability.state === 'served' ? availability.detail : undefined,
  unserved: ({ availability }: SituationInput): string => availability.detail,
} as const satisfies Record<SituationName, Row>;

/** Pure and total. */
export const situationOf = (facts: SituationInput): Situation => {
  const { unserved, ...earlier } = situations;
  for (const name of Object.keys(earlier) as SituationName[]) {
    const detail = situations[name](facts);
    if (detail !== undefined) return { name, detail, availability: facts.availability };
  }
  return { name: 'unserved', detail: unserved(facts), availability: facts.availability };
};

/**
 * The situation for the last steps of a run, which have only its evidence. That names the published Region only if this
 * Region's parameter was read. Otherwise `unpublished` cannot be told.
 */
export const situationIn = (evidence: Evidence, availability: Availability): Situation =>
  situationOf({ evidence, availability, published: publishedIn(evidence.roles) ?? evidence.roles.primary });

/** The situation, for a page. Its first two lines say that of `served` and `unserved`. */
export const situationLines = ({ name, detail }: Situation): string[] =>
  name === 'served' || name === 'unserved' ? [] : [`Situation: ${name} (${detail}).`];
