import type { ParameterTier, ParameterType, PutParameterRequest } from '@aws-sdk/client-ssm';
import { AwsError } from '../../service.ts';
import { getCurrentVersion, MAX_VERSIONS, type StoredParameter, type Version } from './versions.ts';

/** https://docs.aws.amazon.com/systems-manager/latest/userguide/parameter-store-advanced-parameters.html */
const STANDARD_BYTES = 4096;
const ADVANCED_BYTES = 8192;
const TYPES: readonly string[] = ['SecureString', 'StringList', 'String'];
const TIERS_PAGE =
  'https://docs.aws.amazon.com/systems-manager/latest/userguide/parameter-store-advanced-parameters.html';

/**
 * Returns the parameter with the version that a PutParameter request adds. Throws if the request is rejected. Has no
 * side effects.
 */
export const putVersion = (
  existing: StoredParameter | undefined,
  request: PutParameterRequest,
  context: { name: string; arn: string; now: number; by: string },
): StoredParameter => {
  validateRequest(request);
  validateName(context.name);
  if (existing && !request.Overwrite) throw alreadyExistsError();

  const previousVersion = existing && getCurrentVersion(existing);
  const value = String(request.Value);
  const type = resolveType(request, previousVersion);
  const version: Version = {
    number: (previousVersion?.number ?? 0) + 1,
    value,
    type,
    tier: resolveTier(request, previousVersion, Buffer.byteLength(value)),
    dataType: request.DataType ?? previousVersion?.dataType ?? 'text',
    modifiedAt: context.now,
    modifiedBy: context.by,
    description: request.Description ?? previousVersion?.description,
    keyId: type === 'SecureString' ? (request.KeyId ?? previousVersion?.keyId ?? 'alias/aws/ssm') : undefined,
  };
  const retainedVersions = (existing?.versions ?? []).slice(-(MAX_VERSIONS - 1));
  return { name: context.name, arn: context.arn, versions: [...retainedVersions, version] };
};

const validateRequest = ({ Value, Type }: PutParameterRequest): void => {
  if (!Value) throw constraintError('value', '', 'have length greater than or equal to 1.');
  if (Type !== undefined && !TYPES.includes(Type))
    throw constraintError('type', Type, `satisfy enum value set: [${TYPES.join(', ')}]`);
};

const resolveType = ({ Type }: PutParameterRequest, previousVersion: Version | undefined): ParameterType => {
  if (!previousVersion && !Type) throw validationError('A parameter type is required when you create a parameter.');
  if (previousVersion && Type && Type !== previousVersion.type) throw typeMismatchError();
  return Type ?? previousVersion?.type ?? 'String';
};

const resolveTier = (
  { Tier }: PutParameterRequest,
  previousVersion: Version | undefined,
  bytes: number,
): ParameterTier => {
  if (bytes > ADVANCED_BYTES)
    throw validationError(
      `Advanced tier parameters support a maximum parameter value of ${ADVANCED_BYTES} characters.`,
    );
  const needsUpgrade = Tier === 'Intelligent-Tiering' && bytes > STANDARD_BYTES;
  if (Tier === 'Advanced' || previousVersion?.tier === 'Advanced' || needsUpgrade) return 'Advanced';
  if (bytes > STANDARD_BYTES)
    throw validationError(
      `Standard tier parameters support a maximum parameter value of ${STANDARD_BYTES} characters. To create a larger parameter value, upgrade the parameter to use the advanced-parameter tier. For more information, see ${TIERS_PAGE}`,
    );
  return 'Standard';
};

const NAME_PATTERN = /^\/?[A-Za-z0-9_.-]+(\/[A-Za-z0-9_.-]+)*$/;
const NAME_RULE =
  'Parameter name: can\'t be prefixed with "ssm" (case-insensitive). If formed as a path, it can consist of sub-paths divided by slash symbol; each sub-path can be formed as a mix of letters, numbers and the following 3 symbols .-_';
const PATH_RULE =
  'The parameter doesn\'t meet the parameter name requirements. The parameter name must begin with a forward slash "/". It can\'t be prefixed with "aws" or "ssm" (case-insensitive). It must use only letters, numbers, or the following symbols: . (period), - (hyphen), _ (underscore). Special characters are not allowed. All sub-paths, if specified, must use the forward slash symbol "/". Valid example: /get/parameters2-/by1./path0_.';

/** Rejects a name that PutParameter would reject, with the same message as Parameter Store. */
const validateName = (name: string): void => {
  const relativeName = name.replace(/^\//, '');
  if (/^(aws|ssm)/i.test(relativeName) || !NAME_PATTERN.test(name)) throw validationError(NAME_RULE);
  if (relativeName.includes('/') && !name.startsWith('/'))
    throw validationError('Parameter name must be a fully qualified name.');
};

/** Rejects a path that GetParametersByPath would reject. */
export const validateParameterPath = (path: string): void => {
  if (path === '/') return;
  if (!path.startsWith('/') || !NAME_PATTERN.test(path.replace(/\/$/, ''))) throw validationError(PATH_RULE);
};

/** Whether a parameter is directly under a path, or at any depth if `recursive` is set. */
export const isUnderPath = (name: string, { path, recursive }: { path: string; recursive: boolean }): boolean => {
  const prefix = path.endsWith('/') ? path : `${path}/`;
  // A name without a leading slash is at the root.
  const absoluteName = name.startsWith('/') ? name : `/${name}`;
  return absoluteName.startsWith(prefix) && (recursive || !absoluteName.slice(prefix.length).includes('/'));
};

/** Parses a parameter reference: `name`, `name:3`, `name:label`, or any of these as an ARN. */
export const parseReference = (reference: string): { names: readonly string[]; selector?: string } => {
  const arn = /^arn:aws:ssm:[^:]*:[^:]*:parameter(\/.+)$/.exec(reference);
  const [name = '', selector] = (arn?.[1] ?? reference).trim().split(':');
  // `/a` and `a` have the same ARN.
  const names = arn ? [name, name.slice(1)] : [name];
  return selector === undefined ? { names } : { names, selector };
};

/** The error messages come from recorded Parameter Store responses and from its API model. */
const validationError = (message: string): AwsError => new AwsError('ValidationException', message);

export const constraintError = (member: string, value: unknown, rule: string): AwsError =>
  validationError(
    `1 validation error detected: Value '${value}' at '${member}' failed to satisfy constraint: Member must ${rule}`,
  );

/** The service sends this error without a message. */
export const parameterNotFoundError = (): AwsError => new AwsError('ParameterNotFound', '');

const alreadyExistsError = (): AwsError =>
  new AwsError(
    'ParameterAlreadyExists',
    'The parameter already exists. To overwrite this value, set the overwrite option in the request to true.',
  );

export const versionNotFoundError = (name: string, selector: string): AwsError =>
  new AwsError(
    'ParameterVersionNotFound',
    /^\d+$/.test(selector)
      ? `Systems Manager could not find version ${selector} of ${name}. Verify the version and try again.`
      : `Systems Manager could not find label ${selector} for parameter ${name}. Verify the label and try again.`,
  );

const typeMismatchError = (): AwsError =>
  new AwsError(
    'HierarchyTypeMismatchException',
    "Parameter Store does not support changing a parameter type in a hierarchy. For example, you can't change a parameter from a String type to a SecureString type. You must create a new, unique parameter.",
  );
