import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { awsRegions, getRegionPartition } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { initPlaceholder } from '../../functions/contract/placeholders.ts';
import { DeploymentName } from '../../functions/contract/region.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import { readAccount } from '../aws/account.ts';
import { type Aws, type AwsAccessOptions, connectToAws, createCallTimeout } from '../aws/connect-to-aws.ts';
import { getConfigFileName } from '../config.ts';
import { type CallTarget, explainFailure, isCredentialFailure } from '../failure.ts';
import { readFirewall } from '../firewall/read-firewall.ts';
import { findMissingRules, listCacheConnections } from '../firewall/security-rules.ts';
import { terminal } from '../terminal.ts';
import { renderLine, splitLines } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { buildCacheHostMap, type NamedCache } from './cache-hosts.ts';
import { explainChoices, listOpenChoices, listSuggestedSettings } from './choices.ts';
import { chooseServices, withServices } from './choose-services.ts';
import { composeBackups, regionPlaceholder } from './compose-backups.ts';
import {
  composeConfig,
  type DiscoveredDatastore,
  getUniqueDatastoreName,
  listMemberRegions,
} from './compose-config.ts';
import { listConfigProblems } from './config-problems.ts';
import { buildTakeoverProposals, generateConfigFile } from './config-text.ts';
import { type DiscoveredRecord, findRecords } from './find-record.ts';
import type { RegionInventory } from './inventory.ts';
import { printList, printRemainingSteps, warn, warnAboutUnprovenCaches } from './messages.ts';
import { formatProtectionTable } from './overview.ts';
import { describeReadFailures } from './read-failures.ts';
import { describeReplacement, findNameConflicts, listProtectedCaches } from './read-protected.ts';
import { type CacheToBackUp, readRelatedSettings } from './read-settings.ts';
import { readVpcs } from './read-vpcs.ts';
import { assignRecoveryRegions, parseRegionList } from './recovery-region.ts';
import { searchAccount } from './search.ts';
import { searchServices } from './search-services.ts';
import { type AccountCaches, selectCaches } from './select.ts';
import { describeDiscoveredServices } from './services-text.ts';

interface InitOptions extends AwsAccessOptions {
  readonly to: string;
  readonly deployment?: string | undefined;
  readonly region: string;
  readonly backupRegion?: string | undefined;
  readonly all?: true | undefined;
  readonly dryRun?: true | undefined;
  readonly output: 'text' | 'json';
}

/** Longer than for other commands, because a large account returns many pages and `init` is not urgent. */
const minTimeoutSeconds = 15;

/**
 * Writes a configuration for the account's caches, even if some resources could not be read. Returns the exit status,
 * which is 1 if the user must complete the file.
 */
export const writeConfig = async (
  options: Omit<InitOptions, 'to'> & { readonly to?: string },
  requestedNames: readonly string[],
): Promise<number> => {
  const {
    deployment,
    to = getConfigFileName(deployment),
    region,
    backupRegion,
    all,
    dryRun,
    output,
    ...access
  } = options;
  validateDeploymentName(deployment);
  if (all && requestedNames.length > 0) throw new UsageError('specify either names or --all');
  if (!dryRun) assertWritable(to);
  const regions = awsRegions[getRegionPartition(region) ?? ''];
  if (!regions) throw new UsageError(`--region: '${region}' is not an AWS Region that this version recognises`);
  const backupRegions = backupRegion === undefined ? [] : parseRegionList(backupRegion, region);
  const aws = {
    ...(await connectToAws(access, [region])),
    withTimeout: createCallTimeout(Math.max(minTimeoutSeconds, access.timeout ?? 0)),
  };
  const target = { region, account: 'unknown', profile: access.profile, isBeforeDeployment: true };
  const callerAccount = await readAccount(aws, [region]);
  if (callerAccount.outcome !== 'answered' && isCredentialFailure(callerAccount.detail))
    throw new UsageError(explainFailure(callerAccount.detail, target));
  const accountLabel = callerAccount.outcome === 'answered' ? `account ${callerAccount.value}` : 'the account';

  terminal.printMessage(`Searching ${regions.length} Regions for caches in ${accountLabel}.`);
  const { inventories, choices: accountCaches, warnings } = await searchAccount(aws, { regions, target });
  warn(warnings);
  const { datastores: selectedDatastores, caches } = selectCaches(accountCaches, {
    specifiedNames: requestedNames,
    wantsAll: all === true,
    deployment,
  });
  if (selectedDatastores.length + caches.length === 0) {
    terminal.printMessage(...formatProtectionTable(accountCaches, { found: selectedDatastores, planned: [] }), '');
    throw new UsageError(formatNothingFoundMessage(accountLabel, { choices: accountCaches, inventories, regions }));
  }
  const canPrompt = process.stdin.isTTY && process.stderr.isTTY && output === 'text';
  const plannedCaches = await assignRecoveryRegions(caches, { specifiedRegions: backupRegions, canPrompt });
  if (callerAccount.outcome !== 'answered')
    warn(describeReadFailures([{ resource: 'the account ID from STS', region, detail: callerAccount.detail }], target));
  const account = valueOrUndefined(callerAccount) ?? extractAccountId(inventories);
  return generateConfig(
    aws,
    { inventories, choices: accountCaches, found: selectedDatastores, planned: plannedCaches, account, target },
    { ...options, to },
  );
};

