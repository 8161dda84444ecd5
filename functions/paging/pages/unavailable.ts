import type { Beside } from '../../advice/beside-evidence.ts';
import { factsOfEvidence } from '../../advice/facts-of-evidence.ts';
import { failoverTarget, nextStep } from '../../advice/next-step.ts';
import type { Step, StepCode } from '../../advice/step.ts';
import { todoFor } from '../../advice/words.ts';
import { type Advice, advice, gdf } from '../../contract/advice.ts';
import type { Datastore } from '../../contract/config.ts';
import type { Decision, Evidence } from '../../contract/evidence.ts';
import type { Region } from '../../contract/region.ts';
import type { Guard } from '../../contract/request.ts';
import { isShardLost } from '../../decision/confirmations.ts';
import { overrideOf } from '../../failover/override.ts';
import type { Assessed } from '../../health/assessed.ts';
import type { Availability } from '../../health/availability.ts';
import { ended } from '../../shared/sentence.ts';
import { timeOf } from '../../shared/time.ts';
import {
  changeHeadline,
  comeBackEmpty,
  evidenceLines,
  guardLine,
  lossLines,
  moveOf,
  overrideRequest,
  riskLines,
  roleLines,
} from './lines.ts';
import type { OutageFacts } from './outage.ts';
import type { Page } from './page.ts';
import { promotionCommand } from './run-failed.ts';

interface UnservedFacts extends OutageFacts {
  readonly availability: Availability;
  readonly decision: Decision;
  readonly evidence: Evidence;
  /** When the last approval request was declined. */
  readonly declinedAt?: string | undefined;
  readonly beside: Beside;
}

/**
 * The page for an outage that needs an operator: there is no evidence that clients can write, and no Region will be
 * promoted automatically.
 */
export const unservedPage = (facts: UnservedFacts): Page => {
  const { datastore, region, outage, availability, decision, evidence, declinedAt, beside } = facts;
  const { unread } = beside;
  const isPrimary = evidence.roles.here === 'PRIMARY';
  const known = factsOfEvidence(evidence, { availability, beside });
  const step = nextStep(known);
  const objections = decision.objections.filter(({ guard }) => isAssessed(guard, evidence));
  // A run may request approval even though confirmations are missing. In that case, this guard is not the reason for
  // the hold.
  const isHeld =
    isPrimary || objections.some(({ guard }) => guard !== 'TooFewConfirmations' || decision.action === 'hold');
  const [first = 'Holds', ...others] = objections.map(({ guard }) => guard);
  const override = overrideOf({ datastore, decision, evidence });
  const lead = {
    headline: changeHeadline(evidence),
    clients: availability,
    refusal: known.availability.refusal,
    todo: todoFor(step),
  };
  const page = { kind: 'held', datastore, region, outage, ...lead } as const;
  const section = sectionsOfCauses[step.code];
  if (section) return { ...page, facts: roleLines(evidence), about: [section] };
  return {
    ...page,
    facts: [
      ...(unread === undefined ? [] : [ended(`The cache in ${region} could not be read: ${unread}`)]),
      ...(isPrimary ? beforeRepair(step, region) : stakeLines(evidence)),
      ...(isHeld ? [] : [whyNothing(outage, declinedAt)]),
      ...objections.map(guardLine),
    ],
    details: seenLines(evidence),
    move: failoverTarget(known) ? moveOf('offered', evidence) : undefined,
    requests: failoverTarget(known)
      ? [overrideRequest(region, override, { isOutage: true, step: step.code, evidence })]
      : [],
    about: [first, ...others],
  };
};

/** A failover would not fix any of these causes, so their pages omit the failover guards and the expected loss. */
const sectionsOfCauses: Partial<Record<StepCode, string>> = {
  FreeMemory: 'CacheFull',
  CloseConnections: 'CacheFull',
  CorrectLogin: 'PrimaryOutOfReach',
};

