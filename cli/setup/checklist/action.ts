import type { Config } from '../../../functions/contract/config.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';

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

/** Whether a network has no IDs. Only a construct with the `vpc` property can deploy such a configuration. */
export const needsConstruct = (config: Config): boolean =>
  listConfiguredCaches(config).some(([, { network }]) => Object.values(network).some(({ vpc }) => vpc === undefined));

/** The ways to complete a step. Each begins in lower case. */
interface Ways {
  readonly withModule: string;
  readonly withConstruct: string;
  readonly otherwise: string;
}

/** Offers to complete a step in infrastructure code, before the manual way. */
export const offerCode = (config: Config, { withModule, withConstruct, otherwise }: Ways): string =>
  `${needsConstruct(config) ? `In the CDK, ${withConstruct}` : `With the Terraform module, ${withModule}`}. Otherwise, ${otherwise}`;
