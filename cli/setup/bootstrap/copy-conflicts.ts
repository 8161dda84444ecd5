import type { Config } from '../../../functions/contract/config.ts';
import { isThrottled } from '../../../functions/shared/call-result.ts';
import { explainFailure } from '../../output/failure.ts';
import { gdf } from '../../output/programs.ts';
import { UsageError } from '../../output/usage-error.ts';
import { hasCluster } from '../draft/cache-names.ts';
import { otherEnvironmentHint } from '../stacks/ownership.ts';
import { findCache, findOriginalSecret, getSecrets, usesPasswordCopy } from './cache-settings.ts';
import type { BootstrapContext } from './context.ts';
import type { DeployedCopy } from './deployed-copies.ts';
import { parseSource } from './passwords/source.ts';
import type { BootstrapPlan } from './plan.ts';

/** A reason not to change a copy. It stops the command if it has a remedy, and is otherwise a warning. */
export interface Conflict {
  readonly problem: string;
  readonly remedy?: string;
}

interface Refresh extends Pick<BootstrapContext, 'target'> {
  readonly config: Config;
  readonly plan: BootstrapPlan;
}

/** Compares only what decides a copy's contents, so that an unrelated edit does not block a rotation. Pure. */
export const findRefreshConflict = (
  { kind, cache, region, deployed }: DeployedCopy,
  { config, plan, target }: Refresh,
): Conflict | undefined => {
  if (deployed.outcome !== 'answered') {
    const problem = `gdf could not compare your file with what is deployed in ${region}: ${explainFailure(deployed.detail, target(region))}`;
    // A role that only fills the copies may never be able to read the functions.
    const isTransient = deployed.outcome === 'dark' || isThrottled({ name: deployed.code });
    return isTransient ? { problem, remedy: outageHint } : { problem };
  }
  const remedy = `Use the deployed file, or deploy your change first. ${otherEnvironmentHint}`;
  if (!findCache(config, cache))
    return { problem: `your file uses the copied ${kind} of ${cache}, but lacks that deployed cache`, remedy };
  const versions = { cache, local: config, deployed: deployed.value };
  const followsFile = plan.passwords.find((entry) => entry.cache === cache)?.password?.source?.isConfigured;
  const other =
    findOtherCluster(versions) ??
    (kind === 'password' ? followsFile && findOtherSecret(versions) : findOtherGroup(versions));
  if (!other) return undefined;
  return {
    problem: `${cache} has ${other} in your file, but not in the configuration that is deployed in ${region}`,
    remedy,
  };
};

export const outageHint = 'To type the passwords for a working Region, name it with --region';

/** `gdf init` has no file to compare, so it leaves a deployed cache's copies to `gdf bootstrap`. Pure. */
export const findInitConflict = (
  { kind, cache, region, deployed }: DeployedCopy,
  { target }: Pick<BootstrapContext, 'target'>,
): Conflict | undefined => {
  const copy = `the copied ${kind} of ${cache} in ${region}`;
  if (deployed.outcome !== 'answered')
    return {
      problem: `gdf could not check whether a deployed cache uses ${copy}: ${explainFailure(deployed.detail, target(region))}`,
      remedy: `To replace a copy, use ${gdf} bootstrap`,
    };
  if (kind === 'password' && !usesPasswordCopy(deployed.value, { cache, region })) return undefined;
  return {
    problem: `gdf init would replace ${copy}, which belongs to a deployed cache`,
    remedy: `First refresh it by running ${gdf} bootstrap with the deployed file`,
  };
};

/** Throws `UsageError` for the first conflict that stops the command. */
export const assertNoConflict = (conflicts: readonly Conflict[]): void => {
  const conflict = conflicts.find(({ remedy }) => remedy);
  if (conflict) throw new UsageError(`${conflict.problem}. ${conflict.remedy}`);
};

interface Versions {
  readonly cache: string;
  readonly local: Config;
  readonly deployed: Config;
}

/** After a move, `home` may name any of the deployed clusters. */
const findOtherCluster = ({ cache, local, deployed }: Versions): string | undefined => {
  const [ours, theirs] = [findCache(local, cache), findCache(deployed, cache)];
  if (!ours || !theirs) return undefined;
  if ('home' in ours) {
    const cluster = { region: ours.home, id: ours.replicationGroups[ours.home] ?? '' };
    return hasCluster(theirs, cluster) ? undefined : `the cluster ${cluster.id} (${cluster.region})`;
  }
  const id = ours.globalReplicationGroupId;
  return id === deployed.datastores[cache]?.globalReplicationGroupId ? undefined : `the Global Datastore ${id}`;
};

const findOtherSecret = ({ cache, local, deployed }: Versions): string | undefined => {
  const original = findOriginalSecret(local, cache);
  if (!original) return undefined;
  const [ours, theirs = ''] = [original.id, getSecrets(deployed, cache)[original.region]];
  const toName = (secret: string): string => parseSource(secret)?.name.replace(/-\w{6}$/, '') ?? secret;
  return [ours, toName(ours)].includes(theirs) || ours === toName(theirs) ? undefined : `the secret ${ours}`;
};

const findOtherGroup = ({ cache, local, deployed }: Versions): string | undefined => {
  const home = local.backups?.[cache]?.home ?? '';
  const [ours, theirs] = [local, deployed].map(({ backups }) => backups?.[cache]?.restore[home]?.parameterGroup);
  return ours === theirs ? undefined : `the parameter group ${ours}`;
};
