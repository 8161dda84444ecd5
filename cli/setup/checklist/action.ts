import type { Config } from '../../../functions/contract/config.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import { capitaliseFirst } from '../../config/options.ts';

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

/** Offers the exported module's way to complete a step before the manual one. Both begin in lower case. */
export const offerModule = (
  config: Config,
  { withModule, otherwise }: { readonly withModule: string; readonly otherwise: string },
): string =>
  needsConstruct(config)
    ? capitaliseFirst(otherwise)
    : `With the Terraform module, ${withModule}. Otherwise, ${otherwise}`;
