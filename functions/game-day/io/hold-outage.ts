import { PlanChanged } from '../../contract/errors.ts';
import { Outcome } from '../../contract/execution.ts';
import type { Fence } from '../../contract/fence.ts';
import type { GameDay, GameDayMove, HeldOutage } from '../../contract/game-day.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { getEffectiveAutomation } from '../../state/automation-switch.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import { applyRenewal } from '../../switchover/fence.ts';
import {
  type FencePorts,
  type FenceSubject,
  getFenceEndpoints,
  invokeFence,
  leaseEnd,
  lowerFence,
  raiseFence,
  renewFence,
} from '../../switchover/io/fence.ts';
import {
  abortOutage,
  afterDrain,
  applyPlugResult,
  applyReading,
  applySecondaryResponse,
  awaitsCall,
  findHoldFailure,
  getOutageResult,
  isDrained,
  isPromotionOver,
  needsRenewal,
  secondaryAct,
  secondaryLeaseEnd,
} from '../outage.ts';

export type OutagePorts = FencePorts & Pick<Ports, 'journal' | 'parameters' | 'rehearsal' | 'topology'>;

/** The datastore in a game day that simulates an outage. */
export type GameDaySubject = DatastoreContext & { readonly day: GameDay };

/**
 * Pauses the primary, and then pauses the secondary once it has the primary's last write. Finally, makes the plug
 * write, at which the paused secondary stops replicating. In any other order, a promotion could lose acknowledged
 * writes. Throws `PlanChanged` if nothing remains paused.
 */
export const beginOutage = async (ports: OutagePorts, subject: GameDaySubject & FenceSubject): Promise<HeldOutage> => {
  const { clock } = ports;
  const ends = getFenceEndpoints(subject);
  if (!ends) throw new PlanChanged('the cache endpoints are unknown');
  const mark = `${subject.day.execution.id}/${clock.now().getTime()}`;
  const raised = await raiseFence(ports, { observation: subject, mark });
  const pausedUntil = secondaryLeaseEnd(raised);
  const fenceRequest = { region: subject.here, at: ends.copy.at, mark, until: pausedUntil };
  const result = await invokeFence(ports, subject, { ...fenceRequest, act: 'hold' });
  const refusal = findHoldFailure(result, ends.copy.shards);
  const startHold = (fence: Fence, detail: string | undefined): Promise<HeldOutage> => {
    const secondary = { ...ends.copy, pluggedAt: clock.now().getTime(), pausedUntil };
    const cause = detail === undefined ? undefined : ({ end: 'NotPaused', detail } as const);
    return updateSecondary(ports, subject, abortOutage({ fence, secondary }, cause));
  };
  if (refusal !== undefined) return startHold(raised, refusal);

  const until = leaseEnd(ports);
  const plugged = await invokeFence(ports, subject, { ...ends.primary, act: 'plug', mark, until, count: true });
  const fence = applyPlugResult(raised, plugged, { now: clock.now(), until });
  return startHold(fence, fence.broken);
};

/** Runs one round: renews the primary's pause, reads the journal, and then holds or releases the secondary. */
export const continueOutage = async (
  basePorts: OutagePorts,
  subject: GameDaySubject,
  before: HeldOutage,
): Promise<GameDayMove> => {
  const ports = withSecondAttempts(basePorts);
  const { clock } = ports;
  const { name, datastore } = subject;
  const readFrom = clock.now().getTime();
  const [fence, incident, automation, status, ended] = await Promise.all([
    renewIfNeeded(ports, subject, before),
    withReadTimeout(ports, () => ports.journal.readIncident(name)),
    withReadTimeout(ports, () => readSwitch(ports, subject)),
    isDrained(before, readFrom) ? withReadTimeout(ports, () => readStatus(ports, subject)) : undefined,
    withReadTimeout(ports, async () =>
      before.call?.publishedAt ? ports.rehearsal.endOf(before.call.execution) : undefined,
    ),
  ]);
  const limitSeconds = getOutageLimit(datastore);
  const read = applyReading({ ...before, fence }, { incident, automation, limitSeconds, now: clock.now().getTime() });
  const held = await updateSecondary(ports, subject, read);
  const { policy } = datastore;
  const seen = { isJournalRead: incident !== undefined, now: clock.now().getTime() };
  const drained =
    isDrained(before, readFrom) &&
    isDrained(held, readFrom) &&
    afterDrain(held, { ...seen, status, freezeSeconds: policy.freeze });
  if (drained) return endOutage(ports, subject, drained);
  if (!isPromotionOver(held, { ...seen, policy, hasRunEnded: ended !== undefined })) return toMoveInProgress(held);
  const { degraded } = Outcome.partial().loose().safeParse(parseJson(ended?.output)).data ?? {};
  return { ...(await endOutage(ports, subject, held)), ...(degraded?.length && { degraded }) };
};

