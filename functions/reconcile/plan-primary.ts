import { type Intent, isPromotion } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { lostKeys } from '../health/candidate.ts';
import { situations } from '../health/situation.ts';
import { dnsDiffers } from '../publication/dns-change.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { hourMs } from '../shared/time.ts';
import { maxExecutionMs } from '../state/claim.ts';
import { compareEpochs, sameEpoch } from '../state/epoch.ts';
import { highestReadEpoch, isNewName } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { noWrites, ownIntent, takesWrites } from '../state/own-region.ts';
import { namesEndpointsOf } from '../state/published-record.ts';
import type { PlanInput, ReconcileAction } from './action.ts';
import { hold } from './action.ts';

/** The step of a Region that sees itself as the primary. */
export const planPrimary = (standing: PlanInput, record: PublishedEndpoint | undefined): ReconcileAction => {
  const { observation, assessed, intentOwner, memory } = standing;
  const { here } = observation;
  const highest = highestReadEpoch(observation);
  const isOurs = record?.primaryRegion === here && (!highest || compareEpochs(highest, record.epoch) <= 0);
  const member = valueIfAnswered(observation.member);
  // Under the same epoch, the record here and another Region's copy differ if somebody edited one of them.
  const own = valueIfAnswered(observation.published.get(here));
  const mine = sameEpoch(own?.epoch, record?.epoch) ? own : record;
  const isReal =
    member === undefined || (mine !== undefined && namesEndpointsOf(mine, member, observation.datastore.access.tls));
  // This Region's parameter was deleted, or overwritten with text that is no record: the record is published again.
  const isLost = own === undefined;
  const writes = takesWrites(observation);
  // The DNS record is changed only if ElastiCache could confirm the published endpoints. It is not changed either while
  // test writes fail here: a stale view still says PRIMARY after another Region was promoted.
  const settled = member && mine;
  if (isOurs && !record.byHand && isReal && !isLost)
    return dnsDiffers(observation, settled) && !writes
      ? hold('TakesNoWrites', noWrites(observation))
      : { kind: 'settled', record: settled };

  const intent = ownIntent(observation);
  if (intent && (!intent.publishedAt || isLost) && !wasInVain(standing, intent)) {
    if (!intent.publishedAt && intentOwner !== 'dead' && !onlyWaits(observation, intent))
      return hold('RunAtWork', intent.owner);
    if (!writes) return hold('TakesNoWrites', noWrites(observation));
    return whyUnused(standing, intent) ?? { kind: 'finish', epoch: intent.epoch };
  }

  const disagreement = situations.contested.why(assessed);
  if (disagreement !== undefined)
    return hold('RolesUnclear', `${here} sees itself as PRIMARY, but ${disagreement}`, {
      region: here,
      override: ['RolesUnclear'],
    });
  if (!writes) return hold('TakesNoWrites', noWrites(observation));
  if (isFirst(observation)) return { kind: 'first' };
  // Somebody published this Region by hand, or its endpoints have changed. It is published again, under an epoch that
  // the journal knows.
  if (isOurs) return { kind: 'adopt' };
  if (memory?.sawItselfSecondary && sameEpoch(memory.secondaryAtEpoch, highest)) return { kind: 'adopt' };
  return hold(
    'PrimaryUnpublished',
    `${here} is PRIMARY, ${memory?.sawItselfSecondary ? 'but was last seen SECONDARY at another epoch' : 'and was never seen SECONDARY'}`,
    { region: here, override: [] },
  );
};

/** The longest time that a promotion may take (`policy.promotion`). */
const longestPromotionMs = hourMs;

/**
 * Whether a run's promotion never took effect. If this Region is PRIMARY by now, somebody promoted it later. The
 * cooldown counts from that later promotion. Step Functions forgets a run 90 days after its end. So a great age also
 * proves that the run is over.
 */
const wasInVain = ({ observation, intentOwner, memory }: PlanInput, intent: Intent): boolean => {
  const hadEffect =
    intent.verifiedAt !== undefined || memory?.standing?.some(({ reason }) => reason === 'CameBackEmpty') === true;
  const ageMs = observation.readAt - Date.parse(intent.calledAt);
  const isOver = intentOwner === 'dead' || ageMs > maxExecutionMs;
  const hadItsTime = intent.refusedAt !== undefined || ageMs > longestPromotionMs;
  return isPromotion(intent) && intent.publishedAt === undefined && !hadEffect && isOver && hadItsTime;
};

/** A new primary that lost its keys is published only after people had the policy's `approval` time to prevent it. */
const whyUnused = (
  { observation, memory }: PlanInput,
  { kind, publishedAt, calledAt }: Intent,
): ReconcileAction | undefined => {
  const { here, touch, readAt, datastore } = observation;
  const fault = lostKeys(valueIfAnswered(touch)?.local?.shards ?? [], { calledAt, now: readAt });
  if (kind !== 'promote' || publishedAt !== undefined || fault === undefined) return undefined;
  const toldAt = memory?.standing?.find(({ reason }) => reason === 'CameBackEmpty')?.pagedAt;
  const hadTime = toldAt !== undefined && readAt - Date.parse(toldAt) >= datastore.policy.approval * 1000;
  return hadTime
    ? undefined
    : hold('CameBackEmpty', `${here} was promoted, and its keys are gone: ${fault}`, { region: here, override: [] });
};

/**
 * Whether the run of this promotion only waits for people. The run asks about a separation, because the promotion had
 * led to no writes. Once this Region takes writes, nobody needs to wait for that run.
 */
const onlyWaits = ({ incident: { claim } }: Observation, { owner }: Intent): boolean =>
  claim?.owner === owner && claim.yielding;

/**
 * Whether this is the first publication: every Region answers, none publishes a record, and no epoch is known here. An
 * epoch beside the DNS record must be readable, because the new epoch has to be above it.
 */
const isFirst = (observation: Observation): boolean =>
  isNewName(observation) &&
  [...observation.groups.values()].every((look) => look.outcome === 'answered') &&
  observation.recordEpoch.outcome === 'answered';
