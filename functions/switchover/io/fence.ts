import { PlanChanged } from '../../contract/errors.ts';
import type { Move } from '../../contract/evidence.ts';
import type { CacheAddress, Fence, FenceAnswer, FencedShard, FenceRequest } from '../../contract/fence.ts';
import { maxLeaseMs } from '../../contract/fence.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Target } from '../../contract/touch.ts';
import { maxLagMs } from '../../decision/guards.ts';
import type { CallResult, Ports } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import type { Observation, Subject } from '../../state/observation.ts';
import { asReported, localTarget, publishedTarget } from '../../state/targets.ts';
import { afterRenewal, obstacleIn } from '../fence.ts';

export type FencePorts = Pick<Ports, 'clock' | 'functions' | 'secrets'>;

/** If slow function starts leave less time than this, the fence might expire before the run's next check. */
const untilNextCheckMs = 10_000;

/**
 * Returns the time at which a fence expires, regardless of what happens to the run. Each of the run's checks renews it.
 */
export const leaseEnd = ({ clock }: FencePorts): number => clock.now().getTime() + maxLeaseMs;

type Order = Omit<FenceRequest, 'datastore' | 'target'> & { readonly region: Region; readonly at: CacheAddress };

/** Invokes `FenceCache`. Never rejects: if the function does not respond, the detail identifies it and explains why. */
export const askFence = async (
  { functions, secrets }: FencePorts,
  { name, datastore }: Subject,
  { region, at, ...order }: Order,
): Promise<CallResult<FenceAnswer>> => {
  try {
    const credentials = await secrets.credentials(name, region);
    const { ca } = datastore.access;
    const target = { ...at, ...(ca !== undefined && { ca }), ...(credentials && { credentials }) };
    return { outcome: 'answered', value: await functions.fence(region, { datastore: name, target, ...order }) };
  } catch (error) {
    return { outcome: 'unknown', detail: whyUnanswered(region, error) };
  }
};

/** The errors that Lambda returns for an inactive function that it is reactivating. */
const waking: readonly string[] = ['ResourceNotReadyException', 'CodeArtifactUserPendingException'];

const whyUnanswered = (region: Region, error: unknown): string => {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  return waking.includes(name)
    ? `FenceCache in ${region} was inactive, and Lambda is reactivating it: this takes a minute or more`
    : `FenceCache in ${region}: ${message}`;
};

const addressOf = ({ host, port, tls, cluster }: Target): CacheAddress => ({ host, port, tls, cluster });

interface Sought {
  /** The local cache and its number of shards. */
  readonly at: CacheAddress;
  readonly shards: number;
  readonly mark: string;
}

/** Whether the marker is on every shard of the given cache in this Region. Unknown unless every shard responded. */
const findMark = async (
  ports: FencePorts,
  subject: Subject,
  { at, shards, mark }: Sought,
): Promise<CallResult<boolean>> => {
  const { here } = subject;
  const result = await askFence(ports, subject, { region: here, at, act: 'find', mark, until: 0 });
  if (result.outcome !== 'answered') return result;
  const { shards: found, detail = `${found.length} of ${shards} shards responded` } = result.value;
  return found.length < Math.max(1, shards)
    ? { outcome: 'unknown', detail: `FenceCache cannot read the cache in ${here}: ${detail}` }
    : { outcome: 'answered', value: found.every(({ marked }) => marked) };
};

type Trial = Pick<Move, 'lag' | 'obstacle'>;

/**
 * Measures how long a marker takes to reach every local shard, in milliseconds. It is only `late` if it was confirmed
 * missing after the time that a switchover may wait. A cache that cannot be read is a blocker.
 */
const lagOf = async (ports: FencePorts, subject: Subject, sought: Sought): Promise<Trial> => {
  const { clock } = ports;
  const since = clock.now().getTime();
  for (;;) {
    const found = await findMark(ports, subject, sought);
    const lag = clock.now().getTime() - since;
    if (valueIfAnswered(found)) return { lag };
    if (lag > maxLagMs)
      return found.outcome === 'answered'
        ? { lag: 'late' }
        : { obstacle: { guard: 'FenceUnavailable', reason: found.detail } };
    await clock.sleep(200);
  }
};

/** The data that must be read before a fence is raised. */
export type FenceSubject = Subject & Pick<Observation, 'member' | 'ownParameter'>;

/** Returns the address that clients use for the primary, and the local cluster. Undefined if either is unknown. */
export const endsOf = ({ member, ownParameter: parameter, datastore }: FenceSubject) => {
  const login = { access: datastore.access, credentials: undefined };
  const own = valueIfAnswered(member);
  const target = parameter && publishedTarget(parameter, login);
  const local = own && localTarget(own, login);
  if (!parameter || !target || !own || !local) return undefined;
  return {
    primary: { region: parameter.primaryRegion, at: addressOf(target) },
    copy: { at: addressOf(local), shards: own.shards.length },
  };
};

/**
 * Tests whether writes to the primary could be paused, and how long a write takes to replicate to this Region. Does not
 * pause anything.
 */
