import type { Region } from '../../../functions/contract/region.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import { createPrompter } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { countStacks } from '../deploy/plan-lines.ts';
import { deleteStack } from '../stacks/delete-stack.ts';
import { afterChange } from '../stacks/explain.ts';
import { assertUnchanged, findOtherTool, selectRegions } from '../stacks/ownership.ts';
import { formatDestroyPlan } from './plan-lines.ts';
import { readDestroyPlan } from './read-plan.ts';
import { assertDeletable, assertNoRuns, type ExistingStack, readExistingStacks } from './read-stacks.ts';
import { getScriptFile, writeRemovalScript } from './write-script.ts';

/** Deletes the stacks, and writes the script that deletes what remains. Returns the exit status. Throws `UsageError`. */
export const destroy = async (options: ChangeOptions): Promise<number> => {
  const { sandbox, dryRun, yes } = options;
  if (sandbox) throw new UsageError('the sandbox has no stacks to delete: stop it with Ctrl-C in its terminal');
  const session = await openSession(options);
  const { config, output } = session;
  const regions = selectRegions(config, options.region);
  const stacks = await readDeletableStacks(session, regions);
  const file = getScriptFile(config, options.region);
  const { plan, removal } = await readDestroyPlan(session, { regions, stacks, file });
  const print = output === 'json' ? terminal.printMessage : terminal.print;
  print(...formatDestroyPlan(plan));

  const hasStacks = stacks.length > 0;
  const otherTool = describeOtherTool(stacks);
  if (hasStacks && !dryRun && otherTool === undefined) {
    const change = `This deletes ${countStacks(stacks)} in account ${config.account}, including logs and run history. It can take 40 minutes.`;
    await createPrompter({ yes }).confirm(change, 'destroy');
    // The prompt may have been open for a long time.
    assertUnchanged(stacks, await readDeletableStacks(session, regions));
  }
  const script = !dryRun && writeRemovalScript(removal, { hasStacks }) ? file : undefined;
  if (otherTool !== undefined)
    throw new UsageError(`${otherTool}: ${describeOtherRemoval(script)} (docs/remove.md#with-terraform-or-the-cdk)`);
  if (!hasStacks) print('There are no stacks to delete.');
  else if (dryRun) print('Nothing changed.');
  else {
    await afterChange(() => deleteStacks(session, stacks));
    print(`Deleted ${countStacks(stacks)}. No cache or backup was deleted.`);
  }
  if (script !== undefined) print('To delete the rest, except for the backups, run:', `  sh ${script}`);
  if (output === 'json') terminal.printData({ outcome: dryRun ? 'planned' : 'destroyed', ...plan, script });
  return 0;
};

/** gdf leaves these stacks to their tool, which would create them again. */
const describeOtherTool = (stacks: readonly ExistingStack[]): string | undefined =>
  stacks.flatMap(({ name, deployed }) => {
    const tool = deployed && findOtherTool(deployed);
    return tool ? `${name} was deployed with ${tool}` : [];
  })[0];

const describeOtherRemoval = (script: string | undefined): string =>
  script === undefined
    ? 'let gdf destroy write the script, and then delete the stacks with that tool'
    : `delete the stacks with that tool, and then run sh ${script}, which gdf has just written`;

const readDeletableStacks = async (session: Session, regions: readonly Region[]): Promise<readonly ExistingStack[]> => {
  const stacks = (await Promise.all(regions.map((region) => readExistingStacks(session, region)))).flat();
  for (const stack of stacks) assertDeletable(stack, session.config);
  // A run in one Region also invokes the functions in the others.
  if (stacks.length > 0) await assertNoRuns(session, session.config.regions);
  return stacks;
};

/** The member Regions go first and together, because one that is left alone reports the others as failed. */
const deleteStacks = async (session: Session, stacks: readonly ExistingStack[]): Promise<void> => {
  for (const isMember of [true, false]) {
    const deletions = stacks.filter((stack) => stack.isMember === isMember).map((stack) => deleteStack(session, stack));
    // Report a failure only after the other deletions have ended.
    await Promise.allSettled(deletions);
    await Promise.all(deletions);
  }
};
