import { AwsError } from '../aws/service.ts';
import type { Clock } from '../clock.ts';
import type { FunctionSpec } from './ports.ts';

/** In milliseconds. May be changed at run time. */
export interface Idleness {
  /** After this time without an invocation, Lambda deactivates a function in a VPC. */
  inactiveAfterMs: number;
  /** From the invocation that wakes a function until the function runs again. */
  wakingMs: number;
}

/**
 * Inactive after 14 days: https://docs.aws.amazon.com/lambda/latest/dg/configuration-vpc.html. A network interface takes
 * "about a minute": https://docs.aws.amazon.com/lambda/latest/dg/functions-states.html
 */
const usualIdleness: Readonly<Idleness> = { inactiveAfterMs: 14 * 24 * 3_600_000, wakingMs: 60_000 };

/** The states `Inactive` and `Pending` of functions. A function counts as invoked when it is deployed. */
export const createDormancy = (clock: Clock) => {
  const idleness: Idleness = { ...usualIdleness };
  /** When each function last ran, or when it will be awake. */
  const activeAt = new WeakMap<FunctionSpec, number | 'inactive'>();
  return {
    idleness,
    deployed: (spec: FunctionSpec): void => void activeAt.set(spec, clock.now()),
    deactivate: (spec: FunctionSpec): void => void activeAt.set(spec, 'inactive'),
    /** Notes an invocation. Throws if the function is inactive, which wakes it, or is still waking. */
    admit: (spec: FunctionSpec): void => {
      const now = clock.now();
      const last = activeAt.get(spec) ?? now;
      const isInactive = last === 'inactive' || (spec.inVpc && now - last >= idleness.inactiveAfterMs);
      const at = isInactive ? now + idleness.wakingMs : Math.max(last, now);
      activeAt.set(spec, at);
      if (at > now) throw notReady(spec);
    },
  };
};

/** https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html#API_Invoke_Errors */
const notReady = ({ inVpc }: FunctionSpec): AwsError =>
  inVpc
    ? new AwsError('ResourceNotReadyException', 'The function is inactive, and its VPC connection is being restored.', {
        status: 502,
        members: { Type: 'Service' },
      })
    : new AwsError('CodeArtifactUserPendingException', 'The function is being initialized.', {
        status: 409,
        members: { Type: 'User' },
      });
