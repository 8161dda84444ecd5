import { isBlocking, isPaged } from '../../contract/findings.ts';
import type { Obstacle, ReconcileMemory } from '../../contract/journal.ts';
import type { Ports } from '../../ports.ts';
import { wasTooSlow } from '../../readiness/function-memory.ts';
import type { ReadinessInput, ReadinessPorts } from '../../readiness/io/run-checks.ts';
import { checkReadiness } from '../../readiness/io/run-checks.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { minuteMs } from '../../shared/time.ts';

/** How often this is checked. Route 53's control plane accepts only five calls per second for the whole account. */
const againMs = 60 * minuteMs;
const againWhileObstructedMs = 5 * minuteMs;

/** What would hinder the next failover, and when that was last read. */
export interface Readiness {
  readonly isTtlTooLong: boolean;
  readonly obstacles: readonly Obstacle[];
  readonly readAt?: string | undefined;
}

/** Checks at intervals whether the next failover would work, so that people learn of problems before it. */
export const refreshReadiness = async (
  ports: ReadinessPorts & Pick<Ports, 'clock' | 'functions' | 'log'>,
  {
    isServed,
    ...looked
  }: ReadinessInput & { readonly isServed: boolean; readonly memory: ReconcileMemory | undefined },
): Promise<Readiness> => {
  const { observation, memory } = looked;
  const now = ports.clock.now();
  const { checkedAheadAt: readAt, obstacles = [] } = memory ?? {};
  const every = obstacles.some((each) => isPaged(each) || isBlocking(each)) ? againWhileObstructedMs : againMs;
  // A promotion changes what this Region needs. Right after one, other runs may need all of Route 53's quota.
  const publishedAt = Date.parse(observation.incident.intent?.publishedAt ?? '');
  const lastAt = readAt === undefined ? Number.NEGATIVE_INFINITY : Date.parse(readAt);
  const isDue =
    now.getTime() >= (publishedAt > lastAt && readAt ? publishedAt + againWhileObstructedMs : lastAt + every);
  // If nothing is published yet, this turn has to publish first. In an outage there is no time for this check.
  const isPublished = valueIfAnswered(observation.published.get(observation.here)) !== undefined;
  const isCalm = isServed || wasTooSlow(observation);
  if (!isDue || !isCalm || !isPublished) return { isTtlTooLong: false, obstacles, readAt };
  try {
    const [{ isTtlTooLong, findings }] = await Promise.all([
      checkReadiness(ports, looked),
      keepFenceAwake(ports, observation.name),
    ]);
    // Findings that are not paged are kept too, because `gdf ready` shows them.
    return { isTtlTooLong, obstacles: findings, readAt: now.toISOString() };
  } catch (error) {
    ports.log.warn('what a failover needs cannot be read', { datastore: observation.name, reason: String(error) });
    return { isTtlTooLong: false, obstacles, readAt };
  }
};

/**
 * Lambda deactivates a function in a VPC after 14 idle days, and its next invocation fails. Only switchovers use
 * `FenceCache`, and they are rarer than that. https://docs.aws.amazon.com/lambda/latest/dg/configuration-vpc.html
 */
const keepFenceAwake = ({ functions, log }: Pick<Ports, 'functions' | 'log'>, datastore: string): Promise<void> =>
  functions
    .warmFence(datastore)
    .catch((error: unknown) => log.warn('FenceCache could not be kept awake', { datastore, reason: String(error) }));
