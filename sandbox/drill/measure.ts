import type { Observation, ObservedClient, Write } from './observation.ts';

/** The outage of one client. */
interface Outage {
  readonly client: string;
  readonly acknowledged: number;
  readonly errors: number;
  /** Time from the old primary's last acknowledgement to the new primary's first. */
  readonly outageMs: number | undefined;
  readonly recoveredAt: number | undefined;
}

export const measureClientOutage = (
  { name, writes, errors }: ObservedClient,
  { home, standby }: Observation['scenario'],
): Outage => {
  const recoveredAt = writes.find(({ region }) => region === standby)?.at;
  const lastOldWriteAt = writes.findLast(
    ({ region, at }) => region === home && (recoveredAt === undefined || at <= recoveredAt),
  )?.at;
  const outageMs = lastOldWriteAt === undefined || recoveredAt === undefined ? undefined : recoveredAt - lastOldWriteAt;
  return { client: name, acknowledged: writes.length, errors, outageMs, recoveredAt };
};

/**
 * Returns the longest gap between successful reads through the proxy, starting from the last read before the drill's
 * fault.
 */
export const getReadOutageMs = ({ readsAt, clientsStoppedAt, milestones }: Observation): number | undefined => {
  const { began: startedAt = 0 } = milestones;
  const gaps = readsAt.map((from, index) => ({ from, to: readsAt[index + 1] ?? clientsStoppedAt }));
  const lengths = gaps.filter(({ to }) => to >= startedAt).map(({ from, to }) => to - from);
  return lengths.length === 0 ? undefined : Math.max(...lengths);
};

/**
 * Returns the time when the client behind the proxy could write again. With stale reads, the promoted replica accepts
 * its writes until the next health check, and the client then waits for the key. A write therefore only counts if
 * further writes followed.
 */
export const getProxyClientRecoveryTime = ({
  defaultClient,
  milestones,
  scenario,
}: Observation): number | undefined => {
  const { promotionWritable = Number.POSITIVE_INFINITY } = milestones;
  const hasContinuedWriting = (from: number): boolean =>
    defaultClient.some(({ at }) => at > from + 500 && at <= from + 1000);
  return defaultClient.find(({ at }) => at >= promotionWritable && (!scenario.staleReads || hasContinuedWriting(at)))
    ?.at;
};

const listAllWrites = ({ clients }: Observation): Write[] => clients.flatMap(({ writes }) => writes);

/** Lists the acknowledged writes that are missing from the new primary. */
export const listLostWrites = (observation: Observation): Write[] =>
  listAllWrites(observation).filter(({ key, value }) => observation.stored.get(key)?.value !== value);

/** Lists the writes that the old primary acknowledged after the new primary became writable. */
export const listLateWrites = (observation: Observation): Write[] => {
  const { scenario, milestones } = observation;
  const { promotionWritable } = milestones;
  if (promotionWritable === undefined) return [];
  return listAllWrites(observation).filter(({ region, at }) => region === scenario.home && at > promotionWritable);
};

/** Lists the writes from before the blackout that survived. */
export const listSurvivingWrites = (observation: Observation): Write[] => {
  const { began: startedAt } = observation.milestones;
  return listAllWrites(observation).filter(
    ({ key, at }) => startedAt !== undefined && at < startedAt && observation.stored.has(key),
  );
};
