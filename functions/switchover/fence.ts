import type { Datastore } from '../contract/config.ts';
import { PlanChanged } from '../contract/errors.ts';
import type { Move } from '../contract/evidence.ts';
import { type Fence, type FenceAnswer, type FenceRequest, longestLeaseMs } from '../contract/fence.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { Target } from '../contract/touch.ts';
import { afterRenewal, obstacleIn } from '../domain/fence.ts';
import { mostLagMs } from '../domain/guards.ts';
import { answered, type Readings } from '../domain/readings.ts';
import { asReported, localTarget, publishedTarget } from '../domain/targets.ts';
import { observed } from '../evidence/observed.ts';
import type { Look, Ports } from '../ports.ts';

export type FencePorts = Pick<Ports, 'clock' | 'functions' | 'secrets'>;

/** A datastore, as this Region's configuration names it. */
export interface Subject {
  readonly here: Region;
  readonly name: string;
  readonly datastore: Datastore;
}

/** If functions start slowly and leave less time than this, the fence might end before the run's next reading. */
const enoughMs = 10_000;

/** A fence ends by itself then, whatever happens to the run. Each reading of the run renews it. */
const leaseEnd = ({ clock }: FencePorts): number => clock.now().getTime() + longestLeaseMs;

type Where = Pick<Target, 'host' | 'port' | 'tls' | 'cluster'>;

const ask = (
  { functions, secrets }: FencePorts,
  { name, datastore }: Subject,
  { region, at, ...order }: Pick<FenceRequest, 'act' | 'mark' | 'until'> & { region: Region; at: Where },
): Promise<Look<FenceAnswer>> =>
  observed(async () => {
    const credentials = await secrets.credentials(name, region);
    const { ca } = datastore.access;
    const target = { ...at, ...(ca !== undefined && { ca }), ...(credentials && { credentials }) };
    return functions.fence(region, { datastore: name, target, ...order });
  });

const whereOf = ({ host, port, tls, cluster }: Target): Where => ({ host, port, tls, cluster });

interface Sought {
  /** This Region's own cache, and how many shards it has. */
  readonly at: Where;
  readonly shards: number;
  readonly mark: string;
}

/** Whether the mark is on every shard of the given cache in this Region. Undefined if not every shard answered. */
const findMark = async (
  ports: FencePorts,
  subject: Subject,
  { at, shards, mark }: Sought,
): Promise<boolean | undefined> => {
  const look = await ask(ports, subject, { region: subject.here, at, act: 'find', mark, until: 0 });
  const found = answered(look)?.shards ?? [];
  return found.length < Math.max(1, shards) ? undefined : found.every(({ marked }) => marked);
};

/**
 * How long a mark takes to arrive on every shard here, in milliseconds. Undefined if that is longer than a switchover
 * may wait.
 */
const lagOf = async (ports: FencePorts, subject: Subject, sought: Sought): Promise<number | undefined> => {
  const { clock } = ports;
  const since = clock.now().getTime();
  for (;;) {
    const isHere = await findMark(ports, subject, sought);
    const lagMs = clock.now().getTime() - since;
    if (isHere) return lagMs;
    if (lagMs > mostLagMs) return undefined;
    await clock.sleep(200);
  }
};

/** The address of the primary for its clients, and this Region's own cluster. Undefined if either is unknown. */
const endsOf = ({ member, ownRecord: record, datastore }: Readings) => {
  const login = { access: datastore.access, credentials: undefined };
  const own = answered(member);
  const target = record && publishedTarget(record, login);
  const local = own && localTarget(own, login);
  if (!record || !target || !own || !local) return undefined;
  return {
    primary: { region: record.primaryRegion, at: whereOf(target) },
    copy: { at: whereOf(local), shards: own.shards.length },
  };
};

