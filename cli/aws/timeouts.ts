import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import type { HttpRequest } from '@smithy/core/protocols';
import { NodeHttpHandler, type NodeHttpHandlerOptions } from '@smithy/node-http-handler';
import type { Deadlines, Transport } from '../../functions/middleware/transport.ts';
import type { CallResult } from '../../functions/views.ts';

/**
 * Returns the result of a call, or `dark` (unreachable) if it times out. Once `shouldWait` returns false, a slow target
 * gets no more time than a silent one.
 */
export type WithTimeout = <T>(
  target: string,
  call: Promise<CallResult<T>>,
  shouldWait?: (target: string) => boolean,
) => Promise<CallResult<T>>;

const silentMs = 2500;
const slowMs = 15_000;
const pollMs = 500;

/** How long a Region that has used up `slowMs` gets only `silentMs`, so that a hanging service delays gdf only once. */
const backoffMs = 60_000;

/** `now` counts only the time in which gdf is idle. While it is busy, requests are unsent and responses are unread. */
const idleClock = {
  now: (): number => performance.eventLoopUtilization().idle,
  sleep: (ms: number): Promise<void> => setTimeout(ms, undefined, { ref: false }),
};

const toTimeoutResult = (target: string, seconds: number) =>
  ({ outcome: 'dark', detail: `${target} did not respond within ${seconds} s` }) as const;

/** Applies the same timeout to every call. */
export const createCallTimeout =
  (seconds: number): WithTimeout =>
  (target, call) =>
    Promise.race([call, setTimeout(seconds * 1000, toTimeoutResult(target, seconds), { ref: false })]);

/**
 * The timeouts without `--timeout`. A Region gets `silentMs`, or up to `slowMs` if it has recently responded to any
 * call. `showWaiting` shows a message until the function that it returns is called.
 */
export const createAdaptiveTimeouts = (showWaiting: (message: string) => () => void, clock = idleClock) => {
  const [respondedAt, gaveUpAt] = [new Map<string, number>(), new Map<string, number>()];
  const deservesMoreTime = (target: string): boolean =>
    clock.now() - (respondedAt.get(target) ?? -Infinity) < slowMs &&
    clock.now() - (gaveUpAt.get(target) ?? -Infinity) > backoffMs;

  /** Returns undefined if the call is still pending after `minMs`, and `shouldExtend` denies it more time. */
  const race = async <T>(call: Promise<T>, minMs: number, shouldExtend: () => boolean): Promise<T | undefined> => {
    const start = clock.now();
    for (let ms = 0; ms < minMs || (ms < slowMs && shouldExtend()); ms = clock.now() - start) {
      const result = await Promise.race([call, clock.sleep(ms < minMs ? minMs - ms : pollMs)]);
      if (result) return result;
    }
    return undefined;
  };

  const withTimeout: WithTimeout = async (target, call, shouldWait = () => true) => {
    const start = clock.now();
    let hideWaiting: (() => void) | undefined;
    // A caller that will not wait is in a hurry, so the time in which gdf is busy counts too.
    const cutOff = clock
      .sleep(silentMs)
      .then(() => (shouldWait(target) ? call : toTimeoutResult(target, silentMs / 1000)));
    const result = await race(Promise.race([call, cutOff]), silentMs, () => {
      if (!deservesMoreTime(target) || !shouldWait(target)) return false;
      hideWaiting ??= showWaiting(`${target} is responding slowly. Waiting up to ${slowMs / 1000} s.`);
      return true;
    });
    hideWaiting?.();
    if (result) return result;
    if (hideWaiting && shouldWait(target)) gaveUpAt.set(target, clock.now());
    return toTimeoutResult(target, hideWaiting ? Math.round((clock.now() - start) / 1000) : silentMs / 1000);
  };

  /** Replaces the SDK's request timeout, which is fixed before it is known whether the Region is alive. */
  const adaptTransport =
    (getOptions: (deadlines: Deadlines) => NodeHttpHandlerOptions): Transport =>
    ({ connectionTimeout, requestTimeout, maxAttempts }) => {
      const limit = requestTimeout + slowMs;
      const handler = new NodeHttpHandler(
        getOptions({
          connectionTimeout: maxAttempts > 1 ? connectionTimeout : limit,
          requestTimeout: limit,
          maxAttempts,
        }),
      );
      const send = handler.handle.bind(handler);
      handler.handle = async (request, options) => {
        const [target, abort] = [getTarget(request), new AbortController()];
        const call = send(request, { ...options, abortSignal: abort.signal });
        const result = await race(call, Math.max(requestTimeout, silentMs), () => deservesMoreTime(target));
        if (result && result.response.statusCode < 500) respondedAt.set(target, clock.now());
        if (result) return result;
        abort.abort();
        throw Object.assign(new Error(`${target} did not respond`), { name: 'TimeoutError' });
      };
      return handler;
    };

  return { withTimeout, adaptTransport };
};

/** The signature names the Region even if an endpoint is overridden. Route 53 is global, whatever its signature says. */
const getTarget = ({ headers, hostname }: HttpRequest): string => {
  const [, region = hostname, service] =
    /\/\d{8}\/([^/]+)\/([^/]+)\/aws4_request/.exec(headers.authorization ?? '') ?? [];
  return service === 'route53' ? 'Route 53' : region;
};
