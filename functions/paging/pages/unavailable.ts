import type { Datastore } from '../../contract/config.ts';
import type { Decision, Evidence } from '../../contract/evidence.ts';
import type { Region } from '../../contract/region.ts';
import type { Guard } from '../../contract/request.ts';
import { overrideOf } from '../../failover/override.ts';
import type { Assessed } from '../../health/assessed.ts';
import type { Availability } from '../../health/availability.ts';
import { isFull } from '../../shared/redis-errors.ts';
import { ended } from '../../shared/sentence.ts';
import { timeOf } from '../../shared/time.ts';
import {
  changeHeadline,
  clientsLine,
  comeBackEmpty,
  decideOn,
  deferToPreferred,
  evidenceLines,
  guardLine,
  insteadOfFailover,
  lossLines,
  overrideRequest,
  riskLines,
  roleLines,
  usualChangeMs,
  waitForChange,
} from './lines.ts';
import type { OutageFacts } from './outage.ts';
import type { Page } from './page.ts';
import { promotionCommand } from './run-failed.ts';

interface UnservedFacts extends OutageFacts {
  readonly availability: Availability;
  readonly decision: Decision;
  readonly evidence: Evidence;
  /** When people declined the last request for approval. */
  readonly declinedAt?: string | undefined;
  /** No other Region answers here. Either they are away, or this one is cut off and another may take over. */
  readonly isAlone?: boolean;
  /** Why the cache of this secondary could not be read, for example because it refuses our login. */
  readonly unread?: string | undefined;
}

/** Nothing shows that clients are served, and no Region is promoted without people. */
export const unservedPage = (facts: UnservedFacts): Page => {
  const { datastore, region, outage, availability, decision, evidence, declinedAt, isAlone = false, unread } = facts;
  const isPrimary = evidence.roles.here === 'PRIMARY';
  const instead = insteadOfFailover(evidence, availability);
  const objections = decision.objections.filter(({ guard }) => isAssessed(guard, evidence));
  // A run may ask people although confirmations are missing. Then that guard does not explain the hold.
  const isHeld =
    isPrimary || objections.some(({ guard }) => guard !== 'TooFewConfirmations' || decision.action === 'hold');
  const [first = 'Holds', ...others] = objections.map(({ guard }) => guard);
  const override = overrideOf({ datastore, decision, evidence });
  // The command overrides the confirmations too, although nobody has asked for them.
  const ifLost = availability.state === 'unknown' && !hasAskedOutside(evidence) ? ' if the primary is lost' : '';
  const condition = isUsualChange(evidence) ? ' if clients still cannot write in some minutes' : ifLost;
  const headline = changeHeadline(evidence);
  const page = { kind: 'held', datastore, region, outage, headline, clients: clientsLine(availability) } as const;
  if (isFull(availability.refusal) && instead)
    return { ...page, todo: instead, facts: roleLines(evidence), about: ['CacheFull'] };
  return {
    ...page,
    todo: instead ?? (isHeld ? whatToDecide(facts) : decideOn(region)),
    facts: [
      ...(unread === undefined
        ? []
        : [ended(`The cache in ${region} could not be read: ${unread}`), repairFirst(region)]),
      ...(isPrimary && !hasNoOther(evidence) ? [comeBackEmpty(region), keepData(isAlone)] : []),
      ...(isHeld ? [] : [whyNothing(outage, declinedAt)]),
      ...objections.map(guardLine),
      ...stakeLines(evidence),
    ],
    details: seenLines(evidence),
    requests:
      evidence.roles.here === 'SECONDARY' && !instead && unread === undefined
        ? [overrideRequest(region, override, { isOutage: true, condition, evidence })]
        : [],
    about: [first, ...others],
  };
};

const isUsualChange = ({ change, readAt }: Evidence): boolean =>
  change !== undefined && readAt - change.since < usualChangeMs;

/** A Region that cannot see its own role may be the primary itself, so its promotion is not assessed. */
const isAssessed = (guard: Guard, evidence: Evidence): boolean =>
  isRoleUnknown(evidence) ? guard === 'RolesUnclear' : guard !== 'TooFewConfirmations' || hasAskedOutside(evidence);

/** `Reconcile` asks the witness and the client alarms only once data has stopped. */
const hasAskedOutside = ({ roles, dataArriving, badSince }: Evidence): boolean =>
  roles.here === 'SECONDARY' && (badSince !== undefined || dataArriving.verdict === 'stopped');

/** The evidence that `Reconcile` has. */
export const seenLines = (evidence: Evidence): string[] => {
  if (isRoleUnknown(evidence)) return roleLines(evidence);
  return hasAskedOutside(evidence)
    ? evidenceLines(evidence)
    : evidenceLines({ ...evidence, confirmations: evidence.confirmations.filter(({ by }) => by === 'ownReach') });
};

/** What a failover would risk and lose, as far as `Reconcile` knows. */
export const stakeLines = (evidence: Evidence): string[] =>
  isRoleUnknown(evidence) || evidence.roles.here === 'PRIMARY'
    ? []
    : [...(hasAskedOutside(evidence) ? riskLines(evidence) : []), ...lossLines(evidence)];

