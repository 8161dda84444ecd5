import { AwsError } from '../aws/service.ts';
import type { Clock } from '../clock.ts';
import type { FunctionSpec } from './ports.ts';

/** In milliseconds. May be changed at run time. */
export interface InactivitySettings {
  /** Lambda deactivates a VPC function after this long without an invocation. */
  inactiveAfterMs: number;
  /** Time from the invocation that reactivates a function until the function can run again. */
  reactivationMs: number;
}

/**
 * Inactive after 14 days: https://docs.aws.amazon.com/lambda/latest/dg/configuration-vpc.html. A network interface takes
 * "about a minute": https://docs.aws.amazon.com/lambda/latest/dg/functions-states.html
 */
const defaultInactivity: Readonly<InactivitySettings> = {
  inactiveAfterMs: 14 * 24 * 3_600_000,
  reactivationMs: 60_000,
};

/** Simulates the `Inactive` and `Pending` function states. Deploying a function counts as an invocation. */
export const createInactivityTracker = (clock: Clock) => {
  const settings: InactivitySettings = { ...defaultInactivity };
  /** When each function last ran, or when it will be active again. */
  const activeAt = new WeakMap<FunctionSpec, number | 'inactive'>();
  return {
    idleness: settings,
    deployed: (spec: FunctionSpec): void => void activeAt.set(spec, clock.now()),
    deactivate: (spec: FunctionSpec): void => void activeAt.set(spec, 'inactive'),
    /** Records an invocation. Throws if the function is inactive, which starts reactivating it, or is still pending. */
    admit: (spec: FunctionSpec): void => {
      const now = clock.now();
      const lastActiveAt = activeAt.get(spec) ?? now;
      const isInactive = lastActiveAt === 'inactive' || (spec.inVpc && now - lastActiveAt >= settings.inactiveAfterMs);
      const at = isInactive ? now + settings.reactivationMs : Math.max(lastActiveAt, now);
      activeAt.set(spec, at);
      if (at > now) throw notReadyError(spec);
    },
  };
};

/** https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html#API_Invoke_Errors */
const notReadyError = ({ inVpc }: FunctionSpec): AwsError =>
  inVpc
    ? new AwsError('ResourceNotReadyException', 'The function is inactive, and its VPC connection is being restored.', {
        status: 502,
        members: { Type: 'Service' },
      })
    : new AwsError('CodeArtifactUserPendingException', 'The function is being initialized.', {
        status: 409,
        members: { Type: 'User' },
      });
