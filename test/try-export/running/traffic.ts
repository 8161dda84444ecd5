import { toBytes, toText, type WireResponse } from '../../../sandbox/aws/protocols/wire.ts';
import { answerNetworkQuery } from '../../../sandbox/lambda/network.ts';
import { type Call, forward } from '../emulated-aws.ts';
import type { Caches } from './caches.ts';
import { callerHeader, networkPath } from './protocol.ts';
import type { Zone } from './zone.ts';

export const isDenial = ({ status, body }: WireResponse): boolean =>
  status >= 400 && /AccessDenied|AuthorizationError|not authorized/.test(toText(body));

/**
 * The emulator lacks Route 53's record protections, and would authorise the call as `GetHostedZone`. The call fails
 * instead, and a run continues without knowing whether its record is protected.
 */
const isUnsupported = ({ url }: Call): boolean => url.pathname.endsWith('/rrsetprotection');
const unsupported: WireResponse = {
  status: 400,
  headers: {},
  body: toBytes('<ErrorResponse><Error><Code>UnknownOperation</Code></Error></ErrorResponse>'),
};

/** Passes each call to the emulator, unless an outage drops it, and records what the emulator decided. */
export const createTraffic = ({ port, caches, zone }: { port: number; caches: Caches; zone: Zone }) => {
  const { network, redis } = caches;
  const failure = Promise.withResolvers<never>();
  // The next step reports a failure between two steps.
  failure.promise.catch(() => {});
  const traffic = {
    /** The functions' calls that the emulator authorised. */
    authorised: [] as Call[],
    /** Rejects at the first call that is denied, or that our ElastiCache cannot answer. */
    failure: failure.promise,
    /** The subjects of the messages that SNS accepted. */
    pages: [] as string[],
    /** A step can drop further calls. */
    drops: (_: Call): boolean => false,
    handle: async (call: Call): Promise<WireResponse | undefined> => {
      const from = call.headers[callerHeader] ?? 'outside';
      if (call.path === networkPath) return answerQuery(call, from);
      // The record can move only while Route 53 is up, so it does not fail with us-east-1 here.
      if (!network.reaches(from, call.service === 'route53' ? from : call.region) || traffic.drops(call)) return;
      if (isUnsupported(call)) return unsupported;
      const response = await forward(port, call);
      if (isDenial(response)) {
        failure.reject(new Error(`a call was denied. ${readMessage(response)}`));
        return response;
      }
      if (from !== 'outside') traffic.authorised.push(call);
      if (call.service === 'elasticache' && response.status === 204)
        return caches.answer(call, from).catch((error) => void failure.reject(error));
      if (response.status === 200) await applyEffects(call);
      return response;
    },
  };

  const answerQuery = ({ body }: Call, region: string): WireResponse | undefined => {
    const ports = { network, resolve: zone.resolver.resolve, addressFor: redis.addressFor };
    const reply = answerNetworkQuery(ports, { origin: { region, inVpc: true }, query: JSON.parse(toText(body)) });
    return reply.kind === 'silence' ? undefined : { status: 200, headers: {}, body: toBytes(JSON.stringify(reply)) };
  };

  const applyEffects = async ({ service, action, method, body }: Call): Promise<void> => {
    if (service === 'route53' && method === 'POST') await zone.propagate();
    if (action === 'Publish') traffic.pages.push(`${new URLSearchParams(toText(body)).get('Subject')}`);
  };
  return traffic;
};

export type Traffic = ReturnType<typeof createTraffic>;

/** The message of a denial names the role and the action. */
const readMessage = ({ body }: WireResponse): string => /User: [^<"]+/.exec(toText(body))?.[0] ?? toText(body);
