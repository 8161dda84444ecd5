import { BlockList } from 'node:net';
import { type Conditions, evaluateIamConditions } from '../../../iam/conditions.ts';
import { matchesAction, matchesResource, parsePolicyDocument, type Statement } from '../../../iam/policy.ts';

interface BucketGrant extends Statement {
  readonly services: readonly string[];
  /** Whether the statement allows any principal, including unsigned requests. */
  readonly isAnonymous: boolean;
}

/**
 * The access that a bucket grants to AWS services and anonymous callers, in addition to the permissions of the
 * account's roles, and the access that it denies to everyone.
 */
export type BucketPolicy = readonly BucketGrant[];

/**
 * Parses a bucket policy. The sandbox honours statements that allow AWS services, or anyone from specific IP addresses,
 * and statements that deny everyone. It ignores a `Deny` for requests without TLS, which never applies in the sandbox.
 * Any other statement throws.
 */
export const parseBucketPolicy = (document: unknown): BucketPolicy => {
  const rawStatements = [Object(document).Statement]
    .flat()
    .map((statement): Record<string, unknown> => Object(statement));
  const statements = parsePolicyDocument(
    { Statement: rawStatements.map(({ Principal: _, ...rest }) => rest) },
    'bucket policy',
  );
  return statements.flatMap((statement, index) => {
    const { Principal } = rawStatements[index] ?? {};
    const services = [Object(Principal).Service ?? []].flat().map(String);
    if (statement.effect === 'Deny' && matchesInsecureTransport(statement)) return [];
    const isEveryone = Principal === '*' || Object(Principal).AWS === '*';
    if (statement.effect === 'Deny' && isEveryone) return [{ ...statement, services: [], isAnonymous: false }];
    const isAnonymous = isEveryone && isRestrictedByIp(statement);
    if (statement.effect === 'Allow' && (services.length > 0 || isAnonymous))
      return [{ ...statement, services, isAnonymous }];
    const summary = `${statement.effect} for ${JSON.stringify(Principal)}`;
    throw new Error(`PolicyDocument: the sandbox does not support statement ${statement.sid ?? index + 1}, ${summary}`);
  });
};

/**
 * Block Public Access rejects a policy that allows anyone, unless its IP ranges are no broader than /8.
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html
 */
const isRestrictedByIp = ({ conditions }: Statement): boolean =>
  conditions.length === 1 &&
  conditions.every(
    ({ operator, key, values }) =>
      `${operator} ${key}` === 'IpAddress aws:SourceIp' && values.every((range) => Number(range.split('/')[1]) >= 8),
  );

const matchesInsecureTransport = ({ conditions }: Statement): boolean =>
  conditions.length === 1 &&
  conditions.every(({ operator, key, values }) => `${operator} ${key} ${values}` === 'Bool aws:SecureTransport false');

/**
 * The condition keys of a request from an AWS service. AWS does not document that such a request includes the source
 * account.
 */
const conditions = { 'aws:SecureTransport': 'true', 'aws:PrincipalIsAWSService': 'true' };

interface AccessRequest {
  readonly action: string;
  readonly resource: string;
}

/** Whether a `Deny` applies to a request with these condition keys. A condition that cannot be evaluated denies. */
export const denies = (policy: BucketPolicy, request: AccessRequest, keys: Conditions): boolean =>
  policy.some(
    (statement) =>
      statement.effect === 'Deny' &&
      matchesRequest(statement, request) &&
      evaluateIamConditions(statement.conditions, keys) !== false,
  );

export const allowsService = (policy: BucketPolicy, service: string, request: AccessRequest): boolean =>
  !denies(policy, request, conditions) &&
  policy.some(
    (statement) =>
      statement.services.includes(service) &&
      matchesRequest(statement, request) &&
      evaluateIamConditions(statement.conditions, conditions) === true,
  );

/** Whether an unsigned request is allowed from this IPv4 address. */
export const allowsAnonymous = (policy: BucketPolicy, address: string, request: AccessRequest): boolean =>
  !denies(policy, request, { 'aws:PrincipalAccount': 'anonymous' }) &&
  policy.some(
    (statement) =>
      statement.isAnonymous &&
      matchesRequest(statement, request) &&
      statement.conditions.every(({ values }) => isInRanges(address, values)),
  );

const matchesRequest = ({ actions, resources }: Statement, { action, resource }: AccessRequest): boolean =>
  actions.patterns.some((pattern) => matchesAction(pattern, action)) !== actions.negated &&
  resources.patterns.some((pattern) => matchesResource(pattern, resource, conditions)) !== resources.negated;

const isInRanges = (address: string, ranges: readonly string[]): boolean => {
  const list = new BlockList();
  for (const [network = '', prefix] of ranges.map((range) => range.split('/'))) list.addSubnet(network, Number(prefix));
  return list.check(address);
};
