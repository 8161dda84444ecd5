import type { Principal, ServiceId } from '../aws/service.ts';
import type { Access, AuthorizationResult, Authorize } from '../iam.ts';
import { backupPermissions } from './actions/backups.ts';
import { ecsPermissions } from './actions/containers.ts';
import { getViaServiceCondition, type PermissionRow } from './actions/row.ts';
import { runtimePermissions } from './actions/runtime.ts';
import { serverlessPermissions } from './actions/serverless.ts';
import { storagePermissions } from './actions/stores.ts';
import type { Conditions } from './conditions.ts';

/** The permissions table, keyed by service and operation. An operation without a row is denied. */
const permissionTable: Readonly<Record<string, PermissionRow>> = {
  ...storagePermissions,
  ...backupPermissions,
  ...serverlessPermissions,
  ...ecsPermissions,
  ...runtimePermissions,
};

/** The details of a call that the table needs. */
export interface IamCallContext {
  readonly service: ServiceId;
  readonly operation: string;
  readonly region: string;
  readonly account: string;
  readonly principal: Principal;
  /** Finds the state machine that is waiting for a task token, if any. */
  readonly findStateMachine?: ((taskToken: string) => string | undefined) | undefined;
}

/** Lists all the permissions that a call requires. Undefined if the table has no row for the operation. */
export const listRequiredAccess = (call: IamCallContext, input: unknown): readonly Access[] | undefined => {
  const requirements = permissionTable[`${call.service}:${call.operation}`]?.(Object(input), call);
  if (!requirements) return undefined;
  const resources = requirements.filter((requirement) => typeof requirement === 'string');
  const defaultAccess: readonly Access[] = resources.length > 0 ? [{ action: getDefaultAction(call), resources }] : [];
  const otherAccess = requirements.filter((requirement) => typeof requirement !== 'string');
  return [...defaultAccess, ...otherAccess].map((requirement) => ({
    ...requirement,
    conditions: { ...getCommonConditions(call), ...requirement.conditions },
  }));
};

/** Returns the IAM action that has the same name as the operation. */
const getDefaultAction = ({ service, operation }: IamCallContext): string =>
  `${{ monitoring: 'cloudwatch', sns: 'SNS' }[String(service)] ?? service}:${operation}`;

/** Authorises a call. Also returns a function that checks whether its first action is allowed on another resource. */
export const authorizeCall = (authorize: Authorize, call: IamCallContext, input: unknown) => {
  const accesses = listRequiredAccess(call, input);
  const verdict = accesses ? authorizeAll(authorize, call, accesses) : authorizeUnlisted(call);
  const firstAccess = accesses?.[0];
  const allows = (resource: string, action = firstAccess?.action): boolean => {
    if (!firstAccess || !action) return true;
    const conditions = { ...firstAccess.conditions, ...(action.startsWith('kms:') && getViaServiceCondition(call)) };
    return authorize(call.principal, { action, resources: [resource], conditions }).allowed;
  };
  return { verdict, allows };
};

type Denial = Extract<AuthorizationResult, { allowed: false }> & { readonly action: string };

const authorizeAll = (
  authorize: Authorize,
  call: IamCallContext,
  accesses: readonly Access[],
): { allowed: true } | Denial => {
  for (const access of accesses) {
    const verdict = authorize(call.principal, access);
    if (!verdict.allowed) return { ...verdict, action: access.action };
  }
  return { allowed: true };
};

const authorizeUnlisted = (call: IamCallContext): { allowed: true } | Denial => {
  if (call.principal.kind === 'administrator') return { allowed: true };
  const action = getDefaultAction(call);
  const reason = `because the sandbox's action table (sandbox/iam/actions) has no row for ${action}`;
  return { allowed: false, action, resource: '*', reason };
};

/**
 * The condition keys that every request has. `aws:SecureTransport` is true even though the sandbox uses HTTP, because
 * real functions always use TLS.
 */
const getCommonConditions = ({ region, account, principal }: IamCallContext): Conditions => ({
  'aws:RequestedRegion': region,
  'aws:SecureTransport': 'true',
  'aws:PrincipalAccount': account,
  'aws:PrincipalIsAWSService': 'false',
  'aws:ViaAWSService': 'false',
  ...(principal.kind === 'role' ? { 'aws:PrincipalArn': principal.roleArn, 'aws:PrincipalType': 'AssumedRole' } : {}),
});
