import { isDeepStrictEqual } from 'node:util';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { abbreviateNames } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Tags } from '../stacks/code-bucket.ts';
import { connectToStack } from '../stacks/connect.ts';
import { deployStack, protectStack } from '../stacks/deploy-stack.ts';
import { afterChange } from '../stacks/explain.ts';
import { isDefunct, readPhysicalIds, readStack } from '../stacks/read-stack.ts';
import { buildTagsSetting, mergeTags } from '../stacks/tags.ts';
import { settleStack } from '../stacks/wait.ts';
import { type BootstrapContext, callRegion } from './context.ts';
import { listForeignResources } from './foreign-resources.ts';
import { buildTemplate, isTerraformTemplate, type Resources } from './template.ts';

/** A Region's bootstrap stack. If it does not exist, it has no deployed resources. */
export interface BootstrapStack {
  readonly region: string;
  readonly name: string;
  readonly deployed: Resources;
  readonly planned: Resources;
  /** The stack's own tags, which CloudFormation copies to its resources. The template does not contain them. */
  readonly deployedTags: Tags;
  readonly plannedTags: Tags;
  /** The physical ID of each deployed resource, by logical ID. */
  readonly ids: ReadonlyMap<string, string>;
  readonly isProtected: boolean;
  /** Whether the module from `--export` deployed it. */
  readonly usesTerraform: boolean;
  /** The status of a stack that must be deleted before it can be created again. */
  readonly defunctStatus: string | undefined;
  /** The logical IDs of the resources that gdf did not generate. */
  readonly foreign: readonly string[];
}

/** Reads a stack, after waiting for any operation that an interrupted command left running. Throws `UsageError`. */
export const readBootstrapStack = async (context: BootstrapContext, region: string): Promise<BootstrapStack> => {
  const name = deploymentNames(context.deployment).bootstrapStack(region);
  const address = { target: context.target(region), name };
  await callRegion(context, region, () => settleStack(connectToStack(context.aws, address)));
  const stack = await readStack(context.aws, address);
  const usable = isDefunct(stack?.status) ? undefined : stack;
  const deployed = usable?.template.Resources ?? {};
  const deployedTags = usable?.tags ?? {};
  return {
    region,
    name,
    deployed,
    planned: deployed,
    deployedTags,
    plannedTags: deployedTags,
    ids: usable ? await readPhysicalIds(context.aws, address) : new Map(),
    isProtected: usable?.hasTerminationProtection === true,
    usesTerraform: usable !== undefined && isTerraformTemplate(usable.template),
    defunctStatus: usable ? undefined : stack?.status,
    foreign: listForeignResources({ deployment: context.deployment, name, resources: stack?.template.Resources ?? {} }),
  };
};

export const describeForeignResources = ({ name, foreign }: Pick<BootstrapStack, 'name' | 'foreign'>): string =>
  `${name} has resources that were added or edited outside gdf (${abbreviateNames(foreign)})`;

/** Throws `UsageError` for a stack that gdf must not deploy, export or delete. */
export const assertGeneratedByGdf = (stacks: readonly BootstrapStack[]): void => {
  const stack = stacks.find(({ foreign }) => foreign.length > 0);
  if (!stack) return;
  const remedy = stack.defunctStatus ? 'delete the stack yourself' : 'undo that change to its template';
  throw new UsageError(
    `${describeForeignResources(stack)}: ${remedy} or, if it is not yours, give your deployment its own name (docs/deployments.md)`,
  );
};

export const hasNewTemplate = ({ deployed, planned }: BootstrapStack): boolean => !isDeepStrictEqual(deployed, planned);

export const hasNewTags = ({ deployedTags, plannedTags }: BootstrapStack): boolean =>
  !isDeepStrictEqual(deployedTags, plannedTags);

/** Adds tags to a stack that has resources. No tag is removed, because somebody else may have added it. Pure. */
export const withTags = (stack: BootstrapStack, tags: Tags | undefined): BootstrapStack =>
  Object.keys(stack.planned).length > 0 ? { ...stack, plannedTags: mergeTags(stack.deployedTags, tags) } : stack;

/** A stack lacks termination protection if the command that created it was interrupted. Terraform cannot enable it. */
export const needsDeployment = (stack: BootstrapStack): boolean =>
  hasNewTemplate(stack) || hasNewTags(stack) || (stack.ids.size > 0 && !stack.isProtected && !stack.usesTerraform);

/** Throws `UsageError` if Terraform would undo a change to the stacks. */
export const assertManagedByGdf = (stacks: readonly BootstrapStack[]): void => {
  if (stacks.some(({ usesTerraform }) => usesTerraform))
    throw new UsageError("Terraform manages the bootstrap stacks: add --export with their module's folder");
};

/** Deploys the stacks in order, and returns them with their new IDs. Safe to repeat. Throws `UsageError`. */
export const deployBootstrapStacks = async (
  context: BootstrapContext,
  [stack, ...others]: readonly BootstrapStack[],
): Promise<readonly BootstrapStack[]> => {
  if (!stack) return [];
  if (!needsDeployment(stack)) return [stack, ...(await deployBootstrapStacks(context, others))];
  const address = { target: context.target(stack.region), name: stack.name };
  for (const remaining of [stack, ...others]) await assertUnchanged(context, remaining);
  if (hasNewTemplate(stack) || hasNewTags(stack))
    await deployStack(context.aws, {
      ...address,
      template: JSON.stringify(buildTemplate(stack.planned)),
      codeBucket: deploymentNames(context.deployment).codeBucket(stack.region),
      tags: stack.plannedTags,
      stackTags: stack.plannedTags,
      terminationProtection: true,
      forbidsIam: true,
    });
  else await protectStack(connectToStack(context.aws, address));
  return afterChange(async () => [
    { ...stack, ids: await readPhysicalIds(context.aws, address) },
    ...(await deployBootstrapStacks(context, others)),
  ]);
};

/** A prompt or another Region's deployment can take minutes. An old plan would undo what was deployed in that time. */
const assertUnchanged = async (context: BootstrapContext, stack: BootstrapStack): Promise<void> => {
  const current = await readBootstrapStack(context, stack.region);
  if (!isDeepStrictEqual({ ...stack, ...current, planned: stack.planned, plannedTags: stack.plannedTags }, stack))
    throw new UsageError(`${stack.name} has changed since the plan was made: run the same command again`);
};

/** The `stacks` in the JSON output. */
export const toStackDocuments = (stacks: readonly BootstrapStack[]): readonly object[] =>
  stacks.map((stack) => ({
    name: stack.name,
    region: stack.region,
    hasChanges: needsDeployment(stack),
    template: buildTemplate(stack.planned),
    ...buildTagsSetting(stack.plannedTags),
  }));
