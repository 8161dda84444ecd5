import { onceNetworkMeets } from '../../once-network-meets.ts';
import type { Core } from './model.ts';

/** Calls back after `ms`. With 0, the callback runs on the next clock tick, never synchronously. */
export const later = ({ clock }: Pick<Core, 'clock'>, ms: number, callback: () => void): (() => void) =>
  clock.after(ms, callback);

/**
 * Runs an action in a Region after `ms`. If the Region is unreachable at that point, the action waits until it
 * recovers.
 */
export const laterIn = (core: Core, { region, ms }: { region: string; ms: number }, act: () => void): void =>
  void later(core, ms, () => onceNetworkMeets(core, () => !core.network.isDark(region), act));