/** Whether writes to the primary could be held back, and how long a write takes to arrive here. Holds nothing back. */
export const tryFence = async (
  ports: FencePorts,
  { readings, execution }: { readings: Readings; execution: string },
): Promise<Pick<Move, 'lag' | 'obstacle'>> => {
  const doubt = readings.ownRecord?.doubt;
  if (doubt !== undefined) return { obstacle: { guard: 'FenceUnavailable', reason: doubt } };
  const ends = endsOf(readings);
  if (!ends) return {};
  const { primary, copy } = ends;
  const mark = `${execution}/trial`;
  const obstacle = obstacleIn(await ask(ports, readings, { ...primary, act: 'try', mark, until: 0 }));
  return obstacle ? { obstacle } : { lag: (await lagOf(ports, readings, { ...copy, mark })) ?? 'late' };
};

/**
 * Holds writes to the primary back, and resolves once every write that the primary acknowledged is here. Throws
 * `PlanChanged` if that is not possible. Then nothing is held back any more.
 */
export const raiseFence = async (
  ports: FencePorts,
  { readings, mark }: { readings: Readings; mark: string },
): Promise<Fence> => {
  const ends = endsOf(readings);
  if (!ends) throw new PlanChanged('it is not known any more where the primary is reached');
  const { primary, copy } = ends;
  const raisedAt = ports.clock.now().toISOString();
  const until = leaseEnd(ports);
  const look = await ask(ports, readings, { ...primary, act: 'raise', mark, until });
  const shards = (answered(look)?.shards ?? []).flatMap(({ shard, process, position }) =>
    process === undefined || position === undefined ? [] : [{ shard, process, position }],
  );
  const fence: Fence = { ...primary, mark, raisedAt, until, shards };
  const obstacle = obstacleIn(look);
  const isWhole = shards.length > 0 && shards.length === answered(look)?.shards.length;
  const isHere = !obstacle && isWhole && (await lagOf(ports, readings, { ...copy, mark })) !== undefined;
  const isShort = fence.until - ports.clock.now().getTime() < enoughMs;
  const held = isHere && isShort ? await renewFence(ports, readings, fence) : fence;
  if (isHere && held.broken === undefined) return held;
  await lowerFence(ports, readings, fence);
  if (held.broken !== undefined) throw new PlanChanged(`FenceUnavailable: ${held.broken}`);
  throw new PlanChanged(
    obstacle
      ? `${obstacle.guard}: ${obstacle.reason}`
      : `LagTooHigh: the last write of ${primary.region} did not arrive within ${mostLagMs / 1000} s`,
  );
};

/** Holds writes back for longer. If the old primary is a replica by now, its waiting clients are released instead. */
export const renewFence = async (ports: FencePorts, subject: Subject, fence: Fence): Promise<Fence> => {
  const { region, at, mark } = fence;
  const until = leaseEnd(ports);
  const look = await ask(ports, subject, { region, at, mark, act: 'renew', until });
  return afterRenewal(fence, look, { now: ports.clock.now(), until });
};

/** Lets writes through again. If no node answers, the fence ends by itself. */
export const lowerFence = async (ports: FencePorts, subject: Subject, fence: Fence): Promise<void> => {
  const { region, at, mark } = fence;
  await ask(ports, subject, { region, at, mark, act: 'lower', until: 0 });
};

/**
 * At the end of a switchover: checks whether the mark is on every shard of the new primary. While a shard does not
 * answer, it asks again until `end`.
 */
export const proveFence = async (
  ports: FencePorts,
  subject: Subject,
  { fence, record, end }: { fence: Fence; record: PublishedEndpoint; end: number },
): Promise<Fence> => {
  if (fence.broken !== undefined) return fence;
  const target = publishedTarget(asReported(record), { access: subject.datastore.access, credentials: undefined });
  if (!target) return { ...fence, broken: 'it is not known where the new primary is reached' };
  const sought = { at: whereOf(target), shards: fence.shards.length, mark: fence.mark };
  let isHere = await findMark(ports, subject, sought);
  while (isHere === undefined && ports.clock.now().getTime() < end) {
    await ports.clock.sleep(500);
    isHere = await findMark(ports, subject, sought);
  }
  if (isHere) return fence;
  const broken = isHere === undefined ? 'could not be looked for' : 'was not found';
  return { ...fence, broken: `the last write of the old primary ${broken} on the new one` };
};