/** A Region that cannot determine its role may be the primary itself, so its promotion is not assessed. */
const isAssessed = (guard: Guard, evidence: Evidence): boolean =>
  isRoleUnknown(evidence) ? guard === 'RolesUnclear' : guard !== 'TooFewConfirmations' || hasAskedOutside(evidence);

/** `Reconcile` queries the witness and the client alarms only after replication has stopped. */
const hasAskedOutside = ({ roles, dataArriving, badSince }: Evidence): boolean =>
  roles.here === 'SECONDARY' && (badSince !== undefined || dataArriving.verdict === 'stopped');

/** Formats the evidence that `Reconcile` has collected. */
export const seenLines = (evidence: Evidence): string[] => {
  if (isRoleUnknown(evidence)) return roleLines(evidence);
  return hasAskedOutside(evidence)
    ? evidenceLines(evidence)
    : evidenceLines({ ...evidence, confirmations: evidence.confirmations.filter(({ by }) => by === 'ownReach') });
};

/** Describes the risks and the expected loss of a failover, based on the evidence that `Reconcile` has. */
export const stakeLines = (evidence: Evidence): Advice[] =>
  isRoleUnknown(evidence) || evidence.roles.here === 'PRIMARY'
    ? []
    : [...lossLines(evidence), ...(hasAskedOutside(evidence) || isShardLost(evidence) ? riskLines(evidence) : [])];

const isRoleUnknown = ({ roles, separated }: Evidence): boolean => roles.here === 'unknown' && separated === undefined;

/** Another Region may have the last copy of the data, and would lose it when the primary's nodes are replaced. */
const beforeRepair = ({ code }: Step, region: Region): string[] => {
  if (code === 'CheckSeparated' || code === 'AskClients') return [];
  return code === 'RepairOnlyCluster'
    ? ['Warning: new nodes start empty.']
    : [comeBackEmpty(region), 'If only the other Regions have the data, save it from there before you replace nodes.'];
};

/** Explains why no Region was promoted even though `Reconcile` finds no blocking guard. */
const whyNothing = (outage: string, declinedAt: string | undefined): Advice =>
  declinedAt !== undefined && declinedAt >= outage
    ? `The failover was declined at ${timeOf(declinedAt)}. You will be asked again later.`
    : advice`The last run did not fail over. Run \`${gdf('history')}\` to see why.`;

interface ReconcileFailure extends Assessed {
  readonly datastore: string;
  readonly region: Region;
  readonly failure: { readonly since: string; readonly reason: string; readonly detail: string };
  readonly settings: Datastore;
  readonly beside: Beside;
}

/**
 * The page for a Region that cannot promote or publish because `Reconcile` keeps failing, while there is no evidence
 * that clients can write.
 */
export const reconcileFailsPage = (facts: ReconcileFailure): Page => {
  const { datastore, region, situation, evidence, failure, settings } = facts;
  const { availability } = situation;
  const known = factsOfEvidence(evidence, { availability, beside: facts.beside });
  return {
    kind: 'failed',
    datastore,
    region,
    headline: 'this Region cannot fail over',
    clients: availability,
    refusal: known.availability.refusal,
    todo: todoFor(nextStep(known)),
    move: failoverTarget(known) ? moveOf('offered', evidence) : undefined,
    facts: [
      `Reconcile has been failing since ${timeOf(failure.since)}. Until it recovers, ${region} will not promote or publish anything.`,
      ended(`${failure.reason}: ${failure.detail}`),
      ...(evidence.roles.here === 'PRIMARY' ? [] : lossLines({ ...evidence, confirmations: [] })),
    ],
    // The witness and the client alarms were not queried, and the state that `Probe` stores cannot be read.
    details: evidenceLines({ ...evidence, confirmations: [] }),
    commands: failoverTarget(known)
      ? [
          {
            why: `To promote ${region} manually, once you have confirmed that the primary is lost`,
            condition: 'once',
            command: promotionCommand(settings, region),
          },
        ]
      : [],
    about: ['reconcile-failing', 'Break glass'],
    opens: 'HELP',
  };
};
