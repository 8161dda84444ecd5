import { buffer } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { GetFunctionCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { HttpRequest } from '@smithy/core/protocols';
import type { Config, ConfigInput } from '../../../functions/contract/config.ts';
import { names, runbookPath } from '../../../functions/contract/names.ts';
import type { Aws } from '../../aws/connect-to-aws.ts';
import { retryIfThrottled } from '../../aws/retry-throttled.ts';
import { unzipConfig } from '../stacks/stack-config.ts';
import { buildTagsSetting, mergeTags } from '../stacks/tags.ts';

/**
 * Downloads the configuration of the deployment that protects a cache. Only the functions' zip file contains it.
 * Read-only. https://docs.aws.amazon.com/lambda/latest/api/API_GetFunction.html
 */
export const readDeployedConfig = async (
  aws: Aws,
  { region, name }: { readonly region: string; readonly name: string },
): Promise<Config> => {
  const client = aws.connect(LambdaClient, region);
  const { Code } = await retryIfThrottled(() =>
    client.send(new GetFunctionCommand({ FunctionName: names.touchCache(name) })),
  );
  if (!Code?.Location) throw new Error('Lambda did not return a link to the code');
  const { protocol, hostname, port, pathname, search } = new URL(Code.Location);
  // The client's handler applies the proxy settings. The URL is presigned, so its query must not be encoded again.
  const { response } = await client.config.requestHandler.handle(
    new HttpRequest({ protocol, hostname, ...(port && { port: Number(port) }), path: pathname + search }),
  );
  const zip = await buffer(response.body);
  if (response.statusCode !== 200) throw new Error(`the download failed with HTTP status ${response.statusCode}`);
  const config = unzipConfig(zip);
  if (!config) throw new Error('it was deployed by an incompatible version');
  return config;
};

/**
 * Keeps the settings that apply to the whole deployment, and those of its caches. Without this, deploying the new file
 * would delete logs, subscriptions, parameters and backups. Pure.
 */
export const keepDeployedSettings = (draft: ConfigInput, deployed: Config | undefined): ConfigInput => {
  if (!deployed) return draft;
  const { datastores, backups, ...draftSettings } = draft;
  const { regions: _, witness, runbook, datastores: oldDatastores, backups: oldBackups, ...settings } = deployed;
  return {
    ...draftSettings,
    ...settings,
    ...(draft.witness && witness && !draft.regions.includes(witness) && { witness }),
    pageTo: [...new Set([...deployed.pageTo, ...(draft.pageTo ?? [])])],
    ...buildTagsSetting(mergeTags(deployed.tags, draft.tags)),
    ...(draft.pager && { pager: true }),
    ...(!draft.runbook && runbook !== runbookPath && { runbook }),
    datastores: keepCaches(datastores, oldDatastores),
    ...(backups && { backups: keepCaches(keepIsolation(backups, deployed), oldBackups) }),
  };
};

type Backups = NonNullable<ConfigInput['backups']>;

/** The draft may have chosen an isolated VPC. Without the setting, a restore would move clients into it. */
const keepIsolation = (backups: Backups, deployed: Config): Backups => {
  const isIsolated = (region: string, vpc: string | undefined): boolean =>
    Object.values(deployed.backups ?? {}).some(
      ({ network }) => network[region]?.isolated && network[region].vpc === vpc,
    );
  return Object.fromEntries(
    Object.entries(backups).map(([name, cache]) => {
      const networks = Object.entries(cache.network).map(([region, network]) => [
        region,
        region !== cache.home && isIsolated(region, network.vpc) ? { ...network, isolated: true } : network,
      ]);
      return [name, { ...cache, network: Object.fromEntries(networks) }];
    }),
  );
};

type Entry = ConfigInput['datastores'][string] | Backups[string];

/** Lists the caches whose entry `keepDeployedSettings` takes from the deployment. Pure. */
export const listKeptCaches = (draft: ConfigInput, deployed: Config | undefined): readonly string[] =>
  Object.entries({ ...draft.datastores, ...draft.backups }).flatMap(([name, entry]) =>
    isSameCache(entry, { ...deployed?.datastores, ...deployed?.backups }[name]) ? name : [],
  );

const isSameCache = (entry: Entry, deployed: Entry | undefined): boolean => {
  const identify = (cache: Entry): unknown =>
    'home' in cache
      ? [cache.home, cache.replicationGroups[cache.home], Object.keys(cache.replicationGroups).toSorted()]
      : [cache.globalReplicationGroupId, cache.replicationGroups];
  return deployed !== undefined && isDeepStrictEqual(identify(entry), identify(deployed));
};

/** A cache whose Regions or clusters have changed keeps only the settings that its clients depend on. */
const keepCaches = <Cache extends Entry>(
  caches: Readonly<Record<string, Cache>>,
  deployed: Readonly<Record<string, NoInfer<Cache>>> = {},
): Record<string, Cache> =>
  Object.fromEntries(
    Object.entries(caches).map(([name, cache]) => {
      const old = deployed[name];
      if (old && isSameCache(cache, old)) return [name, old];
      const clientSettings = Object.entries(old ?? {}).filter(
        ([key, value]) => key === 'announcePrimary' || (value && ['plainParameters', 'ecsServices'].includes(key)),
      );
      return [name, { ...cache, ...Object.fromEntries(clientSettings) }];
    }),
  );
