import { LambdaClient, ListFunctionsCommand } from '@aws-sdk/client-lambda';
import { allPages } from '../../functions/aws/paginate.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { ownerVariable } from '../../functions/contract/deployed-settings.ts';
import { deploymentText } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import { gdf } from '../programs.ts';
import { despiteThrottling, type Unread } from './unread.ts';

/** A datastore or backed-up cache that is protected by a stack in a Region. */
export interface Protected {
  readonly region: Region;
  readonly name: string;
  /** The name of the stack's deployment, if it is named. */
  readonly deployment: string | undefined;
}

/**
 * Lists the caches that are currently protected. Every release deploys one `TouchCache` function per datastore and
 * backed-up cache. Read-only, and never rejects.
 */
export const readProtected = async (
  aws: Aws,
  regions: readonly Region[],
): Promise<{ readonly deployed: readonly Protected[]; readonly unread: readonly Unread[] }> => {
  const read = await Promise.all(
    regions.map(async (region) => ({ region, result: await askInTime(aws, region, () => protectedIn(aws, region)) })),
  );
  return {
    deployed: read.flatMap(({ result }) => (result.outcome === 'answered' ? result.value : [])),
    unread: read.flatMap(({ region, result }) =>
      result.outcome === 'answered'
        ? []
        : { what: 'whether a configuration is deployed', region, detail: result.detail },
    ),
  };
};

const protectedIn = async (aws: Aws, region: Region): Promise<readonly Protected[]> => {
  const client = aws.connect(LambdaClient, region);
  const pages = await allPages(
    (Marker) => despiteThrottling(() => client.send(new ListFunctionsCommand({ Marker }))),
    (page) => page.NextMarker,
  );
  const prefix = names.touchCache('');
  return pages
    .flatMap(({ Functions = [] }) => Functions)
    .flatMap(({ FunctionName: name = '', Environment }) =>
      name.startsWith(prefix)
        ? { region, name: name.slice(prefix.length), deployment: Environment?.Variables?.[ownerVariable] }
        : [],
    );
};

/** Reports each backed-up cache whose name is already used by another deployment in one of its Regions. Pure. */
export const onTakenNames = (
  deployed: readonly Protected[],
  { name: own, backups = {} }: ConfigInput,
): readonly string[] =>
  deployed
    .filter(({ name, region, deployment }) => deployment !== own && backups[name]?.replicationGroups?.[region])
    .map(
      ({ name, region, deployment }) =>
        `backups.${name}: ${deploymentText(deployment)} already uses this name in ${region}: choose a different name`,
    );

/**
 * Describes how a configuration with the datastores and caches in `kept` would affect the deployed one. Empty if
 * nothing is deployed. Pure.
 */
export const onReplacing = (deployed: readonly Protected[], kept: readonly string[]): readonly string[] => {
  if (deployed.length === 0) return [];
  const regions = [...new Set(deployed.map(({ region }) => region))].join(', ');
  const lost = [...new Set(deployed.map(({ name }) => name))].filter((name) => !kept.includes(name)).sort();
  return [
    `A configuration is already deployed in ${regions}. The new configuration uses the same stacks, so it would replace the deployed one and all of its settings.`,
    ...(lost.length > 0
      ? [
          `The following are deployed but are not in the new configuration, so they would no longer be protected: ${lost.join(', ')}.`,
        ]
      : []),
    'Copy the new entries into the deployed configuration file, and deploy that file instead.',
    `To create a separate, named deployment: ${gdf} init --deployment NAME`,
  ];
};
