import type { ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { TouchAnswer } from '../contract/touch.ts';
import { isLoginRefusal } from '../shared/redis-errors.ts';
import { refusalIn } from '../state/own-region.ts';
import { answerTo } from './signs.ts';

interface Check {
  readonly role: ProbeMemory['role'];
  /**
   * The Region whose cache was written to: the local Region for a primary, or the Region in the parameter for a
   * secondary.
   */
  readonly to: Region | undefined;
}

/**
 * Builds the record that `Probe` stores for a write that the primary did not accept, so that gdf shows the same verdict
 * and next step as the pages. A slow function or an unresponsive Region proves nothing. Pure.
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
