import type { Region } from '../../../functions/contract/region.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import { createPrompter } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { countStacks } from '../deploy/plan-lines.ts';
import { deleteStack } from '../stacks/delete-stack.ts';
import { afterChange } from '../stacks/explain.ts';
import { assertUnchanged, selectRegions } from '../stacks/ownership.ts';
import { readLeftovers } from './leftovers.ts';
import { type DestroyPlan, describeDifferences, formatDestroyPlan, listClients } from './plan-lines.ts';
import { readRestoredClusters } from './read-clusters.ts';
import { assertDeletable, assertNoRuns, type ExistingStack, readExistingStacks } from './read-stacks.ts';

const memberWarnings = [
  'Detach the operator, approver and reader policies from your roles and groups, or the deletion fails.',
  'Tell the on-call engineer, who may be paged while the functions stop.',
];

/** Deletes the stacks, and lists what remains. Returns the exit status. Throws `UsageError`. */
export const destroy = async (options: ChangeOptions): Promise<number> => {
  const { sandbox, dryRun, yes } = options;
  if (sandbox) throw new UsageError('the sandbox has no stacks to delete: stop it with Ctrl-C in its terminal');
  const session = await openSession(options);
  const { config, output } = session;
  const regions = selectRegions(config, options.region);
  const stacks = await readDeletableStacks(session, regions);
  const deployedConfig = stacks.find((stack) => stack.deployedConfig)?.deployedConfig ?? config;
  const members = stacks.flatMap(({ isMember, target }) => (isMember ? target.region : []));
  const restored = await readRestoredClusters(session, regions);
  const plan: DestroyPlan = {
    stacks: stacks.map(({ name }) => name),
    clients: listClients(deployedConfig, members),
    warnings: [
      ...describeDifferences(stacks, config),
      ...restored.warnings,
      ...(members.length > 0 ? memberWarnings : []),
    ],
    leftovers: [...restored.leftovers, ...(await readLeftovers(session, { regions, stacks }))],
  };
  const print = output === 'json' ? terminal.printMessage : terminal.print;
  print(...formatDestroyPlan(plan));
  if (stacks.length === 0) print('There are no stacks to delete.');
  else if (dryRun) print('Nothing changed.');
  else {
    const change = `This deletes ${countStacks(stacks)} in account ${config.account}, including logs and run history. It can take 40 minutes.`;
    await createPrompter({ yes }).confirm(change, 'destroy');
    // The prompt may have been open for a long time.
    assertUnchanged(stacks, await readDeletableStacks(session, regions));
    await afterChange(() => deleteStacks(session, stacks));
    print(`Deleted ${countStacks(stacks)}. No cache or backup was deleted. What remains is listed above.`);
  }
  if (output === 'json') terminal.printData({ outcome: dryRun ? 'planned' : 'destroyed', ...plan });
  return 0;
};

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
