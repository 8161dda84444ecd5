import type { Principal } from './aws/service.ts';
import { type Conditions, evaluateIamConditions } from './iam/conditions.ts';
import {
  matchesAction,
  matchesResource,
  type PolicyDocument,
  parsePolicyDocument,
  type Statement,
} from './iam/policy.ts';

/**
 * The access that a request requires. Every resource must be allowed. `conditions` contains the request's condition
 * keys and values.
 */
export interface Access {
  readonly action: string;
  readonly resources: readonly string[];
  readonly conditions?: Conditions;
  /** Whether ElastiCache checks this access for its caller, who does not make the request. */
  readonly isIndirect?: boolean;
}

export type AuthorizationResult =
  | { readonly allowed: true }
  | {
      readonly allowed: false;
      /** The end of AWS's error message: "because no identity-based policy allows the ssm:GetParameter action". */
      readonly reason: string;
      /** The resource that was denied. */
      readonly resource: string;
    };

export type Authorize = (principal: Principal, access: Access) => AuthorizationResult;

/** A deployed role. */
interface Role {
  readonly arn: string;
  readonly policies: readonly PolicyDocument[];
  /** The trust policy. The sandbox stores it for checks, but does not evaluate it on each call. */
  readonly trust: PolicyDocument | undefined;
  /** The AWS principals that the trust policy allows, such as an account's root. */
  readonly trustedArns: readonly string[];
  readonly tags: Readonly<Record<string, string>>;
}

/** Statements that were removed from a role's policies. */
interface RemovedStatements {
  readonly statements: readonly Statement[];
  /** Restores the role's original policies. */
  readonly restore: () => void;
}

/** The account's roles and their permissions. */
export interface Iam {
  /**
   * Attaches a policy. The first policy creates the role. A malformed document throws an error that includes the
   * location.
   */
  allow(roleArn: string, document: unknown): void;
  trust(roleArn: string, document: unknown): void;
  /** Replaces a role's tags. */
  tag(roleArn: string, tags: Role['tags']): void;
  /** Deletes a role and its policies. Credentials that were issued for it lose all permissions. */
  remove(roleArn: string): void;
  /** Removes the matching statements from a role's policies, to test what breaks without them. */
  withdraw(roleArn: string, matches: (statement: Statement) => boolean): RemovedStatements;
  role(roleArn: string): Role | undefined;
  roles(): readonly Role[];
  /**
   * Evaluates identity-based policies only. Administrators are always allowed, and a role that does not exist is always
   * denied.
   */
  readonly authorize: Authorize;
}

interface RoleState {
  policies: PolicyDocument[];
  trust: Role['trust'];
  trustedArns: Role['trustedArns'];
  tags: Role['tags'];
}

export const createIam = (): Iam => {
  const roles = new Map<string, RoleState>();
  const getOrCreateRole = (arn: string): RoleState => {
    const role = roles.get(arn) ?? { policies: [], trust: undefined, trustedArns: [], tags: {} };
    roles.set(arn, role);
    return role;
  };
  const toRole = ([arn, state]: [string, RoleState]): Role => ({ arn, ...state });
  return {
    allow: (arn, document) => {
      const statements = parsePolicyDocument(document, `policy of ${arn}`);
      getOrCreateRole(arn).policies.push(statements);
    },
    trust: (arn, document) => {
      const role = getOrCreateRole(arn);
      role.trust = parsePolicyDocument(document, `trust policy of ${arn}`);
      role.trustedArns = [Object(document).Statement]
        .flat()
        .flatMap(({ Effect, Principal }) => (Effect === 'Allow' ? (Principal?.AWS ?? []) : []));
    },
    tag: (arn, tags) => {
      getOrCreateRole(arn).tags = tags;
    },
    remove: (arn) => void roles.delete(arn),
    withdraw: (arn, matches) => {
      const role = getOrCreateRole(arn);
      const originalPolicies = role.policies;
      role.policies = originalPolicies.map((statements) => statements.filter((statement) => !matches(statement)));
      const restore = () => {
        role.policies = originalPolicies;
      };
      return { statements: originalPolicies.flat().filter(matches), restore };
    },
    role: (arn) => {
      const role = roles.get(arn);
      return role && toRole([arn, role]);
    },
    roles: () => [...roles].map(toRole),
    authorize: (principal, access) => {
      if (principal.kind === 'administrator') return { allowed: true };
      const statements = getStatementsForAction(roles.get(principal.roleArn)?.policies, access.action);
      const resources = access.resources.length > 0 ? access.resources : ['*'];
      const denials = resources.map((resource) => findDenial(statements, access, resource));
      return denials.find((denial) => denial !== undefined) ?? { allowed: true };
    },
  };
};

/**
 * Caches statements by a role's policy list and then by action, because a role requests the same few actions
 * repeatedly.
 */
const statementCache = new WeakMap<
  readonly PolicyDocument[],
  { count: number; statements: Map<string, Statement[]> }
>();

/** Returns the statements that apply to an action, regardless of their resources and conditions. */
const getStatementsForAction = (
  policies: readonly PolicyDocument[] | undefined,
  action: string,
): readonly Statement[] => {
  if (!policies) return [];
  const cached = statementCache.get(policies);
  // Policy lists are append-only and policies are immutable, so an equal count means that the cache is current.
  const cacheEntry = cached?.count === policies.length ? cached : { count: policies.length, statements: new Map() };
  statementCache.set(policies, cacheEntry);
  const statements =
    cacheEntry.statements.get(action) ?? policies.flat().filter((statement) => coversAction(statement, action));
  cacheEntry.statements.set(action, statements);
  return statements;
};

/** An explicit deny takes precedence over any allow, and the default is an implicit deny. */
const findDenial = (
  statements: readonly Statement[],
  access: Access,
  resource: string,
): AuthorizationResult | undefined => {
  let isAllowed = false;
  for (const statement of statements) {
    if (!coversResource(statement, access, resource)) continue;
    const conditionResult = evaluateIamConditions(statement.conditions, access.conditions ?? {});
    // An unsupported operator could either allow or deny, so the request is denied with that reason.
    if (typeof conditionResult === 'object')
      return { allowed: false, resource, reason: `because ${conditionResult.unknown}` };
    if (!conditionResult) continue;
    if (statement.effect === 'Deny')
      return { allowed: false, resource, reason: 'with an explicit deny in an identity-based policy' };
    isAllowed = true;
  }
  if (isAllowed) return undefined;
  const reason = `because no identity-based policy allows the ${access.action} action`;
  return { allowed: false, resource, reason };
};

const coversAction = ({ actions }: Statement, action: string): boolean =>
  actions.patterns.some((pattern) => matchesAction(pattern, action)) !== actions.negated;

const coversResource = ({ resources }: Statement, { conditions = {} }: Access, resource: string): boolean =>
  resources.patterns.some((pattern) => matchesResource(pattern, resource, conditions)) !== resources.negated;
