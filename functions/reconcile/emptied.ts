import { dayMs, minuteMs } from '../shared/time.ts';
import type { Observed } from './pass.ts';

/** `Probe` may note the same loss this much later than `Reconcile` saw it. */
const sameLossMs = 2 * minuteMs;

interface Emptied {
  /** When `Probe` saw it last, as Unix time in milliseconds. */
  readonly at: number;
  readonly shards: readonly string[];
}

/** The shards of this Region's cache that lost their keys, and that `Reconcile` has not dealt with. */
export const newlyEmptied = ({
  observation: { probe, readAt },
  memory,
}: Pick<Observed, 'observation' | 'memory'>): Emptied | undefined => {
  const knownUntil = Math.max(readAt - dayMs, (memory?.emptiedNotedAt ?? 0) + sameLossMs);
  const shards = (probe?.shards ?? []).flatMap(({ shard, emptiedAt: at = 0 }) =>
    at > knownUntil ? { shard, at } : [],
  );
  if (shards.length === 0) return undefined;
  return { at: Math.max(...shards.map(({ at }) => at)), shards: shards.map(({ shard }) => shard) };
};
