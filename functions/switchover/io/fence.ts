import { PlanChanged } from '../../contract/errors.ts';
import type { SwitchoverEvidence } from '../../contract/evidence.ts';
import type { CacheAddress, Fence, FencedShard, FenceRequest, FenceResponse } from '../../contract/fence.ts';
import { longLeaseMs, maxLeaseMs } from '../../contract/fence.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Target } from '../../contract/touch.ts';
import { maxLagMs } from '../../decision/guards.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { DatastoreContext, Observation } from '../../state/observation.ts';
import { buildLocalTarget, buildPublishedTarget, markVerified } from '../../state/targets.ts';
import type { CallResult } from '../../views.ts';
import { applyRenewal, findFenceBlocker } from '../fence.ts';

export type FencePorts = Pick<Ports, 'clock' | 'functions' | 'secrets'>;

/** If slow function starts leave less time than this, the fence might expire before the run's next check. */
const minLeaseRemainingMs = 10_000;

/**
 * Returns the time at which a fence expires, regardless of what happens to the run. Each of the run's checks renews it.
 */
export const getLeaseEnd = ({ clock }: FencePorts): number => clock.now().getTime() + maxLeaseMs;

type FenceCall = Omit<FenceRequest, 'datastore' | 'target'> & { readonly region: Region; readonly at: CacheAddress };

/** Invokes `FenceCache`. Never rejects: if the function does not respond, the detail identifies it and explains why. */
export const invokeFence = async (
  { functions, secrets }: FencePorts,
  { name, datastore }: DatastoreContext,
  { region, at, ...request }: FenceCall,
): Promise<CallResult<FenceResponse>> => {
  try {
    const credentials = await secrets.credentials(name, region);
    const { ca } = datastore.access;
    const target = { ...at, ...(ca !== undefined && { ca }), ...(credentials && { credentials }) };
    return { outcome: 'answered', value: await functions.fence(region, { datastore: name, target, ...request }) };
  } catch (error) {
    return { outcome: 'unknown', detail: describeInvokeFailure(region, error) };
  }
};

/** The errors that Lambda returns for an inactive function that it is reactivating. */
const reactivatingErrors: readonly string[] = ['ResourceNotReadyException', 'CodeArtifactUserPendingException'];

const describeInvokeFailure = (region: Region, error: unknown): string => {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  return reactivatingErrors.includes(name)
    ? `FenceCache in ${region} was inactive, and Lambda is reactivating it: this takes a minute or more`
    : `FenceCache in ${region}: ${message}`;
};

const toCacheAddress = ({ host, port, tls, cluster }: Target): CacheAddress => ({ host, port, tls, cluster });

interface MarkerQuery {
  /** The local cache and its number of shards. */
  readonly at: CacheAddress;
  readonly shards: number;
  readonly mark: string;
}

/** Whether the marker is on every shard of the given cache in this Region. Unknown unless every shard responded. */
const findMarker = async (
  ports: FencePorts,
  context: DatastoreContext,
  { at, shards, mark }: MarkerQuery,
): Promise<CallResult<boolean>> => {
  const { localRegion } = context;
  const result = await invokeFence(ports, context, { region: localRegion, at, act: 'find', mark, until: 0 });
  if (result.outcome !== 'answered') return result;
  const { shards: readings, detail = `${readings.length} of ${shards} shards responded` } = result.value;
  return readings.length < Math.max(1, shards)
    ? { outcome: 'unknown', detail: `FenceCache cannot read the cache in ${localRegion}: ${detail}` }
    : { outcome: 'answered', value: readings.every(({ marked }) => marked) };
};

type FenceTrial = Pick<SwitchoverEvidence, 'lag' | 'obstacle'>;

/**
 * Measures how long a marker takes to reach every local shard, in milliseconds. It is only `late` if it was confirmed
 * missing after the time that a switchover may wait. A cache that cannot be read is a blocker.
 */
const measureLag = async (ports: FencePorts, context: DatastoreContext, query: MarkerQuery): Promise<FenceTrial> => {
  const { clock } = ports;
  const since = clock.now().getTime();
  for (;;) {
    const result = await findMarker(ports, context, query);
    const lag = clock.now().getTime() - since;
    if (valueOrUndefined(result)) return { lag };
    if (lag > maxLagMs)
      return result.outcome === 'answered'
        ? { lag: 'late' }
        : { obstacle: { guard: 'FenceUnavailable', reason: result.detail } };
    await clock.sleep(200);
  }
};

/** The data that must be read before a fence is raised. */
export type FenceSubject = DatastoreContext & Pick<Observation, 'member' | 'localParameter'>;

/** Returns the address that clients use for the primary, and the local cluster. Undefined if either is unknown. */
export const getFenceEndpoints = ({ member, localParameter: parameter, datastore }: FenceSubject) => {
  const auth = { access: datastore.access, credentials: undefined };
  const localMember = valueOrUndefined(member);
  const target = parameter && buildPublishedTarget(parameter, auth);
  const local = localMember && buildLocalTarget(localMember, auth);
  if (!parameter || !target || !localMember || !local) return undefined;
  return {
    primary: { region: parameter.primaryRegion, at: toCacheAddress(target) },
    copy: { at: toCacheAddress(local), shards: localMember.shards.length },
  };
};

/**
 * Tests whether writes to the primary could be paused, and how long a write takes to replicate to this Region. Does not
 * pause anything.
 */
export const tryFence = async (
  ports: FencePorts,
  { observation, execution }: { observation: FenceSubject; execution: string },
): Promise<FenceTrial> => {
  const validationError = observation.localParameter?.doubt;
  if (validationError !== undefined) return { obstacle: { guard: 'FenceUnavailable', reason: validationError } };
  const endpoints = getFenceEndpoints(observation);
  if (!endpoints) return {};
  const { primary, copy } = endpoints;
  const mark = `${execution}/trial`;
  const blocker = findFenceBlocker(await invokeFence(ports, observation, { ...primary, act: 'try', mark, until: 0 }));
  return blocker ? { obstacle: blocker } : measureLag(ports, observation, { ...copy, mark });
};

