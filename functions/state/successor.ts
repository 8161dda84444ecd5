import type { Epoch } from '../contract/epoch.ts';
import type { RoleMemory } from '../contract/journal.ts';
import { sameEpoch } from '../shared/epoch.ts';

/** Whether this Region was a secondary after it had published itself under that epoch. */
export const wasDemoted = (memory: RoleMemory | undefined, own: Epoch | undefined): boolean =>
  own !== undefined && sameEpoch(memory?.demotedUnder, own);
