import type { Network } from '../network.ts';

/**
 * Calls back as soon as `condition` is true, either immediately or after a network change. The returned function
 * cancels the wait.
 */
export const onNetworkCondition = (
  { network }: { readonly network: Pick<Network, 'onChange'> },
  condition: () => boolean,
  callback: () => void,
): (() => void) => {
  if (condition()) {
    callback();
    return () => {};
  }
  const stop = network.onChange(() => {
    if (!condition()) return;
    stop();
    callback();
  });
  return stop;
};
