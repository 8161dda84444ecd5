import { route53Place } from '../network.ts';
import { listen } from './front/http-server.ts';
import type { Front, FrontOptions } from './front/options.ts';
import {
  connectionReset,
  type DeliveredOutcome,
  endpointFor,
  type ParsedCall,
  parseCall,
  respond,
  type ServiceEndpoint,
  StaleAnswers,
  silence,
} from './front/parse-call.ts';
import { type CallContext, type Outcome, perform } from './front/perform.ts';
import { describeCall, describeGivingUp, invocationOf, scopeOf, unaddressed } from './front/request.ts';
import { badToken } from './protocols/refusals.ts';
import type { WireRequest, WireResponse } from './protocols/wire.ts';
import type { Place, Service } from './service.ts';

export type { AskedCall, Front, FrontOptions, Listening, ServiceAnswer } from './front/options.ts';

/**
 * Global services have a single endpoint. This maps each one to the Region that its requests are signed for and served
 * from.
 */
const GLOBAL_SERVICE_REGIONS: Readonly<Record<string, string>> = { route53: 'us-east-1' };

/** Returns the Region whose endpoint serves this service's clients in `region`. */
export const answeringRegion = (service: string, region: string): string => GLOBAL_SERVICE_REGIONS[service] ?? region;

