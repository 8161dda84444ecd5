import { type Intent, isPromotion } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { longestExecutionMs } from './claims.ts';
import { dnsDiffers } from './dns-differs.ts';
import { compareEpochs } from './epoch.ts';
import { isNewName } from './journal-behind.ts';
import { noWrites, ownIntent, sameEpoch, takesWrites } from './own-role.ts';
import { namesEndpointsOf } from './published-record.ts';
import { answered, type Readings } from './readings.ts';
import { hold, type Reconciliation, type Standing } from './reconciliation-step.ts';
import { situations } from './situation.ts';
import { highestReadEpoch } from './weigh.ts';
import { lostKeys } from './weigh-target.ts';

/** The step of a Region that sees itself as the primary. */
export const primaryStep = (standing: Standing, record: PublishedEndpoint | undefined): Reconciliation => {
  const { readings, watched, intentOwner, memory } = standing;
  const { here } = readings;
  const highest = highestReadEpoch(readings);
  const isOurs = record?.primaryRegion === here && (!highest || compareEpochs(highest, record.epoch) <= 0);
  const member = answered(readings.member);
  // Under the same epoch, the record here and another Region's copy differ if somebody edited one of them.
  const own = answered(readings.published.get(here));
  const mine = sameEpoch(own?.epoch, record?.epoch) ? own : record;
  const isReal =
    member === undefined || (mine !== undefined && namesEndpointsOf(mine, member, readings.datastore.access.tls));
  // This Region's parameter was deleted, or overwritten with text that is no record: the record is published again.
  const isLost = own === undefined;
  const writes = takesWrites(readings);
  // The DNS record is changed only if ElastiCache could confirm the published endpoints. It is not changed either while
  // test writes fail here: a stale view still says PRIMARY after another Region was promoted.
  const settled = member && mine;
  if (isOurs && !record.byHand && isReal && !isLost)
    return dnsDiffers(readings, settled) && !writes
      ? hold('TakesNoWrites', noWrites(readings))
      : { kind: 'settled', record: settled };

  const intent = ownIntent(readings);
  if (intent && (!intent.publishedAt || isLost) && !wasInVain(standing, intent)) {
    if (!intent.publishedAt && intentOwner !== 'dead' && !onlyWaits(readings, intent))
      return hold('RunAtWork', intent.owner);
    if (!writes) return hold('TakesNoWrites', noWrites(readings));
    return whyUnused(standing, intent) ?? { kind: 'finish', epoch: intent.epoch };
  }

  const disagreement = situations.contested.why(watched);
  if (disagreement !== undefined)
    return hold('RolesUnclear', `${here} sees itself as PRIMARY, but ${disagreement}`, {
      region: here,
      override: ['RolesUnclear'],
    });
  if (!writes) return hold('TakesNoWrites', noWrites(readings));
  if (isFirst(readings)) return { kind: 'first' };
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
const longestPromotionMs = 3_600_000;

/**
 * Whether a run's promotion never took effect. If this Region is PRIMARY by now, somebody promoted it later. The
 * cooldown counts from that later promotion. Step Functions forgets a run 90 days after its end. So a great age also
 * proves that the run is over.
 */
const wasInVain = ({ readings, intentOwner, memory }: Standing, intent: Intent): boolean => {
  const hadEffect =
    intent.verifiedAt !== undefined || memory?.standing?.some(({ reason }) => reason === 'CameBackEmpty') === true;
  const ageMs = readings.readAt - Date.parse(intent.calledAt);
  const isOver = intentOwner === 'dead' || ageMs > longestExecutionMs;
  const hadItsTime = intent.refusedAt !== undefined || ageMs > longestPromotionMs;
  return isPromotion(intent) && intent.publishedAt === undefined && !hadEffect && isOver && hadItsTime;
};

/** A new primary that lost its keys is published only after people had the policy's `approval` time to prevent it. */
const whyUnused = (
  { readings, memory }: Standing,
  { kind, publishedAt, calledAt }: Intent,
): Reconciliation | undefined => {
  const { here, touch, readAt, datastore } = readings;
  const fault = lostKeys(answered(touch)?.local?.shards ?? [], { calledAt, now: readAt });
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
const onlyWaits = ({ incident: { claim } }: Readings, { owner }: Intent): boolean =>
  claim?.owner === owner && claim.yielding;

/**
 * Whether this is the first publication: every Region answers, none publishes a record, and no epoch is known here. An
 * epoch beside the DNS record must be readable, because the new epoch has to be above it.
 */
const isFirst = (readings: Readings): boolean =>
  isNewName(readings) &&
  [...readings.groups.values()].every((look) => look.outcome === 'answered') &&
  readings.recordEpoch.outcome === 'answered';
