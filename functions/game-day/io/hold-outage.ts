import { PlanChanged } from '../../contract/errors.ts';
import { Outcome } from '../../contract/execution.ts';
import type { Fence } from '../../contract/fence.ts';
import type { GameDay, GameDayMove, SimulatedOutage } from '../../contract/game-day.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { getEffectiveAutomation } from '../../state/automation-switch.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import { applyRenewal } from '../../switchover/fence.ts';
import {
  type FencePorts,
  type FenceSubject,
  getFenceEndpoints,
  getLeaseEnd,
  invokeFence,
  lowerFence,
  raiseFence,
  renewFence,
} from '../../switchover/io/fence.ts';
import {
  abortOutage,
  applyPlugResult,
  applyRoundState,
  applySecondaryResponse,
  findHoldFailure,
  getOutageResult,
  getSecondaryAction,
  getSecondaryLeaseEnd,
  isAwaitingPromotion,
  isDrained,
  isPromotionOver,
  needsRenewal,
  resolveDrainedOutage,
} from '../outage.ts';

export type OutagePorts = FencePorts & Pick<Ports, 'journal' | 'parameters' | 'rehearsal' | 'topology'>;

/** The datastore in a game day that simulates an outage. */
export type GameDayContext = DatastoreContext & { readonly day: GameDay };

/**
 * Pauses the primary, and then pauses the secondary once it has the primary's last write. Finally, makes the plug
 * write, at which the paused secondary stops replicating. In any other order, a promotion could lose acknowledged
 * writes. Throws `PlanChanged` if nothing remains paused.
 */
export const beginOutage = async (
  ports: OutagePorts,
  context: GameDayContext & FenceSubject,
): Promise<SimulatedOutage> => {
  const { clock } = ports;
  const endpoints = getFenceEndpoints(context);
  if (!endpoints) throw new PlanChanged('the cache endpoints are unknown');
  const marker = `${context.day.execution.id}/${clock.now().getTime()}`;
  const raisedFence = await raiseFence(ports, { observation: context, mark: marker });
  const pausedUntil = getSecondaryLeaseEnd(raisedFence);
  const fenceRequest = { region: context.localRegion, at: endpoints.copy.at, mark: marker, until: pausedUntil };
  const result = await invokeFence(ports, context, { ...fenceRequest, act: 'hold' });
  const holdFailure = findHoldFailure(result, endpoints.copy.shards);
  const startHold = (fence: Fence, detail: string | undefined): Promise<SimulatedOutage> => {
    const secondary = { ...endpoints.copy, pluggedAt: clock.now().getTime(), pausedUntil };
    const cause = detail === undefined ? undefined : ({ end: 'NotPaused', detail } as const);
    return updateSecondary(ports, context, abortOutage({ fence, secondary }, cause));
  };
  if (holdFailure !== undefined) return startHold(raisedFence, holdFailure);

  const until = getLeaseEnd(ports);
  const plugResult = await invokeFence(ports, context, {
    ...endpoints.primary,
    act: 'plug',
    mark: marker,
    until,
    count: true,
  });
  const fence = applyPlugResult(raisedFence, plugResult, { now: clock.now(), until });
  return startHold(fence, fence.broken);
};

/** Runs one round: renews the primary's pause, reads the journal, and then holds or releases the secondary. */
export const continueOutage = async (
  basePorts: OutagePorts,
  context: GameDayContext,
  previousOutage: SimulatedOutage,
): Promise<GameDayMove> => {
  const ports = withSecondAttempts(basePorts);
  const { clock } = ports;
  const { name, datastore } = context;
  const readStartedAt = clock.now().getTime();
  const [fence, incident, automation, status, runResult] = await Promise.all([
    renewIfNeeded(ports, context, previousOutage),
    withReadTimeout(ports, () => ports.journal.readIncident(name)),
    withReadTimeout(ports, () => readSwitch(ports, context)),
    isDrained(previousOutage, readStartedAt) ? withReadTimeout(ports, () => readStatus(ports, context)) : undefined,
    withReadTimeout(ports, async () =>
      previousOutage.call?.publishedAt ? ports.rehearsal.getResult(previousOutage.call.execution) : undefined,
    ),
  ]);
  const limitSeconds = getOutageLimit(datastore);
  const updatedOutage = applyRoundState(
    { ...previousOutage, fence },
    { incident, automation, limitSeconds, now: clock.now().getTime() },
  );
  const outage = await updateSecondary(ports, context, updatedOutage);
  const { policy } = datastore;
  const observation = { isJournalRead: incident !== undefined, now: clock.now().getTime() };
  const drainedOutage =
    isDrained(previousOutage, readStartedAt) &&
    isDrained(outage, readStartedAt) &&
    resolveDrainedOutage(outage, { ...observation, status, freezeSeconds: policy.freeze });
  if (drainedOutage) return endOutage(ports, context, drainedOutage);
  if (!isPromotionOver(outage, { ...observation, policy, hasRunEnded: runResult !== undefined }))
    return toMoveInProgress(outage);
  const { degraded } = Outcome.partial().loose().safeParse(parseJson(runResult?.output)).data ?? {};
  return { ...(await endOutage(ports, context, outage)), ...(degraded?.length && { degraded }) };
};

