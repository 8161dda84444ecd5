import type { Availability } from '../contract/availability.ts';
import type { CacheTimeout, TestWrite } from '../contract/touch.ts';
import type { CallResult, MemberView } from '../views.ts';
import { valueOrUndefined } from './call-result.ts';

/**
 * What a timeout says about a cache. A security group drops packets, so a lockout of the functions looks like a failed
 * node. A slow command blocks the server, but its machine still accepts connections.
 *
 * Invariant: a timeout never suppresses an outage's first page or affects a promotion, because the application may be
 * locked out too.
 */

type CheckResult = Pick<TestWrite, 'timeout'>;

/** Returns where a check timed out, unless the cluster's status already explains the failure. */
export const findTimeout = (
  check: CheckResult | undefined,
  member?: CallResult<Pick<MemberView, 'status'>>,
): CacheTimeout | undefined => {
  const status = valueOrUndefined(member)?.status ?? 'available';
  return check?.timeout !== 'none' && runningStatuses.includes(status) ? check?.timeout : undefined;
};

const runningStatuses: readonly string[] = ['available', 'modifying', 'snapshotting'];

/** Whether the failure may affect only the functions. */
export const mayBeLockout = ({ timeout }: Pick<Availability, 'timeout'>): boolean =>
  timeout === 'connect' || timeout === 'unknown';

/** Appends the possible cause of a timeout to the description of a failure. Neither ends with a full stop. */
export const withTimeoutCause = (failure: string, timeout: CacheTimeout | undefined): string =>
  timeout === undefined ? failure : `${failure}. ${causes[timeout]}`;

const causes: Readonly<Record<CacheTimeout, string>> = {
  connect: 'Connections time out, so a security group may be blocking the health checks',
  response: 'The cache accepts connections but does not respond, so a slow command may be blocking it',
  unknown: 'A security group may be blocking the health checks, or a slow command may be blocking the cache',
};