const getOutageLimit = ({ gameDays }: DatastoreContext['datastore']): number => gameDays?.outageLimit ?? 0;

export const toMoveInProgress = (held: HeldOutage): GameDayMove => ({
  isOver: false,
  execution: held.call?.execution ?? '',
  attempt: 1,
  held,
});

/** A slow service must not delay the next renewal beyond the lease. */
const maxReadMs = 2000;

/** Returns the result, or undefined after a failure or `maxReadMs`. The next round retries. */
const withReadTimeout = async <T>({ clock }: OutagePorts, work: () => Promise<T>): Promise<T | undefined> =>
  (await Promise.race([attemptOrUnknown(work).then(valueIfAnswered), clock.sleep(maxReadMs)])) ?? undefined;

/** `FenceCache` responds within this time, except on a cold start or with many shards. */
const secondAttemptMs = 2000;

/**
 * Returns ports that resend a `fence` request if it fails or is slow, and use the first response. Waiting for one lost
 * request to time out would use up most of a lease, and every action in a round is idempotent.
 */
const withSecondAttempts = (ports: OutagePorts): OutagePorts => {
  const fence: Ports['functions']['fence'] = async (region, request) => {
    const first = ports.functions.fence(region, request);
    const early = await Promise.race([first.catch(() => undefined), ports.clock.sleep(secondAttemptMs)]);
    return early ?? Promise.any([first, ports.functions.fence(region, request)]).catch(() => first);
  };
  return { ...ports, functions: { ...ports.functions, fence } };
};

const renewIfNeeded = async (ports: OutagePorts, subject: DatastoreContext, held: HeldOutage) => {
  const now = ports.clock.now();
  if (needsRenewal(held, now.getTime())) return renewFence(ports, subject, held.fence);
  return applyRenewal(held.fence, { outcome: 'unknown', detail: 'not renewed' }, { now, until: held.fence.until });
};

const readSwitch = async ({ clock, parameters }: OutagePorts, { here, name, datastore }: DatastoreContext) => {
  const read = await parameters.readSwitch(here, name);
  return getEffectiveAutomation(datastore.policy.automation, { read, now: clock.now() }).automation;
};

const readStatus = async (
  { topology }: OutagePorts,
  { here, datastore }: DatastoreContext,
): Promise<string | undefined> =>
  valueIfAnswered(await topology.readGroup(here, datastore.globalReplicationGroupId))?.status;

const updateSecondary = async (ports: OutagePorts, subject: GameDaySubject, held: HeldOutage): Promise<HeldOutage> => {
  const { fence, secondary } = held;
  const act = secondaryAct(held, ports.clock.now().getTime());
  const fenceRequest = {
    region: subject.here,
    at: secondary.at,
    act,
    mark: fence.mark,
    until: secondaryLeaseEnd(fence),
  };
  const [result] = await Promise.all([invokeFence(ports, subject, fenceRequest), recordPause(ports, subject, held)]);
  return applySecondaryResponse(held, { act, result, now: ports.clock.now().getTime() });
};

/** Records the pause, so that this Region's pages can attribute the outage to the game day. */
const recordPause = (
  ports: OutagePorts,
  { name, day, datastore }: GameDaySubject,
  held: HeldOutage,
): Promise<unknown> => {
  const { fence, call } = held;
  // Clients cannot write until the new endpoint is published, even if the old primary becomes a replica earlier.
  const until = (fence.demotedAt && call?.publishedAt) ?? fence.loweredAt ?? new Date(fence.until).toISOString();
  const limit = new Date(Date.parse(fence.raisedAt) + getOutageLimit(datastore) * 1000).toISOString();
  const pause = {
    gameDay: day.execution.name,
    since: fence.raisedAt,
    until,
    ...(awaitsCall(held) && { givesUpAt: limit }),
  };
  return withReadTimeout(ports, () => ports.journal.recordPause(name, pause));
};

const endOutage = async (ports: OutagePorts, subject: GameDaySubject, held: HeldOutage): Promise<GameDayMove> => {
  const { fence } = held;
  if (fence.demotedAt !== undefined || ports.clock.now().getTime() > fence.until) return getOutageResult(held);
  await lowerFence(ports, subject, fence);
  const lowered = { ...held, fence: { ...fence, loweredAt: ports.clock.now().toISOString() } };
  await recordPause(ports, subject, lowered);
  return getOutageResult(lowered);
};
