import { route53Place } from '../network.ts';
import { type CallContext, handleCall, type Outcome } from './front/handle-call.ts';
import { listen } from './front/http-server.ts';
import type { Gateway, GatewayOptions } from './front/options.ts';
import {
  createConnectionResetError,
  type DeliveredOutcome,
  getServiceEndpoint,
  neverRespond,
  type ParsedCall,
  parseCall,
  respond,
  type ServiceEndpoint,
  StaleResponseCache,
} from './front/parse-call.ts';
import {
  buildUnknownServiceResponse,
  describeAbandonedCall,
  describeCall,
  getInvocationId,
  parseCredentialScope,
} from './front/request.ts';
import { invalidTokenError } from './protocols/common-errors.ts';
import type { WireRequest, WireResponse } from './protocols/wire.ts';
import type { Place, Service } from './service.ts';

export type { DirectCall, DirectCallResult, Gateway, GatewayOptions, GatewayServer } from './front/options.ts';

/**
 * Global services have a single endpoint. This maps each one to the Region that its requests are signed for and served
 * from.
 */
const GLOBAL_SERVICE_REGIONS: Readonly<Record<string, string>> = { route53: 'us-east-1' };

/** Returns the Region whose endpoint serves this service's clients in `region`. */
export const getServingRegion = (service: string, region: string): string => GLOBAL_SERVICE_REGIONS[service] ?? region;

