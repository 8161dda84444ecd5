import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { awsRegions, partitionOf } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import { DeploymentName } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { readAccount } from '../aws/account.ts';
import { type Access, type Aws, reachAws, within } from '../aws/reach-aws.ts';
import { configFileOf } from '../config.ts';
import { concernsAllCalls, explain, type Place } from '../failure.ts';
import { terminal } from '../terminal.ts';
import { linesOf, rendered } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { cacheHosts, type NamedCache } from './cache-hosts.ts';
import { choicesIn, openChoicesIn, worthAdding } from './choices.ts';
import { chooseServices, withServices } from './choose-services.ts';
import { composeBackups, regionToFillIn } from './compose-backups.ts';
import { composeConfig, type Found, regionsOf, uniqueName } from './compose-config.ts';
import { problemsOf } from './config-problems.ts';
import { configText, takeoverProposals } from './config-text.ts';
import { type FoundRecord, findRecords } from './find-record.ts';
import type { RegionEstate } from './inventory.ts';
import { overviewOf } from './overview.ts';
import { readFirewall } from './read-firewall.ts';
import { onReplacing, onTakenNames, readProtected } from './read-protected.ts';
import { type Planned, survey } from './read-settings.ts';
import { readVpcs } from './read-vpcs.ts';
import { sayList, sayWhatIsLeft, sayWhatIsUnproven, warn } from './say.ts';
import { search } from './search.ts';
import { searchServices } from './search-services.ts';
import { regionsIn, withSecondRegions } from './second-region.ts';
import { connectionsOf, missingRules } from './security-rules.ts';
import { type Choices, select } from './select.ts';
import { servicesText } from './services-text.ts';
import { describeUnread } from './unread.ts';

interface Wanted extends Access {
  readonly to: string;
  readonly deployment?: string | undefined;
  readonly region: string;
  readonly backupRegion?: string | undefined;
  readonly all?: true | undefined;
  readonly dryRun?: true | undefined;
  readonly output: 'text' | 'json';
}

/** Longer than for other commands, because a large account returns many pages and `init` is not urgent. */
const minSeconds = 15;

/**
 * Writes a configuration for the account's caches, even if some resources could not be read. Returns the exit status,
 * which is 1 if the user must complete the file.
 */
export const writeConfig = async (
  wanted: Omit<Wanted, 'to'> & { readonly to?: string },
  typed: readonly string[],
): Promise<number> => {
  const { deployment, to = configFileOf(deployment), region, backupRegion, all, dryRun, output, ...access } = wanted;
  refuseInvalid(deployment);
  if (all && typed.length > 0) throw new UsageError('specify either names or --all');
  if (!dryRun) refuseUnwritable(to);
  const regions = awsRegions[partitionOf(region) ?? ''];
  if (!regions) throw new UsageError(`--region: '${region}' is not an AWS Region that this version recognises`);
  const backupRegions = backupRegion === undefined ? [] : regionsIn(backupRegion, region);
  const aws = { ...(await reachAws(access, [region])), inTime: within(Math.max(minSeconds, access.timeout ?? 0)) };
  const place = { region, account: 'unknown', profile: access.profile, isBeforeDeployment: true };
  const signedIn = await readAccount(aws, [region]);
  if (signedIn.outcome !== 'answered' && concernsAllCalls(signedIn.detail))
    throw new UsageError(explain(signedIn.detail, place));
  const whose = signedIn.outcome === 'answered' ? `account ${signedIn.value}` : 'the account';

  terminal.say(`Searching ${regions.length} Regions for caches in ${whose}.`);
  const { estates, choices, warnings } = await search(aws, { regions, place });
  warn(warnings);
  const { found, caches } = select(choices, { typed, wantsAll: all === true, deployment });
  if (found.length + caches.length === 0) {
    terminal.say(...overviewOf(choices, { found, planned: [] }), '');
    throw new UsageError(nothingIn(whose, { choices, estates, regions }));
  }
  const mayAsk = process.stdin.isTTY && process.stderr.isTTY && output === 'text';
  const planned = await withSecondRegions(caches, { named: backupRegions, mayAsk });
  if (signedIn.outcome !== 'answered')
    warn(describeUnread([{ what: 'the account ID from STS', region, detail: signedIn.detail }], place));
  const account = valueIfAnswered(signedIn) ?? ownerOf(estates);
  return complete(aws, { estates, choices, found, planned, account, place }, { ...wanted, to });
};

/** The selected caches and the account that they are in. */
interface Taken {
  readonly estates: readonly RegionEstate[];
  readonly choices: Choices;
  readonly found: readonly Found[];
  readonly planned: readonly Planned[];
  readonly account: string;
  readonly place: Place;
}

/** Builds and outputs the configuration, and prints the remaining steps. Returns the exit status. */
const complete = async (aws: Aws, taken: Taken, wanted: Wanted): Promise<number> => {
  const { estates, choices, found } = taken;
  const { draft, near, deployed, ...read } = await compose(aws, taken, wanted);
  const { clients, rules } = await readConnections(aws, taken, { draft, records: read.records });
  const config = withServices(draft, clients);
  deliver(config, wanted, found);
  sayList('Settings that gdf chose:', choicesIn(config, { ...read, found, estates, areRulesKnown: rules.isComplete }));
  sayList('Consider adding:', worthAdding(config));
  terminal.say(...servicesText(clients, config));
  sayList(
    'Security group rules that the functions need. Add each rule to the definition of its group, or run the command shown:',
    rules.lines,
  );
  const problems = [...problemsOf(config), ...onTakenNames(near, config), ...openChoicesIn(config, { ...read, found })];
  sayWhatIsLeft(problems, onReplacing(deployed, namesOf(config)), { ...wanted, config });
  terminal.say(...overviewOf(choices, taken));
  sayWhatIsUnproven(config, wanted.to);
  return problems.length > 0 ? 1 : 0;
};