export const tryFence = async (
  ports: FencePorts,
  { observation, execution }: { observation: FenceSubject; execution: string },
): Promise<Trial> => {
  const doubt = observation.ownParameter?.doubt;
  if (doubt !== undefined) return { obstacle: { guard: 'FenceUnavailable', reason: doubt } };
  const ends = endsOf(observation);
  if (!ends) return {};
  const { primary, copy } = ends;
  const mark = `${execution}/trial`;
  const obstacle = obstacleIn(await askFence(ports, observation, { ...primary, act: 'try', mark, until: 0 }));
  return obstacle ? { obstacle } : lagOf(ports, observation, { ...copy, mark });
};

/**
 * Pauses writes to the primary, and resolves once every write that it acknowledged has been replicated to this Region.
 * If that is not possible, resumes writes and throws `PlanChanged`.
 */
export const raiseFence = async (
  ports: FencePorts,
  { observation, mark }: { observation: FenceSubject; mark: string },
): Promise<Fence> => {
  const ends = endsOf(observation);
  if (!ends) throw new PlanChanged('the address of the primary is no longer known');
  const { primary, copy } = ends;
  const raisedAt = ports.clock.now().toISOString();
  const until = leaseEnd(ports);
  const result = await askFence(ports, observation, { ...primary, act: 'raise', mark, until, count: true });
  const found = valueIfAnswered(result)?.shards ?? [];
  const fence: Fence = { ...primary, mark, raisedAt, until, ...startOf(found) };
  const refused = obstacleIn(result) ?? (fence.shards.length < found.length ? unidentified : undefined);
  const { lag, obstacle } = refused ? { obstacle: refused } : await lagOf(ports, observation, { ...copy, mark });
  const isHere = typeof lag === 'number';
  const isShort = fence.until - ports.clock.now().getTime() < untilNextCheckMs;
  const held = isHere && isShort ? await renewFence(ports, observation, fence) : fence;
  if (isHere && held.broken === undefined) return held;
  await lowerFence(ports, observation, fence);
  if (held.broken !== undefined)
    throw new PlanChanged(`the switchover stopped before its call. FenceUnavailable: ${held.broken}`);
  throw new PlanChanged(
    obstacle
      ? `the switchover stopped before its call. ${obstacle.guard}: ${obstacle.reason}`
      : `LagTooHigh: the last write from ${primary.region} did not arrive within ${maxLagMs / 1000} s`,
  );
};

const unidentified = {
  guard: 'FenceUnavailable',
  reason: 'a node of the primary does not report its process and its replication offset',
} as const;

/** Records the state of the nodes when a fence is raised. Each renewal is compared with this baseline. */
const startOf = (found: readonly FencedShard[]): Pick<Fence, 'shards' | 'changes'> => {
  const counts = found.flatMap(({ shard, changes }) => (changes ? [[shard, changes] as const] : []));
  return {
    shards: found.flatMap(({ shard, process, position }) =>
      process === undefined || position === undefined ? [] : [{ shard, process, position }],
    ),
    ...(counts.length > 0 && { changes: Object.fromEntries(counts) }),
  };
};

/** Extends the write pause. If the old primary has become a replica, its waiting clients are released instead. */
export const renewFence = async (ports: FencePorts, subject: Subject, fence: Fence): Promise<Fence> => {
  const { region, at, mark, changes } = fence;
  const until = leaseEnd(ports);
  const result = await askFence(ports, subject, {
    region,
    at,
    mark,
    act: 'renew',
    until,
    ...(changes && { count: true }),
  });
  return afterRenewal(fence, result, { now: ports.clock.now(), until });
};

/** Resumes writes. If no node responds, the fence expires on its own. */
export const lowerFence = async (ports: FencePorts, subject: Subject, fence: Fence): Promise<void> => {
  const { region, at, mark } = fence;
  await askFence(ports, subject, { region, at, mark, act: 'lower', until: 0 });
};

/**
 * Checks at the end of a switchover that the marker is on every shard of the new primary. Retries until `end` while any
 * shard is not responding.
 */
export const proveFence = async (
  ports: FencePorts,
  subject: Subject,
  { fence, parameter, end }: { fence: Fence; parameter: PublishedEndpoint; end: number },
): Promise<Fence> => {
  if (fence.broken !== undefined) return fence;
  const target = publishedTarget(asReported(parameter), { access: subject.datastore.access, credentials: undefined });
  if (!target) return { ...fence, broken: 'the address of the new primary is unknown' };
  const sought = { at: addressOf(target), shards: fence.shards.length, mark: fence.mark };
  let isHere = valueIfAnswered(await findMark(ports, subject, sought));
  while (isHere === undefined && ports.clock.now().getTime() < end) {
    await ports.clock.sleep(500);
    isHere = valueIfAnswered(await findMark(ports, subject, sought));
  }
  if (isHere) return fence;
  const broken = isHere === undefined ? 'could not be checked' : 'was not found';
  return {
    ...fence,
    broken: `the old primary's last write ${broken} on the new primary`,
    ...(isHere === false && { isMarkLost: true }),
  };
};
