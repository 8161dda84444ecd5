import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { UsageError } from '../../output/usage-error.ts';
import { revisionParameter } from '../export/export-index.ts';
import { assertUpdatable } from '../stacks/deploy-stack.ts';
import { findOtherTool } from '../stacks/ownership.ts';
import { isInProgress, type Template } from '../stacks/read-stack.ts';
import { checkConsequences, type PlanRequest } from './consequences.ts';
import { listSettingChanges, type SettingChange } from './settings.ts';
import { getLiveTemplate, type StackState } from './stack-state.ts';

export interface StackPlan {
  readonly name: string;
  readonly region: Region;
  readonly action: 'create' | 'update' | 'none';
  /** The stack's status before the deployment. Absent for a new stack. */
  readonly status: string | undefined;
  /** Logical IDs. */
  readonly added: readonly string[];
  readonly changed: readonly string[];
  readonly removed: readonly string[];
  readonly importedBuckets: readonly string[];
  readonly settings: readonly SettingChange[];
}

export interface Plan {
  readonly stacks: readonly StackPlan[];
  readonly warnings: readonly string[];
}

/**
 * Compares the templates locally, because a change set for a large template requires an upload before the user has
 * confirmed. Throws `UsageError` if the deployment must not start. Pure.
 */
export const planDeployment = (states: readonly StackState[], request: PlanRequest): Plan => {
  for (const state of states) assertDeployable(state, request.config);
  return {
    stacks: states.map((state) => planStack(state, request.config)),
    warnings: checkConsequences(states, request),
  };
};

/** Identifies a template exactly, which `GetTemplate` cannot do if it has characters that are not ASCII. Pure. */
export const getRevision = (template: Template): string =>
  `gdf-${createHash('sha256').update(JSON.stringify(template)).digest('hex').slice(0, 20)}`;

const assertDeployable = ({ name, region, deployed, retainedBuckets }: StackState, config: Config): void => {
  const tool = deployed && findOtherTool(deployed);
  if (tool)
    throw new UsageError(
      `${name} was deployed with ${tool}: deploy it with that tool, or see docs/deploy.md#switch-to-gdf-deploy`,
    );
  assertUpdatable(name, deployed?.status);
  // Its DNS records were retained too, and CloudFormation cannot import them.
  const flagBucket = deploymentNames(config).flagBucket(region);
  if (retainedBuckets.includes(flagBucket))
    throw new UsageError(
      `${name} cannot be created while ${flagBucket} exists: first delete the DNS records, health checks and bucket of dns.takeover (docs/remove.md#what-you-delete-yourself)`,
    );
};

const planStack = (state: StackState, config: Config): StackPlan => {
  const { name, region, template, deployed, retainedBuckets } = state;
  const live = getLiveTemplate(state);
  const [before, after] = [toAscii(live?.Resources ?? {}), toAscii(template.Resources)];
  const isCurrent =
    deployed?.parameters[revisionParameter] === getRevision(template) &&
    !isInProgress(deployed.status) &&
    !deployed.status.endsWith('FAILED') &&
    isDeepStrictEqual(before, after);
  const actionIfLive = isCurrent ? 'none' : 'update';
  return {
    name,
    region,
    action: live ? actionIfLive : 'create',
    status: deployed?.status,
    added: Object.keys(after).filter((id) => !before[id]),
    changed: Object.keys(after).filter((id) => before[id] && !isDeepStrictEqual(before[id], after[id])),
    removed: Object.keys(before).filter((id) => !after[id]),
    importedBuckets: retainedBuckets,
    settings: listSettingChanges(state.deployedConfig, config),
  };
};

/** https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1220 */
const toAscii = (resources: Template['Resources']): Template['Resources'] =>
  JSON.parse(JSON.stringify(resources).replace(/\P{ASCII}/gu, '?'));
