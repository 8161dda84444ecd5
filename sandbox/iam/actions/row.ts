import type { Access } from '../../iam.ts';
import type { Site } from '../actions.ts';
import type { Conditions } from '../conditions.ts';

/**
 * What one operation needs, derived from its input. A string is a resource for the action with the operation's own
 * name. An `Access` names another action, or has conditions.
 */
export type Row = (input: Input, site: Site) => readonly (string | Access)[];

export type Rows = Readonly<Record<string, Row>>;

/**
 * An input that passed its schema's inspection, or DynamoDB's raw JSON. Read its members only through the functions
 * below.
 */
export type Input = Readonly<Record<string, unknown>>;

/** For operations that need a grant on `*`. */
export const onAll: Row = () => ['*'];

/** The resource is the ARN in a member of the input. */
export const onArn =
  (member: string): Row =>
  (input) => [textOf(input, member) ?? '*'];

/** `arn:aws:<service>:<region>:<account>:<resource>` in the call's own Region and account. */
export const arn = ({ region, account }: Site, service: string, resource: string): string =>
  `arn:aws:${service}:${region}:${account}:${resource}`;

/** The condition of a request that the called service makes to KMS for its caller. */
export const viaService = ({ service, region }: Site): Conditions => ({
  'kms:ViaService': `${service}.${region}.amazonaws.com`,
});

export const textOf = (input: Input, member: string): string | undefined => {
  const value = input[member];
  return typeof value === 'string' && value !== '' ? value : undefined;
};

export const textsOf = (input: Input, member: string): string[] => {
  const value = input[member];
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
};

export const recordsOf = (input: Input, member: string): Input[] => {
  const value = input[member];
  return Array.isArray(value) ? value.map((item) => ({ ...Object(item) })) : [];
};

export const unique = (values: readonly (string | undefined)[]): string[] => [
  ...new Set(values.filter((value) => value !== undefined)),
];
