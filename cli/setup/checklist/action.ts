import type { Config } from '../../../functions/contract/config.ts';

export interface Action {
  readonly instruction: string;
  /** The commands, policy or Terraform block to paste. */
  readonly text?: string;
}

export interface Context {
  readonly config: Config;
  /** The options that gdf commands repeat, and those that the AWS CLI and the CDK repeat. */
  readonly flags: string;
  readonly awsFlags: string;
}

export const onlyIf = (isNeeded: boolean, ...actions: readonly Action[]): readonly Action[] =>
  isNeeded ? actions : [];
