import type { Principal, ServiceId } from '../aws/service.ts';
import type { Access, Authorize, Verdict } from '../iam.ts';
import { backups } from './actions/backups.ts';
import { containers } from './actions/containers.ts';
import { type Row, viaService } from './actions/row.ts';
import { runtime } from './actions/runtime.ts';
import { serverless } from './actions/serverless.ts';
import { stores } from './actions/stores.ts';
import type { Conditions } from './conditions.ts';

/** The permissions table, keyed by service and operation. An operation without a row is denied. */
const rows: Readonly<Record<string, Row>> = { ...stores, ...backups, ...serverless, ...containers, ...runtime };

/** The details of a call that the table needs. */
export interface Site {
  readonly service: ServiceId;
  readonly operation: string;
  readonly region: string;
  readonly account: string;
  readonly principal: Principal;
  /** Finds the state machine that is waiting for a task token, if any. */
  readonly stateMachineOf?: ((taskToken: string) => string | undefined) | undefined;
}

/** Lists all the permissions that a call requires. Undefined if the table has no row for the operation. */
export const accessOf = (site: Site, input: unknown): readonly Access[] | undefined => {
  const needs = rows[`${site.service}:${site.operation}`]?.(Object(input), site);
  if (!needs) return undefined;
  const resources = needs.filter((need) => typeof need === 'string');
  const own: readonly Access[] = resources.length > 0 ? [{ action: actionOf(site), resources }] : [];
  const others = needs.filter((need) => typeof need !== 'string');
  return [...own, ...others].map((need) => ({ ...need, conditions: { ...common(site), ...need.conditions } }));
};

/** Returns the IAM action that has the same name as the operation. */
const actionOf = ({ service, operation }: Site): string =>
  `${{ monitoring: 'cloudwatch', sns: 'SNS' }[String(service)] ?? service}:${operation}`;

/** Authorises a call. Also returns a function that checks whether its first action is allowed on another resource. */
export const judge = (authorize: Authorize, site: Site, input: unknown) => {
  const accesses = accessOf(site, input);
  const verdict = accesses ? verdictOf(authorize, site, accesses) : notInTable(site);
  const first = accesses?.[0];
  const allows = (resource: string, action = first?.action): boolean => {
    if (!first || !action) return true;
    const conditions = { ...first.conditions, ...(action.startsWith('kms:') && viaService(site)) };
    return authorize(site.principal, { action, resources: [resource], conditions }).allowed;
  };
  return { verdict, allows };
};

type Refusal = Extract<Verdict, { allowed: false }> & { readonly action: string };

const verdictOf = (authorize: Authorize, site: Site, accesses: readonly Access[]): { allowed: true } | Refusal => {
  for (const access of accesses) {
    const verdict = authorize(site.principal, access);
    if (!verdict.allowed) return { ...verdict, action: access.action };
  }
  return { allowed: true };
};

const notInTable = (site: Site): { allowed: true } | Refusal => {
  if (site.principal.kind === 'administrator') return { allowed: true };
  const action = actionOf(site);
  const reason = `because the sandbox's action table (sandbox/iam/actions) has no row for ${action}`;
  return { allowed: false, action, resource: '*', reason };
};

/**
 * The condition keys that every request has. `aws:SecureTransport` is true even though the sandbox uses HTTP, because
 * real functions always use TLS.
 */
const common = ({ region, account, principal }: Site): Conditions => ({
  'aws:RequestedRegion': region,
  'aws:SecureTransport': 'true',
  'aws:PrincipalAccount': account,
  'aws:PrincipalIsAWSService': 'false',
  'aws:ViaAWSService': 'false',
  ...(principal.kind === 'role' ? { 'aws:PrincipalArn': principal.roleArn, 'aws:PrincipalType': 'AssumedRole' } : {}),
});
