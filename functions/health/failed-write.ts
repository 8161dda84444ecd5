import type { ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { TouchAnswer } from '../contract/touch.ts';
import { isLoginRefusal } from '../shared/redis-errors.ts';
import { refusalIn } from '../state/own-region.ts';
import { answerTo } from './signs.ts';

interface Check {
  readonly role: ProbeMemory['role'];
  /** The Region whose cache was written to: a primary's own, or the one in a secondary's parameter. */
  readonly to: Region | undefined;
}

/**
 * What `Probe` stores of a write that the primary did not take, so that gdf gives the verdict and the step of the
 * pages. A slow function and the silence of another Region show nothing. Pure.
 */
export const failedWriteOf = (answer: TouchAnswer | undefined, { role, to }: Check): ProbeMemory['failedWrite'] => {
  if (!answer || to === undefined) return undefined;
  const refusal = role === 'PRIMARY' ? refusalIn(answer.local) : answer.remote?.refusal;
  const hasFailed = role === 'PRIMARY' ? tookNoHeartbeat(answer) : answerTo(answer.remote, to)?.outcome === 'refused';
  return hasFailed || isLoginRefusal(refusal) ? { to, ...(refusal !== undefined && { refusal }) } : undefined;
};

const tookNoHeartbeat = ({ local }: TouchAnswer): boolean =>
  local !== undefined &&
  local.cutShort !== 'working' &&
  (local.shards.length === 0 || local.shards.some(({ beat }) => !beat));
