import type { Access } from '../../iam.ts';
import type { IamCallContext } from '../actions.ts';
import type { Conditions } from '../conditions.ts';

/**
 * Derives the permissions that an operation requires from its input. A string is a resource for the action that has the
 * same name as the operation. An `Access` specifies a different action or adds conditions.
 */
export type PermissionRow = (input: Input, call: IamCallContext) => readonly (string | Access)[];

export type PermissionTable = Readonly<Record<string, PermissionRow>>;

/**
 * An input that passed schema validation, or DynamoDB's raw JSON. Only read its members through the functions below.
 */
export type Input = Readonly<Record<string, unknown>>;

/** For operations that require permission on `*`. */
export const onAllResources: PermissionRow = () => ['*'];

/** Uses the ARN in an input member as the resource. */
export const onArn =
  (member: string): PermissionRow =>
  (input) => [getInputString(input, member) ?? '*'];

/** Builds `arn:aws:<service>:<region>:<account>:<resource>` in the call's Region and account. */
export const arn = ({ region, account }: IamCallContext, service: string, resource: string): string =>
  `arn:aws:${service}:${region}:${account}:${resource}`;

/** The condition key for a KMS request that the called service makes on the caller's behalf. */
export const getViaServiceCondition = ({ service, region }: IamCallContext): Conditions => ({
  'kms:ViaService': `${service}.${region}.amazonaws.com`,
});

export const getInputString = (input: Input, member: string): string | undefined => {
  const value = input[member];
  return typeof value === 'string' && value !== '' ? value : undefined;
};

export const getInputStrings = (input: Input, member: string): string[] => {
  const value = input[member];
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
};

export const getInputRecords = (input: Input, member: string): Input[] => {
  const value = input[member];
  return Array.isArray(value) ? value.map((item) => ({ ...Object(item) })) : [];
};

export const unique = (values: readonly (string | undefined)[]): string[] => [
  ...new Set(values.filter((value) => value !== undefined)),
];
