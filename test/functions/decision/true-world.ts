import type { Datastore } from '../../../functions/contract/config.ts';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import type { ShardReading, TestWrite, TouchResponse } from '../../../functions/contract/touch.ts';
import { assessEvidence } from '../../../functions/decision/assess.ts';
import { trackPrimaryApiResponse } from '../../../functions/decision/data-loss.ts';
import { getProbeIntervalMs } from '../../../functions/decision/heartbeat.ts';
import { applyCheckResult } from '../../../functions/decision/probe-history.ts';
import { answered, failed, primaryLost, witnessAnswer } from '../../support/readings.ts';
import { east, groupView, memberView, now, sessions, west } from '../../support/sessions.ts';

/** The temporary faults. `lag` and `shardCutOff` affect only the last shard. */
export const faultKinds = [
  'lag',
  'linkBroken',
  'shardCutOff',
  'noHeartbeats',
  'noChecks',
  'memoryLost',
  'standbyRestarts',
  'standbyDown',
  'standbyRefusesLogin',
  'primaryRefusesLogin',
  'noWriteTried',
  'touchCacheFails',
  'roleUnread',
  'delegateSilent',
] as const;

/** Times are in seconds. Clients write every second until the primary Region is lost at `goneAt`. */
export interface Story {
  readonly profile: Datastore['profile'];
  readonly shards: number;
  readonly hasNetworkPath: boolean;
  readonly goneAt: number;
  readonly spells: readonly {
    readonly trouble: (typeof faultKinds)[number];
    readonly from: number;
    readonly lasts: number;
  }[];
}

/** A run's assessment after the loss, together with the ground truth. Times are in milliseconds. */
export interface AssessedLoss {
  readonly evidence: Evidence;
  readonly trueLossMs: number;
  /** The last time that a check got a response from the primary. */
  readonly lastSignAt: number;
}

const calmSeconds = 300;
const outageSeconds = 600;
const msOf = (second: number): number => now + second * 1000;

/**
 * Runs a story through `Probe` and `Reconcile`. After each check that follows the loss, assesses the evidence as a run
 * would.
 */
export const play = ({ profile, shards, hasNetworkPath, goneAt, spells }: Story): AssessedLoss[] => {
  const network = {
    ...sessions.network,
    [west]: { ...sessions.network[west], reachesOthers: hasNetworkPath, control: undefined },
  };
  const datastore = { ...sessions, profile, network } as Datastore;
  const interval = getProbeIntervalMs(datastore) / 1000;
  const member = answered({
    ...memberView(west, 'SECONDARY'),
    shards: Array(shards).fill({ id: '0', status: 'available' }),
  });
  const beats = [-calmSeconds];
  /** For each shard: the second up to which the primary's writes have arrived. */
  const arrived: number[] = Array(shards).fill(-calmSeconds);
  const judged: AssessedLoss[] = [];
  let [probe, primaryApiSeenAt, lastSignAt, stream] = [
    undefined as ProbeMemory | undefined,
    undefined as number | undefined,
    0,
    0,
  ];

  for (let second = -calmSeconds; second <= goneAt + outageSeconds; second++) {
    const is = (trouble: string) =>
      spells.some((spell) => spell.trouble === trouble && second >= spell.from && second < spell.from + spell.lasts);
    const lives = second <= goneAt;
    if (lives && second % interval === 0 && !is('noHeartbeats')) beats.push(second);
    if (lives && !is('linkBroken') && !is('standbyDown'))
      for (const [shard, until] of arrived.entries()) {
        const isLast = shard === shards - 1;
        // A shard that lags receives one second of writes in three.
        if (!(isLast && is('shardCutOff'))) arrived[shard] = isLast && is('lag') ? until + 1 / 3 : second;
      }
    if (is('standbyRestarts') && second % 60 === 0) stream++;
    if (is('memoryLost') && second % 60 === 0) probe = undefined;
    if ((second + calmSeconds) % interval !== 3) continue;

    const readShard = (until: number, shard: number): ShardReading => {
      if (is('standbyRefusesLogin')) return { shard: `${shard}`, role: 'unknown', refusal: 'WRONGPASS' };
      const count = beats.findLastIndex((at) => at <= until);
      const heartbeat = { writtenAt: msOf(beats[count] ?? 0), count: count + 1000 };
      const offset = { stream: `${stream}`, position: Math.floor(until + calmSeconds) * 5000 };
      return { shard: `${shard}`, role: 'slave', heartbeat, offset, keys: 1000 };
    };
    const testWrite = (): TestWrite => {
      const by = hasNetworkPath ? {} : { delegatedTo: east };
      if (!hasNetworkPath && (!lives || is('delegateSilent'))) return { reach: 'unknown', wrote: false, ...by };
      if (!lives) return { reach: 'unreachable', wrote: false };
      return {
        reach: 'alive',
        ...by,
        ...(is('primaryRefusesLogin') ? { wrote: false, refusal: 'WRONGPASS' } : { wrote: true }),
      };
    };
    const local = is('standbyDown')
      ? { reach: 'unreachable' as const, shards: [] }
      : { reach: 'alive' as const, shards: arrived.map(readShard) };
    const at = msOf(second);
    const seen: TouchResponse = { seenAt: at, local, ...(!is('noWriteTried') && { remote: testWrite() }) };
    const answer = is('touchCacheFails') ? undefined : seen;

    if (!is('noChecks')) {
      const role = is('roleUnread') ? 'unknown' : 'SECONDARY';
      const checked = answer && role === 'unknown' ? { seenAt: at, local } : answer;
      probe = applyCheckResult(probe, {
        datastore: 'sessions',
        role,
        response: checked,
        at,
        intervalMs: interval * 1000,
      });
      if (checked && 'remote' in checked && checked.remote?.reach === 'alive') lastSignAt = at;
    }
    const isPass = (second + calmSeconds) % 60 === 3 && !is('noChecks');
    if (lives && !isPass) continue;
    const group = answered(groupView(east));
    const observation = primaryLost({
      datastore,
      member,
      probe,
      readFrom: at,
      readAt: at,
      clientAlarms: [],
      groups: new Map([
        [west, group],
        [east, lives ? group : failed('dark')],
      ]),
      witness: new Map([[east, answered(witnessAnswer({ api: lives ? 'alive' : 'dark' }))]]),
      touchResult: answer ? answered(answer) : failed('unknown'),
      state: { sawItselfSecondary: true, primaryApiSeenAt },
    });
    const evidence = assessEvidence(observation, { trigger: 'automatic', override: [] });
    if (isPass) primaryApiSeenAt = trackPrimaryApiResponse(evidence, primaryApiSeenAt);
    if (!lives) judged.push({ evidence, trueLossMs: (goneAt - Math.min(...arrived)) * 1000, lastSignAt });
  }
  return judged;
};