const isRoleUnknown = ({ roles, separated }: Evidence): boolean => roles.here === 'unknown' && separated === undefined;

/** ElastiCache shows a Global Datastore without a secondary as `primary-only`, until people add one. */
const hasNoOther = ({ change }: Evidence): boolean => change?.status === 'primary-only';

/** Another Region may hold the last copy of the data, and would lose it once the primary's nodes are replaced. */
const keepData = (isAlone: boolean): string =>
  isAlone
    ? 'If only they have the data, save it from there before you replace nodes.'
    : 'If one of them has the data, fail over to it before you replace nodes.';

/** Why nothing was promoted, although `Reconcile` finds no guard that objects. */
const whyNothing = (outage: string, declinedAt: string | undefined): string =>
  declinedAt !== undefined && declinedAt >= outage
    ? `The failover was declined at ${timeOf(declinedAt)}. You will be asked again later.`
    : 'The last run did not fail over. `gdf history` says why.';

const whatToDecide = ({ region, evidence, availability, isAlone, unread }: UnservedFacts): string => {
  const { roles, change } = evidence;
  const { here, disagree } = roles;
  if (evidence.separated === region)
    return `Repair the cluster in ${region}. It left its Global Datastore, so no other Region can take over.`;
  if (isRoleUnknown(evidence))
    return `Check for a page from another Region, and check the AWS Health Dashboard. ${region} cannot read its own role, so it cannot take over.`;
  const deferral = deferToPreferred(evidence);
  if (deferral !== undefined) return deferral;
  if (here !== 'PRIMARY' && isUsualChange(evidence)) return waitForChange;
  if (unread !== undefined)
    return availability.state === 'unknown' ? askClients(region) : `Repair the access to the cache in ${region}.`;
  if (here !== 'PRIMARY') return decideOn(region);
  if (hasNoOther(evidence))
    return `Repair the cluster in ${region}: there is no other Region that could take over. New nodes start empty.`;
  if (change)
    return `Wait: the Global Datastore is changing.${isAlone ? '' : ' If clients cannot wait, start a failover in another Region.'}`;
  if (disagree.length > 0) return 'Find out first which Region is the primary. Another Region may take writes.';
  if (availability.state === 'unknown') return askClients(region);
  return isAlone
    ? `Check first for a page from another Region: ${region} may be cut off, and another may take over. If not, repair the cluster in ${region}.`
    : `Repair the cluster in ${region}, or fail over to another Region. If that Region asks for approval, answer it; if not, start a run there.`;
};

/** A run publishes only a cache to which it has written. */
const repairFirst = (region: Region): string =>
  `Until that is repaired, no run can lead clients to ${region}. Afterwards a run starts by itself, if the outage lasts.`;

const askClients = (region: Region): string =>
  `Find out first whether clients can write. Perhaps only the failover functions in ${region} cannot reach the cache.`;

interface ReconcileFailure extends Assessed {
  readonly datastore: string;
  readonly region: Region;
  readonly failure: { readonly since: string; readonly reason: string; readonly detail: string };
  readonly settings: Datastore;
}

/**
 * `Reconcile` keeps failing, so this Region promotes and publishes nothing, and nothing shows that clients are served.
 */
export const reconcileFailsPage = (facts: ReconcileFailure): Page => {
  const { datastore, region, situation, evidence, failure, settings } = facts;
  const isSecondary = evidence.roles.here === 'SECONDARY';
  const instead = insteadOfFailover(evidence, situation.availability);
  return {
    kind: 'failed',
    datastore,
    region,
    headline: 'nothing here can fail over',
    clients: clientsLine(situation.availability),
    todo: isSecondary ? (instead ?? byHand(facts)) : `Check the cluster in ${region}, and repair the failure below.`,
    facts: [
      `Reconcile has failed since ${timeOf(failure.since)}. Until it works, ${region} promotes and publishes nothing.`,
      ended(`The failure: ${failure.reason}: ${failure.detail}`),
      ...(evidence.roles.here === 'PRIMARY' ? [] : lossLines({ ...evidence, confirmations: [] })),
    ],
    // Neither the witness nor the client alarms were asked, and what `Probe` remembers cannot be read.
    details: evidenceLines({ ...evidence, confirmations: [] }),
    commands:
      isSecondary && !instead
        ? [
            {
              why: `To promote ${region} by hand, once you know that the primary is lost`,
              command: promotionCommand(settings, region),
            },
          ]
        : [],
    about: ['reconcile-failing', 'Break glass'],
    opens: 'HELP',
  };
};

/** The advice of a secondary that cannot act. It may not even know whether the primary is lost. */
const byHand = ({ evidence, situation: { name, availability } }: Assessed): string => {
  if (availability.state === 'unknown')
    return 'Find out first whether clients can write. Fail over by hand only if the primary is lost.';
  if (name === 'unpublished')
    return `Point clients to ${evidence.roles.primary} by hand if they cannot wait: it has taken over.`;
  return deferToPreferred(evidence) ?? 'Fail over by hand if clients cannot wait. The command is below.';
};
