import type { WatchPorts, WriteHistory } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { CacheTimeout } from '../../contract/touch.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { minuteMs } from '../../shared/time.ts';
import {
  exceedsOwnWrites,
  getCountStart,
  hasNetworkPath,
  listOutageWrites,
  ownWritesPerMinute,
} from '../advice/client-writes.ts';
import { historyMs } from '../old-clusters/writes.ts';

export type ClientWritePorts = Pick<WatchPorts, 'clock' | 'writeHistory'> & {
  readonly topology: Pick<WatchPorts['topology'], 'readMember'>;
};

/** Shows whether the node was reporting before the outage, which identifies a late report. */
const leadMs = 5 * minuteMs;

/** Reads the recent writes to a cluster in either Region since its first failed check. Rejects if CloudWatch does. */
export const readOutageWrites = async (
  { clock, topology, writeHistory }: ClientWritePorts,
  { region, id, since }: Cluster & { readonly since: string },
): Promise<WriteHistory['writes']> => {
  const to = clock.now();
  const times = { since: Date.parse(since), now: to.getTime() };
  if (getCountStart(times) >= times.now) return [];
  const member = valueOrUndefined(await topology.readMember(region, id));
  if (!member) return [];
  const from = new Date(Math.max(times.since - leadMs, times.now - historyMs));
  return listOutageWrites(await writeHistory({ region, id, nodes: member.nodes, from, to }), times);
};

/** A cutover or a page waits for this read. */
const maxReadMs = 3000;

interface FailingCache {
  readonly cache: BackedUpCache;
  readonly cluster: Cluster;
  /** From `findTimeoutOfAllShards`. Any other outage reads nothing. */
  readonly timeout: CacheTimeout | undefined;
  readonly since: string | undefined;
}

/** Reads whether the application writes to a cluster that the health checks cannot reach. Never rejects. */
export const readHasClientWrites = async (
  ports: ClientWritePorts,
  { cache, cluster, timeout, since }: FailingCache,
): Promise<boolean> => {
  if (timeout === undefined || since === undefined) return false;
  const points = await Promise.race([
    attempt(() => readOutageWrites(ports, { ...cluster, since })).then(valueOrUndefined),
    ports.clock.sleep(maxReadMs).then(() => undefined),
  ]);
  return exceedsOwnWrites(points ?? [], { timeout, ownWritesPerMinute, hasNetworkPath: hasNetworkPath(cache) });
};
