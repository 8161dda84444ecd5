import type { Ineligibility, ReconcileMemory } from '../../contract/journal.ts';
import { assessObservation } from '../../health/assess-observation.ts';
import { observeDatastore } from '../../health/io/gather.ts';
import { confirmEndpoints } from '../../publication/io/confirm-endpoints.ts';
import { compareCopies } from '../../publication/io/parameter.ts';
import { checksDue } from '../../readiness/due.ts';
import { wasTooSlow } from '../../readiness/function-memory.ts';
import type { ReadinessInput } from '../../readiness/io/check.ts';
import { checkReadiness, runCheapChecks } from '../../readiness/io/run-checks.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { ownerStateOrUnknown } from '../../state/io/claim-owner.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import { validateParameters } from '../../state/io/validate-parameters.ts';
import type { Observation } from '../../state/observation.ts';
import { highestPublished, publishedHere } from '../../state/published-parameter.ts';
import { asReported } from '../../state/targets.ts';
import { getLocalInability, preferredInability } from '../inability.ts';
import { withFailure } from '../memory.ts';
import type { ObservedPass, Pass, Readiness, ReconcilePorts } from '../pass.ts';

/** Reads and assesses everything that a pass needs for its decision. */
export const observe = async (
  ports: ReconcilePorts,
  { settings, name, datastore, failing }: Pass,
): Promise<ObservedPass> => {
  const witnessRegion = settings.config.witness;
  const subject = { here: settings.region, name, datastore, witnessRegion, purpose: 'publication' } as const;
  const read = await withWriteToHighest(ports, await observeDatastore(ports, subject));
  const { claim, intent } = read.incident;
  // The owner of an intent matters only until the intent is published.
  const call = intent && !intent.publishedAt ? { owner: intent.owner, since: intent.calledAt } : undefined;
  const [stored, owner, intentOwner, copies] = await Promise.all([
    ports.journal.readReconcile(name),
    ownerStateOrUnknown(ports, claim),
    ownerStateOrUnknown(ports, call, 'call'),
    compareCopies(ports.parameters, { here: read.here, datastore, parameter: publishedHere(read) }),
  ]);
  const observation = await validateParameters(ports, read, { remembered: stored?.reported, remembers: true });
  const memory = withFailure(stored, failing);
  const seen = assessObservation(observation, memory);
  const preferred = await queryPreferredRegion(ports, { observation, assessed: seen, memory });
  const own = getLocalInability(seen.evidence, { memory, policy: datastore.policy });
  const inabilities = [own, preferred].filter((each) => each !== undefined);
  const isOutdated = memory !== undefined && (preferred !== undefined || memory.inabilities !== undefined);
  const assessed = isOutdated ? assessObservation(observation, { ...memory, inabilities }) : seen;
  const isServed = assessed.situation.availability.state === 'served';
  const readiness = await refreshReadiness(ports, { settings, observation, memory, isServed });
  const isClaimed = claim !== undefined && owner !== 'dead';
  return { observation, assessed, owner, intentOwner, stored, memory, isClaimed, readiness, copies, inabilities };
};

/**
 * Queries whether the preferred Region can take over, while there is no evidence that clients can write. Runs read the
 * response from the journal, so they never wait for this call.
 */
const queryPreferredRegion = async (
  { functions }: ReconcilePorts,
  { observation, assessed, memory }: Pick<ObservedPass, 'observation' | 'assessed' | 'memory'>,
): Promise<Ineligibility | undefined> => {
  const { here, name, groups, readAt: now } = observation;
  const { preferred: region = here } = assessed.evidence;
  if (region === here || assessed.situation.availability.state === 'served') return undefined;
  // A missing response during a network partition would prove nothing.
  const isUnreachable = groups.get(region)?.outcome === 'dark';
  const response = isUnreachable
    ? undefined
    : await attemptOrUnknown(() => functions.getIneligibilityReason(region, name));
  return preferredInability(response, { memory, region, now });
};

/**
 * Adds a test write to the primary with the highest epoch, if this Region points its own clients elsewhere. This Region
 * has no other way to tell whether clients in the other Regions can write.
 */
const withWriteToHighest = async (ports: ReconcilePorts, observation: Observation): Promise<Observation> => {
  const { here, name, datastore, published } = observation;
  const parameter = highestPublished(observation);
  const own = published.get(here);
  // If this Region has not published anything yet, this pass copies the parameter.
  const isNew = own?.outcome === 'answered' && own.value === undefined;
  const pointsToHighest =
    parameter?.primaryRegion === here || parameter?.primaryRegion === valueIfAnswered(own)?.primaryRegion;
  if (parameter === undefined || isNew || pointsToHighest) return observation;
  // The password will be sent to the published endpoint, so confirm the endpoint first.
  const confirmed = await attemptOrUnknown(() => confirmEndpoints(ports, { datastore, parameter }));
  if (confirmed.outcome !== 'answered') return observation;
  const touched = valueIfAnswered(
    await touchCaches(ports, { here, name, datastore, parameter: asReported(parameter) }),
  );
  return touched?.remote ? { ...observation, writeToHighest: touched.remote } : observation;
};

interface Input extends ReadinessInput {
  readonly isServed: boolean;
  readonly memory: ReconcileMemory | undefined;
}

/** Periodically checks whether the next failover would work, so that problems are reported in advance. */
const refreshReadiness = async (ports: ReconcilePorts, input: Input): Promise<Readiness> => {
  const { observation, memory, isServed } = input;
  const now = ports.clock.now();
  const previous = { isTtlTooLong: false, obstacles: memory?.obstacles ?? [], checkedAt: memory?.checkedAheadAt };
  // There is no time for this check during an outage. If nothing is published yet, this pass must publish first.
  const isStable = isServed || wasTooSlow(observation);
  if (!isStable || !publishedHere(observation)) return previous;
  const due = checksDue(observation, memory);
  if (due === 'cheap') return { ...previous, obstacles: await runCheapChecks(ports, input) };
  const [{ isTtlTooLong, findings }] = await Promise.all([
    checkReadiness(ports, { ...input, skipsDns: due === 'allButDns' }),
    keepFenceWarm(ports, observation.name),
  ]);
  // Findings that are not paged are also kept, because `gdf ready` shows them.
  return { isTtlTooLong, obstacles: findings, checkedAt: now.toISOString() };
};

/**
 * Lambda deactivates a function in a VPC after 14 idle days, and its next invocation fails. Only switchovers use
 * `FenceCache`, and they are usually less frequent than that.
 * https://docs.aws.amazon.com/lambda/latest/dg/configuration-vpc.html
 */
const keepFenceWarm = ({ functions, log }: ReconcilePorts, datastore: string): Promise<void> =>
  functions
    .warmFence(datastore)
    .catch((error: unknown) => log.warn('could not keep FenceCache warm', { datastore, reason: String(error) }));