/** Reads the remaining inputs and builds the configuration without `ecsServices`. */
const compose = async (aws: Aws, taken: Taken, wanted: Wanted) => {
  const { estates, choices, found, planned, account, place } = taken;
  const aways = [...new Set(planned.flatMap(({ away }) => away ?? []))];
  const [{ records, unread }, { caches, users, ...surveyed }, { vpcs, ...networks }, abroad] = await Promise.all([
    findRecords(aws, wanted.region),
    survey(aws, taken),
    readVpcs(aws, taken),
    readProtected(
      aws,
      aways.filter((region) => !choices.withCaches.includes(region)),
    ),
  ]);
  warn(describeUnread([...unread, ...surveyed.unread, ...networks.unread, ...abroad.unread], place));
  const regions = [...regionsOf(choices.all), ...planned.map(({ cluster }) => cluster.region), ...aways];
  const near = [...choices.deployed, ...abroad.deployed].filter(({ region }) => regions.includes(region));
  const deployed = near.filter(({ deployment }) => deployment === wanted.deployment);
  const draft = composeConfig(found, {
    name: wanted.deployment,
    all: choices.all,
    account,
    records,
    users,
    answering: estates.map(({ region }) => region),
    isDeployed: deployed.length > 0,
    backups: composeBackups(caches, { estates, records, vpcs }),
  });
  return { draft, near, deployed, records, caches, isAllDnsRead: unread.length === 0 };
};

/**
 * Reads everything that connects to the caches: the user's ECS services, and the security groups that the functions
 * use.
 */
const readConnections = async (
  aws: Aws,
  { choices, found, planned, account, place }: Taken,
  { draft, records }: { readonly draft: ConfigInput; readonly records: readonly FoundRecord[] },
) => {
  const caches: readonly NamedCache[] = [
    ...found.map((one) => ({ name: uniqueName(one, choices.all), clusters: one.clusters })),
    ...planned.map(({ name, cluster }) => ({ name, clusters: [cluster] })),
  ];
  const connections = connectionsOf(draft, caches);
  const regions = draft.regions.filter((region) => region !== regionToFillIn);
  const [{ services, unread }, firewall] = await Promise.all([
    searchServices(aws, { regions, account, hosts: cacheHosts(caches, records) }),
    readFirewall(aws, connections),
  ]);
  warn(describeUnread([...unread, ...firewall.unread], place));
  return { clients: chooseServices(services, draft), rules: missingRules(connections, firewall) };
};

const nothingIn = (
  whose: string,
  { choices, estates, regions }: Pick<Taken, 'choices' | 'estates'> & { readonly regions: readonly string[] },
): string => {
  const searched = estates.filter(
    ({ globals, unlisted = [] }) => globals !== undefined && unlisted.length === 0,
  ).length;
  const nor = choices.candidates.length > 0 ? '' : ' and no cache that can be backed up';
  return `no Global Datastore with a standby${nor} was found in ${whose}; ${searched} of ${regions.length} Regions could be searched`;
};

const namesOf = ({ datastores, backups }: ConfigInput): readonly string[] => Object.keys({ ...datastores, ...backups });

const refuseInvalid = (deployment: string | undefined): void => {
  const [issue] = DeploymentName.optional().safeParse(deployment).error?.issues ?? [];
  if (issue) throw new UsageError(`--deployment: ${issue.message}`);
};

const refuseUnwritable = (to: string): void => {
  if (!existsSync(dirname(resolve(to)))) throw new UsageError(`--to: there is no folder ${dirname(resolve(to))}`);
  if (existsSync(to))
    throw new UsageError(
      `${to} already exists: remove it, or specify a different file with --to. For another deployment, add --deployment NAME`,
    );
};

const deliver = (
  config: ConfigInput,
  { to, dryRun, output }: Pick<Wanted, 'to' | 'dryRun' | 'output'>,
  found: readonly Found[],
): void => {
  const text = /\.jsonc?$/i.test(to)
    ? `${JSON.stringify(config, undefined, 2)}\n`
    : configText(config, importedFrom(), takeoverProposals(config, found));
  if (!dryRun) write(to, text);
  terminal.say('');
  if (output === 'json') terminal.printData(config);
  // Do not wrap source code to the terminal width, because the continuation of a wrapped comment would become code.
  else if (dryRun) for (const line of linesOf(text.trimEnd())) process.stdout.write(`${rendered(line, false)}\n`);
  else terminal.print(`Wrote ${to} with ${namesOf(config).join(', ')}.`);
  if (dryRun) terminal.say('This was a dry run. No file was written.');
};

/** Extracts the account ID from a cluster ARN. */
const ownerOf = (estates: readonly RegionEstate[]): string =>
  estates
    .flatMap(({ clusters }) => clusters)
    .find(({ group }) => group.ARN)
    ?.group.ARN?.split(':')[4] ?? toFillIn;

const write = (file: string, text: string): void => {
  try {
    writeFileSync(file, text, { flag: 'wx' });
  } catch (cause) {
    throw new UsageError(`${file} cannot be written (${Object(cause).code}): specify a different file with --to`, {
      cause,
    });
  }
};

/** The module that the configuration imports `defineConfig` from. This repository cannot import its own package. */
const importedFrom = (): string => {
  const manifest = existsSync('package.json') ? parseJson(readFileSync('package.json', 'utf8')) : undefined;
  const isCheckout = Object(manifest).name === 'global-datastore-failover';
  return isCheckout ? './functions/contract/define-config.ts' : 'global-datastore-failover';
};
