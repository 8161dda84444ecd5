import { BlockList } from 'node:net';
import { conditionsHold } from '../../../iam/conditions.ts';
import { matchesAction, matchesResource, type Statement, statementsOf } from '../../../iam/policy.ts';

interface Granted extends Statement {
  readonly services: readonly string[];
  /** Whether the statement allows any principal, including unsigned requests. */
  readonly isAnonymous: boolean;
}

/**
 * The access that a bucket grants to AWS services and anonymous callers, in addition to the permissions of the
 * account's roles.
 */
export type BucketPolicy = readonly Granted[];

/**
 * Parses a bucket policy. The sandbox honours statements that allow AWS services, or anyone from specific IP addresses.
 * It ignores a `Deny` for requests without TLS, which never applies in the sandbox. Any other statement throws.
 */
export const bucketPolicyOf = (document: unknown): BucketPolicy => {
  const raw = [Object(document).Statement].flat().map((statement): Record<string, unknown> => Object(statement));
  const statements = statementsOf({ Statement: raw.map(({ Principal: _, ...rest }) => rest) }, 'bucket policy');
  return statements.flatMap((statement, index) => {
    const { Principal } = raw[index] ?? {};
    const services = [Object(Principal).Service ?? []].flat().map(String);
    if (statement.effect === 'Deny' && needsTls(statement)) return [];
    const isAnonymous = (Principal === '*' || Object(Principal).AWS === '*') && isForFewAddresses(statement);
    if (statement.effect === 'Allow' && (services.length > 0 || isAnonymous))
      return [{ ...statement, services, isAnonymous }];
    const what = `${statement.effect} for ${JSON.stringify(Principal)}`;
    throw new Error(`PolicyDocument: the sandbox does not support statement ${statement.sid ?? index + 1}, ${what}`);
  });
};

/**
 * Block Public Access rejects a policy that allows anyone, unless its IP ranges are no broader than /8.
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html
 */
const isForFewAddresses = ({ conditions }: Statement): boolean =>
  conditions.length === 1 &&
  conditions.every(
    ({ operator, key, values }) =>
      `${operator} ${key}` === 'IpAddress aws:SourceIp' && values.every((range) => Number(range.split('/')[1]) >= 8),
  );

const needsTls = ({ conditions }: Statement): boolean =>
  conditions.length === 1 &&
  conditions.every(({ operator, key, values }) => `${operator} ${key} ${values}` === 'Bool aws:SecureTransport false');

/**
 * The condition keys of a request from an AWS service. AWS does not document that such a request includes the source
 * account.
 */
const conditions = { 'aws:SecureTransport': 'true', 'aws:PrincipalIsAWSService': 'true' };

interface Asked {
  readonly action: string;
  readonly resource: string;
}

export const allowsService = (policy: BucketPolicy, service: string, asked: Asked): boolean =>
  policy.some(
    (statement) =>
      statement.services.includes(service) &&
      covers(statement, asked) &&
      conditionsHold(statement.conditions, conditions) === true,
  );

/** Whether an unsigned request is allowed from this IPv4 address. */
export const allowsAnonymous = (policy: BucketPolicy, address: string, asked: Asked): boolean =>
  policy.some(
    (statement) =>
      statement.isAnonymous &&
      covers(statement, asked) &&
      statement.conditions.every(({ values }) => isInRanges(address, values)),
  );

const covers = ({ actions, resources }: Statement, { action, resource }: Asked): boolean =>
  actions.patterns.some((pattern) => matchesAction(pattern, action)) !== actions.negated &&
  resources.patterns.some((pattern) => matchesResource(pattern, resource, conditions)) !== resources.negated;

const isInRanges = (address: string, ranges: readonly string[]): boolean => {
  const list = new BlockList();
  for (const [network = '', prefix] of ranges.map((range) => range.split('/'))) list.addSubnet(network, Number(prefix));
  return list.check(address);
};
