import type { Epoch } from '../contract/epoch.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import { cutoverEpoch, highestEpoch, nextEpoch } from '../shared/epoch.ts';
import { epochToOutrank, publishedEpochs } from './journal-behind.ts';
import type { Observation } from './observation.ts';
import { otherMemberRegions, unreadParameters } from './published-parameter.ts';
import { allUseClockEpochs } from './releases.ts';
import { getReportedPrimary } from './roles.ts';
import { wasDemoted } from './successor.ts';

/** The inputs for choosing an epoch. */
export type EpochFacts = Pick<
  Observation,
  'here' | 'readAt' | 'groups' | 'published' | 'recordEpoch' | 'incident' | 'memory'
>;

/**
 * Chooses the epoch that a run takes for this Region. Overriding `RolesUnclear` declares this Region the primary
 * regardless of what clients have seen, so that run also counts as a cutover. Throws `PlanChanged` if the counter is
 * exhausted.
 */
export const chooseRunEpoch = (facts: EpochFacts, override: readonly Guard[]): Epoch => {
  const isPromotion = getReportedPrimary(facts.groups.get(facts.here)) !== facts.here;
  const isMove = isPromotion || override.includes('RolesUnclear') || hasMovedHere(facts);
  return choose(facts, { highest: epochToOutrank(facts), isMove, unread: otherMemberRegions(facts) });
};

/**
 * Chooses the epoch with which `Reconcile` publishes the endpoint of a Region that it finds to be the primary. Throws
 * like `chooseRunEpoch`.
 */
export const choosePassEpoch = (facts: EpochFacts): Epoch => {
  const highest = highestEpoch([epochToOutrank(facts), facts.memory?.secondaryAtEpoch]);
  return choose(facts, { highest, isMove: hasMovedHere(facts), unread: unreadParameters(facts) });
};

interface Choice {
  readonly highest: Epoch | undefined;
  readonly isMove: boolean;
  readonly unread: readonly Region[];
}

const choose = (facts: EpochFacts, { highest, isMove, unread }: Choice): Epoch => {
  const { here: region, memory, readAt } = facts;
  if (!isMove) return nextEpoch(highest, region);
  return cutoverEpoch(highest, {
    region,
    unread,
    at: allUseClockEpochs(memory, otherMemberRegions(facts)) ? readAt : undefined,
  });
};

/** Whether this Region, which is PRIMARY, became the primary after the last publication that it knows of. */
const hasMovedHere = (facts: EpochFacts): boolean => {
  const { epoch, intent } = facts.incident;
  // No client has seen an epoch that this Region has only accepted.
  const isOnlyAccepted = epoch?.region === facts.here && intent !== undefined && intent.publishedAt === undefined;
  const last = highestEpoch([...publishedEpochs(facts), isOnlyAccepted ? undefined : epoch]);
  if (last === undefined) return facts.memory?.sawItselfSecondary === true;
  return last.region !== facts.here || wasDemoted(facts.memory, last);
};
