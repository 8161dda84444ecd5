import { parseIntervalMs } from '../../../functions/contract/backups.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { listBackupEntries } from '../../../functions/contract/default-backups.ts';
import { dayMs, hourMs } from '../../../functions/shared/time.ts';
import { pluralise } from '../../../report/format.ts';
import { UsageError } from '../../output/usage-error.ts';
import { describeForeignCopies, findCache } from '../bootstrap/cache-settings.ts';
import { listProtectedNames, otherEnvironmentHint } from '../stacks/ownership.ts';
import type { Template } from '../stacks/read-stack.ts';
import type { DroppedCluster } from './dropped-clusters.ts';
import { getLiveTemplate, listDroppedClaims, type StackState } from './stack-state.ts';

export interface PlanRequest {
  readonly config: Config;
  readonly remove: readonly string[];
  readonly droppedClusters: readonly DroppedCluster[];
}

/** Warns of what a deployment gives up. Throws `UsageError` if that requires `--remove`. Pure. */
export const checkConsequences = (states: readonly StackState[], request: PlanRequest): readonly string[] => [
  ...checkDroppedNames(states, request),
  ...checkDroppedClusters(request),
  ...checkRetention(states, request.config),
  ...checkUnreadableConfigs(states, request.config),
  ...describeForeignCopies(request.config),
  ...checkCompact(states, request.config),
];

const checkDroppedNames = (
  states: readonly StackState[],
  { config, remove, droppedClusters }: PlanRequest,
): readonly string[] => {
  const configured = Object.keys({ ...config.datastores, ...config.backups });
  const kept = remove.find((name) => configured.includes(name));
  // A cluster often has the name of its cache, and the other check then prints the right option.
  if (kept !== undefined && droppedClusters.length === 0)
    throw new UsageError(`--remove: ${kept} is still in the configuration: delete it there first`);
  const deployed = new Set(states.flatMap((state) => getLiveTemplate(state) ?? []).flatMap(listProtectedNames));
  const dropped = [...deployed].filter((name) => !configured.includes(name));
  if (dropped.length === 0) return [];
  if (dropped.every((name) => remove.includes(name)))
    return [
      `${dropped.join(', ')} will no longer be protected. No cache or backup is deleted. Resolve any open incidents for ${dropped.length > 1 ? 'them' : 'it'} yourself.`,
    ];
  const remedy = dropped.length === deployed.size ? 'give a second configuration its own name' : 'correct the file';
  throw new UsageError(
    `the stacks protect ${dropped.join(', ')}, which this configuration lacks: ${remedy}, or end the protection with --remove ${dropped.join(' ')}`,
  );
};

/** The consent names the cluster, so an option that stays in a pipeline does not cover the next mistake. */
const checkDroppedClusters = ({ config, droppedClusters, remove }: PlanRequest): readonly string[] => {
  const toArgument = ({ id, region }: DroppedCluster): string => `${id}@${region}`;
  const unconfirmed = droppedClusters.filter((cluster) => !remove.includes(toArgument(cluster)));
  if (unconfirmed.length === 0)
    return droppedClusters.map(
      ({ id, region, publishedAs }) =>
        `${id} in ${region} will no longer be protected, and ${publishedAs ? `the clients of ${publishedAs}` : 'its clients'} may be sent to another cluster. No data is copied, and no cluster is deleted.`,
    );
  const uses = unconfirmed.map(({ id, region, publishedAs }) =>
    publishedAs
      ? `the parameter of ${publishedAs} points to the cluster ${id} in ${region}`
      : `clients may use ${id} in ${region}`,
  );
  const isDroppedName = (word: string): boolean =>
    !word.includes('@') && !findCache(config, word) && !droppedClusters.some(({ id }) => id === word);
  const option = `--remove ${[...remove.filter(isDroppedName), ...droppedClusters.map(toArgument)].join(' ')}`;
  const them = unconfirmed.length > 1 ? 'those clusters' : 'that cluster';
  throw new UsageError(
    `${uses.join(', ')}, but this configuration replaces ${them}. ${otherEnvironmentHint}. If the clients really should leave ${them}, use ${option}`,
  );
};

const checkRetention = (states: readonly StackState[], config: Config): readonly string[] =>
  listBackupEntries(config).flatMap(([name, { keep, every }]) => {
    const retentionMs = keep * parseIntervalMs(every);
    const isShorter = states
      .flatMap(({ deployedConfig }) => (deployedConfig ? listBackupEntries(deployedConfig) : []))
      .some(([oldName, old]) => oldName === name && retentionMs < old.keep * parseIntervalMs(old.every));
    // The configuration that the imported backups were taken with is gone.
    if (!isShorter && states.every(({ retainedBuckets }) => retainedBuckets.length === 0)) return [];
    const age = retentionMs % dayMs ? pluralise(retentionMs / hourMs, 'hour') : pluralise(retentionMs / dayMs, 'day');
    return `Backups of ${name} that are older than ${age} will be deleted, except for the latest ${keep}.`;
  });

const checkUnreadableConfigs = (states: readonly StackState[], config: Config): readonly string[] => {
  const unreadable = states.filter(({ configError }) => configError !== undefined);
  if (unreadable.length === 0) return [];
  const dropped = unreadable.flatMap(listDroppedClaims).map(({ id, region }) => `${id} in ${region}`);
  return [
    ...unreadable.map(({ name, configError }) => `Unknown which settings change in ${name}: ${configError}.`),
    ...(dropped.length > 0 ? [`The file no longer has these deployed clusters: ${dropped.join(', ')}.`] : []),
    ...(listBackupEntries(config).length > 0
      ? ['Check keep and every yourself, because lowering either deletes backups.']
      : []),
  ];
};

const checkCompact = (states: readonly StackState[], { compact }: Config): readonly string[] => {
  const isCompact = ({ Resources }: Template): boolean =>
    Object.keys(Resources).some((id) => id.startsWith('FailoverShared'));
  const isChanged = states.some((state) => {
    const live = getLiveTemplate(state);
    return live && listProtectedNames(live).length > 0 && isCompact(live) !== isCompact(state.template);
  });
  if (!isChanged) return [];
  return [
    `Turning compact ${compact ? 'on' : 'off'} deletes the functions' logs and gives many functions a different role. Read docs/change.md#turn-compact-on-or-off first.`,
  ];
};
