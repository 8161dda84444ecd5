import { abbreviateNames, indented, type Line, table, warning } from '../../output/text.ts';
import type { MissingRule } from '../firewall/security-rules.ts';
import { isDefunct, isInProgress } from '../stacks/read-stack.ts';
import type { Plan, StackPlan } from './plan.ts';
import { formatSettingChange } from './settings.ts';

/** Formats the plan as one row per stack, followed by what to know before confirming. Pure. */
export const formatPlan = ({ stacks, warnings }: Plan, missingRules: readonly MissingRule[]): readonly Line[] => [
  ...table(
    ['STACK', 'ACTION', 'RESOURCES'],
    stacks.map((stack) => [stack.name, stack.action, describeChanges(stack)]),
  ),
  ...formatSettings(stacks),
  ...stacks.flatMap(({ importedBuckets }) =>
    importedBuckets.map((bucket) => `${bucket} already exists, and will be imported with its backups.`),
  ),
  ...[...warnings, ...describeLockout(missingRules)].map(warning),
];

export const countStacks = ({ length }: readonly unknown[]): string => (length === 1 ? '1 stack' : `${length} stacks`);

/** The Regions differ after an interrupted deployment, or one with `--region`. */
const formatSettings = (stacks: readonly StackPlan[]): readonly Line[] => {
  const changed = stacks.filter(({ settings }) => settings.length > 0);
  return [...Map.groupBy(changed, ({ settings }) => JSON.stringify(settings)).values()].flatMap((group) => [
    `Settings that change in ${[...new Set(group.map(({ region }) => region))].join(', ')}:`,
    ...(group[0]?.settings ?? []).map(formatSettingChange).map(indented),
  ]);
};

const describeChanges = ({ added, changed, removed, status }: StackPlan): string => {
  const counts = Object.entries({ add: added, change: changed, remove: removed })
    .filter(([, ids]) => ids.length > 0)
    .map(([verb, ids]) => `${ids.length} to ${verb}`);
  return `${counts.join(', ') || 'no changes'}${isDefunct(status) || isInProgress(status) ? ` (now ${status})` : ''}`;
};

const describeLockout = (rules: readonly MissingRule[]): readonly string[] => {
  const caches = [...new Set(rules.map(({ cache, region }) => `${cache} in ${region}`))];
  if (caches.length === 0) return [];
  return [
    `A security group rule is missing for ${abbreviateNames(caches)}. If the functions cannot reach a cache that is in use, you are paged after about three minutes.`,
  ];
};
