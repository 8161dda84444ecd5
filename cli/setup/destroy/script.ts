import { getTestClusterId, listClusterIdsInRegion } from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames, describeDeployment } from '../../../functions/contract/deployment.ts';
import { addressMembers, iamAuthMembers, names, plainMembers } from '../../../functions/contract/names.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getTakeoverForRegion } from '../../../functions/contract/takeover.ts';
import { shellQuote } from '../../output/text.ts';
import { awsCliSettings } from '../aws-cli-settings.ts';
import { findCopiedCache } from '../bootstrap/template.ts';
import type { RemovableStack } from './read-bootstrap.ts';
import { listStackNames } from './read-stacks.ts';
import { generateBootstrapStep } from './script-bootstrap.ts';
import { formatCall, parametersKey, stackKey } from './script-calls.ts';
import { type CheckedService, listServiceChecks } from './script-services.ts';

/**
 * The script that deletes what the stacks leave behind.
 *
 * Invariant: it decides what is still in use when it runs, not when it is written, because days may lie in between.
 */

export interface Removal {
  readonly config: Config;
  /** Those of the stacks to delete, or else the file's. They may have DNS names that the file no longer has. */
  readonly deployedConfigs: readonly Config[];
  /** Also those in Regions that stay. */
  readonly services: readonly CheckedService[];
  readonly regions: readonly Region[];
  readonly bootstrapStacks: readonly RemovableStack[];
  readonly awsFlags: string;
  /** The name of the script's file. */
  readonly file: string;
}

const staleConfiguration =
  'Your configuration refers to deleted resources, so do not deploy it. To start again, see docs/remove.md#deploy-again';

/** Generates the script. `steps` is the text of `removal-steps.sh`. Pure. */
export const generateRemovalScript = (removal: Removal, steps: string): string => {
  const { config, regions, bootstrapStacks, awsFlags, file } = removal;
  const functions = listConfiguredCaches(config).map(([name]) => names.touchCache(name));
  const checks = [
    `start ${regions[0]} "$@"`,
    ...regions.map((region) =>
      formatCall('require_removed', region, listStackNames(config, region).join(' '), functions.join(' ')),
    ),
    ...regions.flatMap((region) => listClusterChecks(config, region)),
    ...removal.bootstrapStacks.flatMap((stack) => listRemovedCacheChecks(config, stack)),
    ...listServiceChecks(removal),
  ];
  const deletions = [
    ...regions.map((region) => listSteps(removal, region)),
    ...bootstrapStacks.map((stack) => generateBootstrapStep(config, stack)),
  ];
  const closing = ['Done.', ...(bootstrapStacks.length > 0 ? [staleConfiguration] : [])];
  return `#!/bin/sh
# Written by \`gdf destroy\`, which overwrites this file. Deletes what ${describeDeployment(config.name)} leaves behind
# once its stacks are gone, except for what is still in use. It never deletes a cluster, a snapshot, a KMS key or a DNS
# record. You can run it again. What it checks and deletes is listed at the end.
#
#   sh ${file} [--delete-backups]
set -uf

account=${config.account}
aws_command=${shellQuote(`aws${awsFlags}`)}
aws() { command aws${awsFlags} "$@"; }

${awsCliSettings}
${steps}
${[checks, ...deletions, [formatCall('finish', ...closing)]].map((lines) => lines.join('\n')).join('\n\n')}
`;
};

/** A restored cluster needs its network and its password. Only the parameter records that clients moved to it. */
const listClusterChecks = (config: Config, region: Region): readonly string[] => {
  const caches = Object.entries(config.backups ?? {}).filter(([, cache]) => cache.replicationGroups[region]);
  const byList = Map.groupBy(caches, ([, { kind }]) =>
    kind === 'serverless' ? 'list_serverless_caches' : 'list_replication_groups',
  );
  return [...byList].flatMap(([list, entries]) => [
    formatCall(list, region),
    ...entries.flatMap(([name, cache]) => [
      // The ID is enough, because an import into Terraform changes the description. Only the original's ID is not.
      ...listClusterIdsInRegion(cache, region).map((id) =>
        region === cache.home && id === cache.replicationGroups[region]
          ? formatCall('cluster_needs', id, ', restored from ', stackKey(region))
          : formatCall('cluster_needs', id, '', stackKey(region), parametersKey(name)),
      ),
      formatCall('cluster_needs', getTestClusterId(config, name), '', stackKey(region)),
    ]),
  ]);
};

/** A bootstrap stack keeps the copies of a cache that has left the file, and that cache's restored cluster may still run. */
const listRemovedCacheChecks = (config: Config, { region, resources }: RemovableStack): readonly string[] => {
  const copied = new Set(resources.flatMap(({ logicalId }) => findCopiedCache(logicalId) ?? []));
  const checks = [...copied]
    .filter((name) => !Object.hasOwn(config.backups ?? {}, name))
    .map((name) => formatCall('restored_cache_needs', name, stackKey(region)));
  if (checks.length === 0) return [];
  return ['list_replication_groups', 'list_serverless_caches'].flatMap((list) => [formatCall(list, region), ...checks]);
};

const listSteps = ({ config, deployedConfigs }: Removal, region: Region): readonly string[] => {
  const { stem, backupBucket, copyBucket, codeBucket, flagBucket } = deploymentNames(config);
  const step = (subject: string, ...call: readonly string[]): string => formatCall('step', region, subject, ...call);
  const code = step(`the bucket ${codeBucket(region)}`, 'delete_bucket', codeBucket(region));
  if (!config.regions.includes(region)) return [code];
  const flags = deployedConfigs
    .flatMap(({ datastores }) => Object.entries(datastores))
    .flatMap(([name, { dns }]) =>
      dns !== 'none' && getTakeoverForRegion({ dns }, region) ? `${name}:${dns.zone}` : [],
    );
  return [
    ...listConfiguredCaches(config)
      .filter(([, { replicationGroups }]) => replicationGroups[region])
      .map(([name]) => step(`the parameters of ${name}`, 'delete_parameters', name, ...listParameters(config, name))),
    step('the journal', 'delete_journals', `${stem}-${region}`),
    code,
    step(`the bucket ${flagBucket(region)}`, 'delete_flags', flagBucket(region), ...new Set(flags)),
    // The buckets also remain after backups have been turned off.
    ...[backupBucket(region), copyBucket(region)].map((bucket) =>
      step(`the backups in ${bucket}`, 'delete_backups', bucket),
    ),
  ];
};

/** Lists the parameters by name, because users may keep their own beside them. One call deletes at most ten. */
const listParameters = (config: Config, name: string): readonly string[] => {
  const { switchParameter, acknowledgedParameter } = deploymentNames(config);
  const members = [...plainMembers, ...iamAuthMembers, ...addressMembers];
  return [
    [names.endpointParameter(name), switchParameter(name), acknowledgedParameter(name)],
    members.map((member) => names.plainParameter(name, member)),
  ].map((group) => group.join(' '));
};