/**
 * Pauses writes to the primary, and resolves once every write that it acknowledged has been replicated to this Region.
 * If that is not possible, resumes writes and throws `PlanChanged`.
 */
export const raiseFence = async (
  ports: FencePorts,
  { observation, mark }: { observation: FenceSubject; mark: string },
): Promise<Fence> => {
  const endpoints = getFenceEndpoints(observation);
  if (!endpoints) throw new PlanChanged('the address of the primary is no longer known');
  const { primary, copy } = endpoints;
  const raisedAt = ports.clock.now().toISOString();
  const until = getLeaseEnd(ports);
  const result = await invokeFence(ports, observation, { ...primary, act: 'raise', mark, until, count: true });
  const readings = valueOrUndefined(result)?.shards ?? [];
  const fence: Fence = { ...primary, mark, raisedAt, until, ...recordBaseline(readings) };
  const raiseBlocker =
    findFenceBlocker(result) ?? (fence.shards.length < readings.length ? unidentifiedNode : undefined);
  const { lag, obstacle: blocker } = raiseBlocker
    ? { obstacle: raiseBlocker }
    : await measureLag(ports, observation, { ...copy, mark });
  const isReplicated = typeof lag === 'number';
  const isLeaseExpiring = fence.until - ports.clock.now().getTime() < minLeaseRemainingMs;
  const renewedFence = isReplicated && isLeaseExpiring ? await renewFence(ports, observation, fence) : fence;
  if (isReplicated && renewedFence.broken === undefined) return renewedFence;
  await lowerFence(ports, observation, fence);
  if (renewedFence.broken !== undefined)
    throw new PlanChanged(`the switchover stopped before its call. FenceUnavailable: ${renewedFence.broken}`);
  throw new PlanChanged(
    blocker
      ? `the switchover stopped before its call. ${blocker.guard}: ${blocker.reason}`
      : `LagTooHigh: the last write from ${primary.region} did not arrive within ${maxLagMs / 1000} s`,
  );
};

const unidentifiedNode = {
  guard: 'FenceUnavailable',
  reason: 'a node of the primary does not report its process and its replication offset',
} as const;

/** Records the state of the nodes when a fence is raised. Each renewal is compared with this baseline. */
const recordBaseline = (readings: readonly FencedShard[]): Pick<Fence, 'shards' | 'changes'> => {
  const counts = readings.flatMap(({ shard, changes }) => (changes ? [[shard, changes] as const] : []));
  return {
    shards: readings.flatMap(({ shard, process, position }) =>
      process === undefined || position === undefined ? [] : [{ shard, process, position }],
    ),
    ...(counts.length > 0 && { changes: Object.fromEntries(counts) }),
  };
};

/** Extends the write pause. If the old primary has become a replica, its waiting clients are released instead. */
export const renewFence = (ports: FencePorts, context: DatastoreContext, fence: Fence): Promise<Fence> =>
  sendRenewal(ports, context, { fence, act: 'renew', until: getLeaseEnd(ports) });

/**
 * Extends the pause until the old primary's `Reconcile` can take it over, in case this Region loses contact after its
 * call. A Region on 0.9.0 rejects the request, and keeps the short lease.
 */
export const extendFence = (ports: FencePorts, context: DatastoreContext, fence: Fence): Promise<Fence> =>
  sendRenewal(ports, context, { fence, act: 'extend', until: ports.clock.now().getTime() + longLeaseMs });

const sendRenewal = async (
  ports: FencePorts,
  context: DatastoreContext,
  { fence, act, until }: { fence: Fence; act: 'renew' | 'extend'; until: number },
): Promise<Fence> => {
  const { region, at, mark, changes } = fence;
  const result = await invokeFence(ports, context, { region, at, mark, act, until, ...(changes && { count: true }) });
  return applyRenewal(fence, result, { now: ports.clock.now(), until });
};

/** Resumes writes. If no node responds, the fence expires on its own. */
export const lowerFence = async (ports: FencePorts, context: DatastoreContext, fence: Fence): Promise<void> => {
  const { region, at, mark } = fence;
  await invokeFence(ports, context, { region, at, mark, act: 'lower', until: 0 });
};

/**
 * Checks at the end of a switchover that the marker is on every shard of the new primary. Retries until `deadline` while any
 * shard is not responding.
 */
export const verifyFence = async (
  ports: FencePorts,
  context: DatastoreContext,
  { fence, parameter, end: deadline }: { fence: Fence; parameter: PublishedEndpoint; end: number },
): Promise<Fence> => {
  if (fence.broken !== undefined) return fence;
  const target = buildPublishedTarget(markVerified(parameter), {
    access: context.datastore.access,
    credentials: undefined,
  });
  if (!target) return { ...fence, broken: 'the address of the new primary is unknown' };
  const query = { at: toCacheAddress(target), shards: fence.shards.length, mark: fence.mark };
  let isReplicated = valueOrUndefined(await findMarker(ports, context, query));
  while (isReplicated === undefined && ports.clock.now().getTime() < deadline) {
    await ports.clock.sleep(500);
    isReplicated = valueOrUndefined(await findMarker(ports, context, query));
  }
  if (isReplicated) return fence;
  const failure = isReplicated === undefined ? 'could not be checked' : 'was not found';
  return {
    ...fence,
    broken: `the old primary's last write ${failure} on the new primary`,
    ...(isReplicated === false && { isMarkLost: true }),
  };
};
