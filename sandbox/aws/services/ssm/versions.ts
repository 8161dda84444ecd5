import type { ParameterTier, ParameterType } from '@aws-sdk/client-ssm';

/** One stored version of a parameter: everything that an overwrite replaces. */
export interface Version {
  readonly number: number;
  readonly value: string;
  readonly type: ParameterType;
  readonly tier: ParameterTier;
  readonly dataType: string;
  readonly modifiedAt: number;
  readonly modifiedBy: string;
  readonly description?: string | undefined;
  readonly keyId?: string | undefined;
}

/** A parameter with its versions, oldest first. The last version is the current one. */
export interface StoredParameter {
  readonly name: string;
  readonly arn: string;
  readonly versions: readonly [...Version[], Version];
}

/**
 * The number of versions that are retained:
 * https://docs.aws.amazon.com/systems-manager/latest/userguide/sysman-paramstore-versions.html
 */
export const MAX_VERSIONS = 100;

export const getCurrentVersion = ({ versions }: StoredParameter): Version => {
  const last = versions.at(-1);
  if (!last) throw new Error('a stored parameter has at least one version');
  return last;
};
