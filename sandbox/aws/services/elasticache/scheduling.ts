import { onNetworkCondition } from '../../on-network-condition.ts';
import type { ModelContext } from './model.ts';

/** Calls back after `ms`. With 0, the callback runs on the next clock tick, never synchronously. */
export const scheduleAfter = ({ clock }: Pick<ModelContext, 'clock'>, ms: number, callback: () => void): (() => void) =>
  clock.after(ms, callback);

/**
 * Runs an action in a Region after `ms`. If the Region is unreachable at that point, the action waits until it
 * recovers.
 */
export const scheduleInRegion = (
  context: ModelContext,
  { region, ms }: { region: string; ms: number },
  action: () => void,
): void =>
  void scheduleAfter(context, ms, () =>
    onNetworkCondition(context, () => !context.network.isUnreachable(region), action),
  );
