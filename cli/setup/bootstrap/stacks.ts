import { isDeepStrictEqual } from 'node:util';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { UsageError } from '../../output/usage-error.ts';
import { connectToStack } from '../stacks/connect.ts';
import { deployStack } from '../stacks/deploy-stack.ts';
import { afterChange } from '../stacks/explain.ts';
import { isDefunct, readPhysicalIds, readStack } from '../stacks/read-stack.ts';
import { settleStack } from '../stacks/wait.ts';
import { type BootstrapContext, callRegion } from './context.ts';
import { buildTemplate, isTerraformTemplate, type Resources } from './template.ts';

/** A Region's bootstrap stack. If it does not exist, it has no deployed resources. */
export interface BootstrapStack {
  readonly region: string;
  readonly name: string;
  readonly deployed: Resources;
  readonly planned: Resources;
  /** The physical ID of each deployed resource, by logical ID. */
  readonly ids: ReadonlyMap<string, string>;
  readonly isProtected: boolean;
  /** Whether the module from `--export` deployed it. */
  readonly usesTerraform: boolean;
}

/** Reads a stack, after waiting for any operation that an interrupted command left running. Throws `UsageError`. */
export const readBootstrapStack = async (context: BootstrapContext, region: string): Promise<BootstrapStack> => {
  const name = deploymentNames(context.deployment).bootstrapStack(region);
  const address = { target: context.target(region), name };
  await callRegion(context, region, () => settleStack(connectToStack(context.aws, address)));
  const stack = await readStack(context.aws, address);
  if (!stack || isDefunct(stack.status))
    return { region, name, deployed: {}, planned: {}, ids: new Map(), isProtected: false, usesTerraform: false };
  const deployed = stack.template.Resources;
  const ids = await readPhysicalIds(context.aws, address);
  return {
    region,
    name,
    deployed,
    planned: deployed,
    ids,
    isProtected: stack.hasTerminationProtection,
    usesTerraform: isTerraformTemplate(stack.template),
  };
};

/** A stack lacks termination protection if the command that created it was interrupted. Terraform cannot enable it. */
export const needsDeployment = ({ deployed, planned, ids, isProtected, usesTerraform }: BootstrapStack): boolean =>
  !isDeepStrictEqual(deployed, planned) || (ids.size > 0 && !isProtected && !usesTerraform);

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
  await deployStack(context.aws, {
    ...address,
    template: JSON.stringify(buildTemplate(stack.planned)),
    codeBucket: deploymentNames(context.deployment).codeBucket(stack.region),
    terminationProtection: true,
  });
  return afterChange(async () => [
    { ...stack, ids: await readPhysicalIds(context.aws, address) },
    ...(await deployBootstrapStacks(context, others)),
  ]);
};

/** The `stacks` in the JSON output. */
export const toStackDocuments = (stacks: readonly BootstrapStack[]): readonly object[] =>
  stacks.map((stack) => ({
    name: stack.name,
    region: stack.region,
    hasChanges: needsDeployment(stack),
    template: buildTemplate(stack.planned),
  }));
