import { askYesOrNo, assertInteractive } from '../../output/prompts.ts';
import { withInterruptWarning } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { afterChange } from '../stacks/explain.ts';
import type { BootstrapContext } from './context.ts';
import { writeCopies } from './passwords/copies.ts';
import type { BootstrapPlan } from './plan.ts';
import { assertManagedByGdf, deployBootstrapStacks, needsDeployment } from './stacks.ts';

/** A plan whose stacks have the IDs of all their resources. */
export interface AppliedPlan extends BootstrapPlan {
  /** The ARNs of each cache's secrets, by Region. */
  readonly secrets: ReadonlyMap<string, Record<string, string>>;
}

export const hasChanges = ({ stacks, passwords }: BootstrapPlan): boolean =>
  stacks.some(needsDeployment) || passwords.some(({ outdated }) => outdated.length > 0);

/** Throws `UsageError` unless the plan changes nothing, or gdf may apply it and the user confirms it. */
export const confirmPlan = async (plan: BootstrapPlan, yes: true | undefined): Promise<void> => {
  if (plan.stacks.some(needsDeployment)) assertManagedByGdf(plan.stacks);
  if (yes || !hasChanges(plan)) return;
  assertInteractive(yes);
  if (!(await askYesOrNo('Continue?'))) throw new UsageError('you did not confirm. Nothing changed.');
};

/** Deploys the stacks and fills their secrets. Safe to repeat. Throws `UsageError`. */
export const applyPlan = async (context: BootstrapContext, plan: BootstrapPlan): Promise<AppliedPlan> => {
  const stacks = await deployBootstrapStacks(context, plan.stacks);
  const secrets = new Map<string, Record<string, string>>();
  await withInterruptWarning('Some passwords may not be copied yet. Run the same command again to continue.', () =>
    afterChange(async () => {
      for (const password of plan.passwords) secrets.set(password.cache, await writeCopies(context, password));
    }),
  );
  return { ...plan, stacks, secrets };
};