/** The selected caches and the account that they are in. */
interface InitContext {
  readonly inventories: readonly RegionInventory[];
  readonly choices: AccountCaches;
  readonly found: readonly DiscoveredDatastore[];
  readonly planned: readonly CacheToBackUp[];
  readonly account: string;
  readonly target: CallTarget;
}

/** Builds and outputs the configuration, and prints the remaining steps. Returns the exit status. */
const generateConfig = async (aws: Aws, context: InitContext, options: InitOptions): Promise<number> => {
  const { inventories, choices: accountCaches, found: selectedDatastores } = context;
  const {
    draft,
    near: nearbyCaches,
    deployed: deployedCaches,
    ...discovery
  } = await buildDraftConfig(aws, context, options);
  const { clients, rules } = await readConnections(aws, context, { draft, records: discovery.records });
  const config = withServices(draft, clients);
  outputConfig(config, options, selectedDatastores);
  printList(
    'Settings that gdf chose:',
    explainChoices(config, {
      ...discovery,
      datastores: selectedDatastores,
      inventories,
      areRulesKnown: rules.isComplete,
    }),
  );
  printList('Consider adding:', listSuggestedSettings(config));
  terminal.printMessage(...describeDiscoveredServices(clients, config));
  printList(
    'Security group rules that the functions need. Add each rule to the definition of its group, or run the command shown:',
    rules.lines,
  );
  const problems = [
    ...listConfigProblems(config),
    ...findNameConflicts(nearbyCaches, config),
    ...listOpenChoices(config, { ...discovery, datastores: selectedDatastores }),
  ];
  printRemainingSteps(problems, describeReplacement(deployedCaches, listNames(config)), options);
  terminal.printMessage(...formatProtectionTable(accountCaches, context));
  warnAboutUnprovenCaches(config, options.to);
  return problems.length > 0 ? 1 : 0;
};

/** Reads the remaining inputs and builds the configuration without `ecsServices`. */
const buildDraftConfig = async (aws: Aws, context: InitContext, options: InitOptions) => {
  const {
    inventories,
    choices: accountCaches,
    found: selectedDatastores,
    planned: plannedCaches,
    account,
    target,
  } = context;
  const recoveryRegions = [...new Set(plannedCaches.flatMap(({ recoveryRegion }) => recoveryRegion ?? []))];
  const [
    { records, readFailures },
    { caches, users, ...relatedSettings },
    { vpcs, ...networks },
    recoveryRegionCaches,
  ] = await Promise.all([
    findRecords(aws, options.region),
    readRelatedSettings(aws, context),
    readVpcs(aws, context),
    listProtectedCaches(
      aws,
      recoveryRegions.filter((region) => !accountCaches.regionsWithCaches.includes(region)),
    ),
  ]);
  warn(
    describeReadFailures(
      [
        ...readFailures,
        ...relatedSettings.readFailures,
        ...networks.readFailures,
        ...recoveryRegionCaches.readFailures,
      ],
      target,
    ),
  );
  const regions = [
    ...listMemberRegions(accountCaches.all),
    ...plannedCaches.map(({ cluster }) => cluster.region),
    ...recoveryRegions,
  ];
  const nearbyCaches = [...accountCaches.deployed, ...recoveryRegionCaches.deployed].filter(({ region }) =>
    regions.includes(region),
  );
  const deployedCaches = nearbyCaches.filter(({ deployment }) => deployment === options.deployment);
  const draft = composeConfig(selectedDatastores, {
    name: options.deployment,
    allDatastores: accountCaches.all,
    account,
    records,
    users,
    listedRegions: inventories.map(({ region }) => region),
    isDeployed: deployedCaches.length > 0,
    backups: composeBackups(caches, { inventories, records, vpcs }),
  });
  return {
    draft,
    near: nearbyCaches,
    deployed: deployedCaches,
    records,
    caches,
    isAllDnsRead: readFailures.length === 0,
  };
};

