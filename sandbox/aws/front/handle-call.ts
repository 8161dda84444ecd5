import { sleep } from '../../clock.ts';
import type { Fault } from '../../faults.ts';
import { authorizeCall } from '../../iam/actions.ts';
import { accessDeniedError, internalFailureError, throttlingError } from '../protocols/common-errors.ts';
import { AwsError, type Call, type Principal } from '../service.ts';
import type { GatewayOptions } from './options.ts';
import type { ParsedCall, ServiceEndpoint } from './parse-call.ts';

/** The outcome of a call at the service. The response can still be lost on its way to the caller. */
export type Outcome =
  | { readonly kind: 'answer'; readonly output: unknown; readonly truncated?: boolean; readonly staleMs?: number }
  | { readonly kind: 'refusal'; readonly error: AwsError; readonly cause?: unknown }
  | { readonly kind: 'silence' }
  | { readonly kind: 'reset' };

export type CallContext = Omit<Call, 'allows'> & {
  /** When the request arrived. */
  readonly sentAt: number;
  /** The request id of the function invocation that made the call, if the request includes it. */
  readonly invocation: string | undefined;
};

interface Request {
  readonly endpoint: Pick<ServiceEndpoint, 'service'>;
  readonly parsed: ParsedCall;
  readonly context: CallContext;
}

/** Authorises and executes one call, injecting any fault that is planned for it. Never throws. */
export const handleCall = async (options: GatewayOptions, { endpoint, parsed, context }: Request): Promise<Outcome> => {
  if (parsed.error) return { kind: 'refusal', error: parsed.error };
  const fault = options.faults?.plan(context);
  if (fault?.kind === 'crash-before') options.crash?.(context, 'now');
  const faultOutcome = injectFaultBefore(fault, context);
  if (faultOutcome) return faultOutcome;
  const { verdict, allows } = authorizeCall(
    options.authorize,
    { ...context, findStateMachine: options.findStateMachine },
    parsed.input,
  );
  if (!verdict.allowed)
    return { kind: 'refusal', error: accessDeniedError(context.service, formatAccessDenied(context, verdict)) };
  const outcome = await invokeOperation(endpoint, parsed, { ...context, allows });
  return injectFaultAfter(options, { fault, context, outcome });
};

const invokeOperation = async (
  endpoint: Request['endpoint'],
  { name, input }: ParsedCall,
  call: Call,
): Promise<Outcome> => {
  try {
    return { kind: 'answer', output: await endpoint.service.operations[name]?.(input, call) };
  } catch (error) {
    if (error instanceof AwsError) return { kind: 'refusal', error };
    return { kind: 'refusal', error: internalFailureError(call.service), cause: error };
  }
};

const injectFaultBefore = (fault: Fault | undefined, context: CallContext): Outcome | undefined => {
  switch (fault?.kind) {
    case 'throttle':
      return { kind: 'refusal', error: throttlingError(context.service) };
    case 'deny':
      return { kind: 'refusal', error: accessDeniedError(context.service, formatInjectedDenial(context)) };
    case '500-before':
      return { kind: 'refusal', error: internalFailureError(context.service) };
    case 'timeout-before':
    case 'crash-before':
      return { kind: 'silence' };
    default:
      return undefined;
  }
};

const injectFaultAfter = async (
  { clock, crash }: GatewayOptions,
  { fault, context, outcome }: { fault: Fault | undefined; context: CallContext; outcome: Outcome },
): Promise<Outcome> => {
  switch (fault?.kind) {
    case '500-after':
      return { kind: 'refusal', error: internalFailureError(context.service) };
    case 'timeout-after':
      return { kind: 'silence' };
    case 'reset':
      return { kind: 'reset' };
    case 'truncated':
      return outcome.kind === 'answer' ? { ...outcome, truncated: true } : outcome;
    case 'stale':
      return outcome.kind === 'answer' ? { ...outcome, staleMs: fault.ms } : outcome;
    case 'crash-after':
      crash?.(context, 'now');
      return { kind: 'silence' };
    case 'crash-after-record':
      crash?.(context, 'after-record');
      return outcome;
    case 'slow':
      await sleep(clock, fault.ms);
      return outcome;
    default:
      return outcome;
  }
};

/** https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot_access-denied.html */
const formatAccessDenied = (
  context: CallContext,
  denial: { action: string; resource: string; reason: string },
): string =>
  `User: ${getCallerArn(context.principal, context.account)} is not authorized to perform: ${denial.action} on resource: ${denial.resource} ${denial.reason}`;

const formatInjectedDenial = (context: CallContext): string =>
  formatAccessDenied(context, {
    action: `${context.service}:${context.operation}`,
    resource: '*',
    reason: 'with an explicit deny in a service control policy',
  });

/** Returns the caller's ARN as it appears in access-denied messages. */
const getCallerArn = (principal: Principal, account: string): string => {
  if (principal.kind === 'administrator') return `arn:aws:iam::${account}:user/administrator`;
  return `arn:aws:sts::${account}:assumed-role/${principal.roleArn.split('/').at(-1)}/${principal.session ?? 'sandbox'}`;
};
