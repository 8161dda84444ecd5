import type { Datastore } from '../contract/config.ts';
import type { Region } from '../contract/region.ts';

/**
 * `reachesOthers` describes the network of the orchestrator's functions. Messages therefore say that no path is
 * declared, never that none exists.
 */
export const hasDeclaredPath = (
  { network }: Pick<Datastore, 'network'>,
  { from, to }: Record<'from' | 'to', Region>,
): boolean => from === to || network[from]?.reachesOthers === true;