/**
 * Reads everything that connects to the caches: the user's ECS services, and the security groups that the functions
 * use.
 */
const readConnections = async (
  aws: Aws,
  { choices: accountCaches, found: selectedDatastores, planned: plannedCaches, account, target }: InitContext,
  { draft, records }: { readonly draft: ConfigInput; readonly records: readonly DiscoveredRecord[] },
) => {
  const caches: readonly NamedCache[] = [
    ...selectedDatastores.map((datastore) => ({
      name: getUniqueDatastoreName(datastore, accountCaches.all),
      clusters: datastore.clusters,
    })),
    ...plannedCaches.map(({ name, cluster }) => ({ name, clusters: [cluster] })),
  ];
  const connections = listCacheConnections(draft, caches);
  const regions = draft.regions.filter((region) => region !== regionPlaceholder);
  const [{ services, readFailures }, firewall] = await Promise.all([
    searchServices(aws, { regions, account, hosts: buildCacheHostMap(caches, records) }),
    readFirewall(aws, connections),
  ]);
  warn(describeReadFailures([...readFailures, ...firewall.readFailures], target));
  return { clients: chooseServices(services, draft), rules: findMissingRules(connections, firewall) };
};

const formatNothingFoundMessage = (
  accountLabel: string,
  {
    choices: accountCaches,
    inventories,
    regions,
  }: Pick<InitContext, 'choices' | 'inventories'> & { readonly regions: readonly string[] },
): string => {
  const searchedCount = inventories.filter(
    ({ globals, unlisted = [] }) => globals !== undefined && unlisted.length === 0,
  ).length;
  const backupSuffix = accountCaches.candidates.length > 0 ? '' : ' and no cache that can be backed up';
  return `no Global Datastore with a standby${backupSuffix} was found in ${accountLabel}; ${searchedCount} of ${regions.length} Regions could be searched`;
};

const listNames = ({ datastores, backups }: ConfigInput): readonly string[] =>
  Object.keys({ ...datastores, ...backups });

const validateDeploymentName = (deployment: string | undefined): void => {
  const [issue] = DeploymentName.optional().safeParse(deployment).error?.issues ?? [];
  if (issue) throw new UsageError(`--deployment: ${issue.message}`);
};

const assertWritable = (to: string): void => {
  if (!existsSync(dirname(resolve(to)))) throw new UsageError(`--to: there is no folder ${dirname(resolve(to))}`);
  if (existsSync(to))
    throw new UsageError(
      `${to} already exists: remove it, or specify a different file with --to. For another deployment, add --deployment NAME`,
    );
};

const outputConfig = (
  config: ConfigInput,
  { to, dryRun, output }: Pick<InitOptions, 'to' | 'dryRun' | 'output'>,
  selectedDatastores: readonly DiscoveredDatastore[],
): void => {
  const text = /\.jsonc?$/i.test(to)
    ? `${JSON.stringify(config, undefined, 2)}\n`
    : generateConfigFile(config, getImportPath(), buildTakeoverProposals(config, selectedDatastores));
  if (!dryRun) writeNewFile(to, text);
  terminal.printMessage('');
  if (output === 'json') terminal.printData(config);
  // Do not wrap source code to the terminal width, because the continuation of a wrapped comment would become code.
  else if (dryRun) for (const line of splitLines(text.trimEnd())) process.stdout.write(`${renderLine(line, false)}\n`);
  else terminal.print(`Wrote ${to} with ${listNames(config).join(', ')}.`);
  if (dryRun) terminal.printMessage('This was a dry run. No file was written.');
};

/** Extracts the account ID from a cluster ARN. */
const extractAccountId = (inventories: readonly RegionInventory[]): string =>
  inventories
    .flatMap(({ clusters }) => clusters)
    .find(({ group }) => group.ARN)
    ?.group.ARN?.split(':')[4] ?? initPlaceholder;

const writeNewFile = (file: string, text: string): void => {
  try {
    writeFileSync(file, text, { flag: 'wx' });
  } catch (cause) {
    throw new UsageError(`${file} cannot be written (${Object(cause).code}): specify a different file with --to`, {
      cause,
    });
  }
};

/** The module that the configuration imports `defineConfig` from. This repository cannot import its own package. */
const getImportPath = (): string => {
  const manifest = existsSync('package.json') ? parseJson(readFileSync('package.json', 'utf8')) : undefined;
  const isCheckout = Object(manifest).name === 'global-datastore-failover';
  return isCheckout ? './functions/contract/define-config.ts' : 'global-datastore-failover';
};