/** Builds the front end, which is the single entry point for every AWS request in the sandbox. */
export const createFront = (options: FrontOptions): Front => {
  const { network, history, account, clock } = options;
  const services = new Map<string, Service>(options.services.map((service) => [service.id, service]));
  const { regions } = network;
  const answers = new StaleAnswers<WireResponse>();
  const outputs = new StaleAnswers<unknown>();
  let requests = 0;

  const addressOf = (request: WireRequest) => {
    const scope = scopeOf(request);
    return scope && { ...scope, region: GLOBAL_SERVICE_REGIONS[scope.service] ?? scope.region };
  };

  const arrive = () => {
    requests += 1;
    return { sentAt: clock.now(), requestId: `00000000-0000-4000-8000-${String(requests).padStart(12, '0')}` };
  };

  /** Identifies the service, operation and caller of a request, for its history entry. */
  const receive = async (request: WireRequest, from: Place) => {
    const { sentAt, requestId } = arrive();
    const address = addressOf(request);
    const service = services.get(address?.service ?? '');
    if (!address || !service)
      return { response: unaddressed(request, { address, services: [...services.keys()], requestId }) };
    const principal = options.credentials.get(address.accessKeyId) ?? { kind: 'administrator' };
    const endpoint = endpointFor(service, request);
    const parsed = await parseCall(endpoint, request);
    const operation = parsed.name;
    const caller = { from, principal, account, invocation: invocationOf(request) };
    const called = { service: service.id, operation, region: address.region, requestId, sentAt };
    const context: CallContext = { ...called, ...caller };
    return { endpoint, parsed, context };
  };

  const noteFor =
    ({ parsed, context }: Pick<Received, 'parsed' | 'context'>) =>
    (outcome: string, more?: { readonly cause?: unknown; readonly delivered: Outcome }): void =>
      history.append(describeCall(context, { input: parsed.input, outcome, ...more }));

  /** Executes a call and returns the outcome that reaches the caller. If none does, the promise hangs or rejects. */
  const settle = async (received: Received, signal: AbortSignal | undefined): Promise<DeliveredOutcome> => {
    const { context } = received;
    const { from } = context;
    const note = noteFor(received);
    const waitInVain = (): Promise<never> => {
      signal?.addEventListener('abort', () => history.append(describeGivingUp(context, clock.now())), { once: true });
      return silence(signal);
    };
    /**
     * Waits until the network path is restored, then rejects with ECONNRESET because the peer has dropped the
     * connection.
     */
    const waitForNetwork = async (): Promise<never> => {
      const isOpen = () =>
        network.reaches(from, placeOf(context), 'api') && network.reaches(placeOf(context), from, 'api');
      let stop = (): void => {};
      const opened = new Promise<never>((_, reject) => {
        stop = network.onChange(() => isOpen() && reject(connectionReset()));
      });
      return await Promise.race([waitInVain(), opened]).finally(stop);
    };

    if (!regions.includes(context.region)) {
      const error = badToken(
        context.service,
        `The sandbox has no Region ${context.region}; it has ${regions.join(', ')}.`,
      );
      return { kind: 'refusal', error };
    }
    if (!network.reaches(from, placeOf(context), 'api')) {
      note('Unreachable');
      return waitForNetwork();
    }
    const outcome = await perform(options, received);
    const isLost = !network.reaches(placeOf(context), from, 'api');
    if (outcome.kind === 'silence' || isLost) {
      note('NeverAnswered');
      return isLost ? waitForNetwork() : waitInVain();
    }
    if (outcome.kind === 'reset') {
      note('ConnectionReset');
      throw connectionReset();
    }
    return outcome;
  };

  const handle: Front['handle'] = async (request, from, { signal } = {}) => {
    const received = await receive(request, from);
    if (received.response) return received.response;
    const outcome = await settle(received, signal);
    const { endpoint, parsed, context } = received;
    const note = noteFor(received);
    const { response, code, cause } = respond(endpoint, parsed, { outcome, requestId: context.requestId });
    note(code, { cause, delivered: outcome });
    if (outcome.kind !== 'answer') return response;
    const { truncated, staleMs } = outcome;
    const told = answers.exchange(context, { input: parsed.input, response, ...(staleMs && { staleMs }) });
    return truncated ? halfOf(told) : told;
  };

  const ask: Front['ask'] = async (
    { service: id, operation, region, input, accessKeyId, invocation },
    from,
    how = {},
  ) => {
    const service = services.get(id);
    if (!service) throw new Error(`the sandbox has no service ${id}`);
    const principal = options.credentials.get(accessKeyId) ?? { kind: 'administrator' };
    const called = { service: service.id, operation, region: GLOBAL_SERVICE_REGIONS[id] ?? region, ...arrive() };
    const context: CallContext = { ...called, from, principal, account, invocation };
    const parsed = { name: operation, operation: undefined, input, refusal: undefined };
    const outcome = await settle({ endpoint: { service }, parsed, context }, how.signal);
    noteFor({ parsed, context })(outcome.kind === 'answer' ? 'OK' : outcome.error.code, { delivered: outcome });
    if (outcome.kind === 'answer' && !outcome.truncated)
      return { output: outputs.exchange(context, { input, response: outcome.output, staleMs: outcome.staleMs }) };
    const say = async (request: WireRequest): Promise<WireResponse> => {
      const endpoint = endpointFor(service, request);
      const asked = await parseCall(endpoint, request);
      const { response } = respond(endpoint, asked, { outcome, requestId: context.requestId });
      return outcome.kind === 'answer' ? halfOf(response) : response;
    };
    return { say };
  };

  const reachable: Front['reachable'] = ({ service, region: named }, from) => {
    const region = GLOBAL_SERVICE_REGIONS[service] ?? named;
    return !regions.includes(region) || network.reaches(from, placeOf({ service, region }), 'api');
  };

  return {
    handle,
    ask,
    connects: (request, from) => {
      const address = addressOf(request);
      return !address || reachable(address, from);
    },
    reachable,
    listen: (address) => listen({ handle }, { ...address, places: network.places, now: clock.now }),
  };
};

/** A parsed call. The endpoint only includes a protocol if the call arrived serialised. */
interface Received {
  readonly endpoint: Pick<ServiceEndpoint, 'service'>;
  readonly parsed: ParsedCall;
  readonly context: CallContext;
}

const halfOf = (response: WireResponse): WireResponse => ({
  ...response,
  body: response.body.subarray(0, response.body.length >> 1),
});

/**
 * Returns the network location of a service: its Region, except for the Route 53 control plane, which is a separate
 * location.
 */
const placeOf = ({ service, region }: { service: string; region: string }): Place =>
  service === 'route53' ? route53Place : region;