const getOutageLimit = ({ gameDays }: DatastoreContext['datastore']): number => gameDays?.outageLimit ?? 0;

export const toMoveInProgress = (outage: SimulatedOutage): GameDayMove => ({
  isOver: false,
  execution: outage.call?.execution ?? '',
  attempt: 1,
  held: outage,
});

/** A slow service must not delay the next renewal beyond the lease. */
const maxReadMs = 2000;

/** Returns the result, or undefined after a failure or `maxReadMs`. The next round retries. */
const withReadTimeout = async <T>({ clock }: OutagePorts, operation: () => Promise<T>): Promise<T | undefined> =>
  (await Promise.race([attemptOrUnknown(operation).then(valueOrUndefined), clock.sleep(maxReadMs)])) ?? undefined;

/** `FenceCache` responds within this time, except on a cold start or with many shards. */
const secondAttemptMs = 2000;

/**
 * Returns ports that resend a `fence` request if it fails or is slow, and use the first response. Waiting for one lost
 * request to time out would use up most of a lease, and every action in a round is idempotent.
 */
const withSecondAttempts = (ports: OutagePorts): OutagePorts => {
  const fence: Ports['functions']['fence'] = async (region, request) => {
    const firstAttempt = ports.functions.fence(region, request);
    const earlyResponse = await Promise.race([firstAttempt.catch(() => undefined), ports.clock.sleep(secondAttemptMs)]);
    return (
      earlyResponse ?? Promise.any([firstAttempt, ports.functions.fence(region, request)]).catch(() => firstAttempt)
    );
  };
  return { ...ports, functions: { ...ports.functions, fence } };
};

const renewIfNeeded = async (ports: OutagePorts, context: DatastoreContext, outage: SimulatedOutage) => {
  const now = ports.clock.now();
  if (needsRenewal(outage, now.getTime())) return renewFence(ports, context, outage.fence);
  return applyRenewal(outage.fence, { outcome: 'unknown', detail: 'not renewed' }, { now, until: outage.fence.until });
};

const readSwitch = async ({ clock, parameters }: OutagePorts, { localRegion, name, datastore }: DatastoreContext) => {
  const read = await parameters.readSwitch(localRegion, name);
  return getEffectiveAutomation(datastore.policy.automation, { read, now: clock.now() }).automation;
};

const readStatus = async (
  { topology }: OutagePorts,
  { localRegion, datastore }: DatastoreContext,
): Promise<string | undefined> =>
  valueOrUndefined(await topology.readGroup(localRegion, datastore.globalReplicationGroupId))?.status;

const updateSecondary = async (
  ports: OutagePorts,
  context: GameDayContext,
  outage: SimulatedOutage,
): Promise<SimulatedOutage> => {
  const { fence, secondary } = outage;
  const action = getSecondaryAction(outage, ports.clock.now().getTime());
  const fenceRequest = {
    region: context.localRegion,
    at: secondary.at,
    act: action,
    mark: fence.mark,
    until: getSecondaryLeaseEnd(fence),
  };
  const [result] = await Promise.all([invokeFence(ports, context, fenceRequest), recordPause(ports, context, outage)]);
  return applySecondaryResponse(outage, { act: action, result, now: ports.clock.now().getTime() });
};

/** Records the pause, so that this Region's pages can attribute the outage to the game day. */
const recordPause = (
  ports: OutagePorts,
  { name, day, datastore }: GameDayContext,
  outage: SimulatedOutage,
): Promise<unknown> => {
  const { fence, call } = outage;
  // Clients cannot write until the new endpoint is published, even if the old primary becomes a replica earlier.
  const until = (fence.demotedAt && call?.publishedAt) ?? fence.loweredAt ?? new Date(fence.until).toISOString();
  const limit = new Date(Date.parse(fence.raisedAt) + getOutageLimit(datastore) * 1000).toISOString();
  const pause = {
    gameDay: day.execution.name,
    since: fence.raisedAt,
    until,
    ...(isAwaitingPromotion(outage) && { givesUpAt: limit }),
  };
  return withReadTimeout(ports, () => ports.journal.recordPause(name, pause));
};

const endOutage = async (
  ports: OutagePorts,
  context: GameDayContext,
  outage: SimulatedOutage,
): Promise<GameDayMove> => {
  const { fence } = outage;
  if (fence.demotedAt !== undefined || ports.clock.now().getTime() > fence.until) return getOutageResult(outage);
  await lowerFence(ports, context, fence);
  const releasedOutage = { ...outage, fence: { ...fence, loweredAt: ports.clock.now().toISOString() } };
  await recordPause(ports, context, releasedOutage);
  return getOutageResult(releasedOutage);
};
