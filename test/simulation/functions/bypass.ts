import { ReadableStream } from 'node:stream/web';
import type { Deadlines } from '../../../functions/middleware/transport.ts';
import type { DirectCall, DirectCallResult, Gateway } from '../../../sandbox/aws/front.ts';
import { toText } from '../../../sandbox/aws/protocols/wire.ts';
import type { Place } from '../../../sandbox/aws/service.ts';
import type { Clock } from '../../../sandbox/clock.ts';
import { toHttpResponse, wireRequest, withinDeadlines } from '../../support/direct-transport.ts';
import type { Sent } from './sending.ts';

/** Makes an AWS call without the SDK, with the client's deadlines. Rejects as the transport would. */
export type Ask = (call: DirectCall, deadlines: Deadlines) => Promise<DirectCallResult>;

export const askFrom =
  (from: Place, { front, clock }: { readonly front: () => Gateway; readonly clock: Clock }): Ask =>
  (call, { connectionTimeout, requestTimeout }) => {
    const connecting = front().reachable(call, from) ? undefined : connectionTimeout;
    const work = (signal: AbortSignal) => front().callDirectly(call, from, { signal });
    return withinDeadlines(work, { clock, connecting, whole: requestTimeout });
  };

/**
 * The SDK's errors for missing resources, by command and message. Every check of a backed-up cache asks for clusters
 * that do not exist, and the SDK never retries such a call, so it parses each of these errors only once.
 */
const notFoundErrors = new Map<string, unknown>();

/**
 * Returns what the SDK would, for a call whose first attempt is made without it. If that attempt fails, the SDK gets
 * its result, and decides whether to retry.
 */
export const finishCall = async (
  { command, send }: Pick<Sent, 'command' | 'send'>,
  attempt: Promise<DirectCallResult>,
): Promise<unknown> => {
  let result: DirectCallResult;
  try {
    result = await attempt;
  } catch (error) {
    return await send({ told: () => Promise.reject(error) });
  }
  if ('output' in result) return withBody(result.output);

  const { error, toResponse } = result;
  const key = `${command.constructor.name} ${error?.code} ${error?.message}`;
  if (notFoundErrors.has(key)) throw notFoundErrors.get(key);
  try {
    return await send({ told: async (request) => toHttpResponse(request, await toResponse(wireRequest(request))) });
  } catch (sdkError) {
    if (error?.code.includes('NotFound') && Object(sdkError).name === error.code)
      notFoundErrors.set(key, Object.freeze(sdkError));
    throw sdkError;
  }
};

/** Gives an S3 object's bytes the methods of the SDK's stream. */
const withBody = (output: unknown): unknown => {
  const { Body: bytes } = Object(output);
  if (!(bytes instanceof Uint8Array)) return output;
  const Body = {
    transformToString: async () => toText(bytes),
    transformToByteArray: async () => Uint8Array.from(bytes),
    transformToWebStream: () => ReadableStream.from([bytes]),
  };
  return { ...Object(output), Body };
};