/** Builds the gateway, which is the single entry point for every AWS request in the sandbox. */
export const createGateway = (options: GatewayOptions): Gateway => {
  const { network, history, account, clock } = options;
  const services = new Map<string, Service>(options.services.map((service) => [service.id, service]));
  const { regions } = network;
  const staleResponses = new StaleResponseCache<WireResponse>();
  const outputs = new StaleResponseCache<unknown>();
  let requestCount = 0;

  const getScope = (request: WireRequest) => {
    const scope = parseCredentialScope(request);
    return scope && { ...scope, region: GLOBAL_SERVICE_REGIONS[scope.service] ?? scope.region };
  };

  const createRequestMetadata = () => {
    requestCount += 1;
    return { sentAt: clock.now(), requestId: `00000000-0000-4000-8000-${String(requestCount).padStart(12, '0')}` };
  };

  /** Identifies the service, operation and caller of a request, for its history entry. */
  const receive = async (request: WireRequest, from: Place) => {
    const { sentAt, requestId } = createRequestMetadata();
    const scope = getScope(request);
    const service = services.get(scope?.service ?? '');
    if (!scope || !service)
      return {
        response: buildUnknownServiceResponse(request, { address: scope, services: [...services.keys()], requestId }),
      };
    const principal = options.credentials.get(scope.accessKeyId) ?? { kind: 'administrator' };
    const endpoint = getServiceEndpoint(service, request);
    const parsed = await parseCall(endpoint, request);
    const operation = parsed.name;
    const caller = { from, principal, account, invocation: getInvocationId(request) };
    const callInfo = { service: service.id, operation, region: scope.region, requestId, sentAt };
    const context: CallContext = { ...callInfo, ...caller };
    return { endpoint, parsed, context };
  };

  const createRecorder =
    ({ parsed, context }: Pick<ReceivedCall, 'parsed' | 'context'>) =>
    (outcome: string, details?: { readonly cause?: unknown; readonly delivered: Outcome }): void =>
      history.append(describeCall(context, { input: parsed.input, outcome, ...details }));

  /** Executes a call and returns the outcome that reaches the caller. If none does, the promise hangs or rejects. */
  const executeCall = async (
    receivedCall: ReceivedCall,
    signal: AbortSignal | undefined,
  ): Promise<DeliveredOutcome> => {
    const { context } = receivedCall;
    const { from } = context;
    const record = createRecorder(receivedCall);
    const hangUntilAborted = (): Promise<never> => {
      signal?.addEventListener('abort', () => history.append(describeAbandonedCall(context, clock.now())), {
        once: true,
      });
      return neverRespond(signal);
    };
    /**
     * Waits until the network path is restored, then rejects with ECONNRESET because the peer has dropped the
     * connection.
     */
    const waitForNetwork = async (): Promise<never> => {
      const isOpen = () =>
        network.reaches(from, getServiceLocation(context), 'api') &&
        network.reaches(getServiceLocation(context), from, 'api');
      let stop = (): void => {};
      const reconnection = new Promise<never>((_, reject) => {
        stop = network.onChange(() => isOpen() && reject(createConnectionResetError()));
      });
      return await Promise.race([hangUntilAborted(), reconnection]).finally(stop);
    };

    if (!regions.includes(context.region)) {
      const error = invalidTokenError(
        context.service,
        `The sandbox has no Region ${context.region}; it has ${regions.join(', ')}.`,
      );
      return { kind: 'refusal', error };
    }
    if (!network.reaches(from, getServiceLocation(context), 'api')) {
      record('Unreachable');
      return waitForNetwork();
    }
    const outcome = await handleCall(options, receivedCall);
    const isResponseLost = !network.reaches(getServiceLocation(context), from, 'api');
    if (outcome.kind === 'silence' || isResponseLost) {
      record('NeverAnswered');
      return isResponseLost ? waitForNetwork() : hangUntilAborted();
    }
    if (outcome.kind === 'reset') {
      record('ConnectionReset');
      throw createConnectionResetError();
    }
    return outcome;
  };

  const handle: Gateway['handle'] = async (request, from, { signal } = {}) => {
    const receivedCall = await receive(request, from);
    if (receivedCall.response) return receivedCall.response;
    const outcome = await executeCall(receivedCall, signal);
    const { endpoint, parsed, context } = receivedCall;
    const record = createRecorder(receivedCall);
    const { response, code, cause } = respond(endpoint, parsed, { outcome, requestId: context.requestId });
    record(code, { cause, delivered: outcome });
    if (outcome.kind !== 'answer') return response;
    const { truncated, staleMs } = outcome;
    const deliveredResponse = staleResponses.exchange(context, {
      input: parsed.input,
      response,
      ...(staleMs && { staleMs }),
    });
    return truncated ? truncateResponse(deliveredResponse) : deliveredResponse;
  };

  const callDirectly: Gateway['callDirectly'] = async (
    { service: id, operation, region, input, accessKeyId, invocation },
    from,
    callOptions = {},
  ) => {
    const service = services.get(id);
    if (!service) throw new Error(`the sandbox has no service ${id}`);
    const principal = options.credentials.get(accessKeyId) ?? { kind: 'administrator' };
    const callInfo = {
      service: service.id,
      operation,
      region: GLOBAL_SERVICE_REGIONS[id] ?? region,
      ...createRequestMetadata(),
    };
    const context: CallContext = { ...callInfo, from, principal, account, invocation };
    const parsed = { name: operation, operation: undefined, input, error: undefined };
    const outcome = await executeCall({ endpoint: { service }, parsed, context }, callOptions.signal);
    createRecorder({ parsed, context })(outcome.kind === 'answer' ? 'OK' : outcome.error.code, { delivered: outcome });
    if (outcome.kind === 'answer' && !outcome.truncated)
      return { output: outputs.exchange(context, { input, response: outcome.output, staleMs: outcome.staleMs }) };
    const buildResponse = async (request: WireRequest): Promise<WireResponse> => {
      const endpoint = getServiceEndpoint(service, request);
      const parsedRequest = await parseCall(endpoint, request);
      const { response } = respond(endpoint, parsedRequest, { outcome, requestId: context.requestId });
      return outcome.kind === 'answer' ? truncateResponse(response) : response;
    };
    return { error: outcome.kind === 'refusal' ? outcome.error : undefined, toResponse: buildResponse };
  };

  const isReachable: Gateway['reachable'] = ({ service, region: requestedRegion }, from) => {
    const region = GLOBAL_SERVICE_REGIONS[service] ?? requestedRegion;
    return !regions.includes(region) || network.reaches(from, getServiceLocation({ service, region }), 'api');
  };

  return {
    handle,
    callDirectly,
    connects: (request, from) => {
      const scope = getScope(request);
      return !scope || isReachable(scope, from);
    },
    reachable: isReachable,
    listen: (scope) => listen({ handle }, { ...scope, places: network.places, now: clock.now }),
  };
};

/** A parsed call. The endpoint only includes a protocol if the call arrived serialised. */
interface ReceivedCall {
  readonly endpoint: Pick<ServiceEndpoint, 'service'>;
  readonly parsed: ParsedCall;
  readonly context: CallContext;
}

const truncateResponse = (response: WireResponse): WireResponse => ({
  ...response,
  body: response.body.subarray(0, response.body.length >> 1),
});

/**
 * Returns the network location of a service: its Region, except for the Route 53 control plane, which is a separate
 * location.
 */
const getServiceLocation = ({ service, region }: { service: string; region: string }): Place =>
  service === 'route53' ? route53Place : region;
