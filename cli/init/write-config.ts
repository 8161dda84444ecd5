import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { awsRegions, partitionOf } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig, InvalidConfig } from '../../functions/contract/define-config.ts';
import { namesIn } from '../../functions/contract/deployment.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { DeploymentName } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { readAccount } from '../aws/account.ts';
import { type Access, type Aws, reachAws, within } from '../aws/reach-aws.ts';
import { configFileOf } from '../config.ts';
import { concernsAllCalls, explain, type Place } from '../failure.ts';
import { sandboxProgram } from '../programs.ts';
import { terminal } from '../terminal.ts';
import { hang, linesOf, rendered, shellWord } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { choicesIn, openChoicesIn, worthAdding } from './choices.ts';
import { composeConfig, type Found, foundIn, regionsOf, toFillIn } from './compose-config.ts';
import { configText, takeoverProposals } from './config-text.ts';
import { findRecords } from './find-record.ts';
import { leftOutOf } from './left-out.ts';
import { readEstate, unreadMembersIn } from './read-estate.ts';
import { onReplacing, type Protected, readProtected } from './read-protected.ts';
import { selectAmong } from './select.ts';
import { describeUnread } from './unread.ts';

interface Wanted extends Access {
  readonly to: string;
  readonly deployment?: string | undefined;
  readonly region: string;
  readonly dryRun?: true | undefined;
  readonly output: 'text' | 'json';
}

/** Longer than for other commands, because a large account has many pages and `init` is not urgent. */
const minSeconds = 15;

/**
 * Writes a configuration for the account's Global Datastores, whatever else could not be read. Returns the exit status:
 * 1 if the user must complete it.
 */
export const writeConfig = async (
  wanted: Omit<Wanted, 'to'> & { readonly to?: string },
  typed: readonly string[],
): Promise<number> => {
  const { deployment, to = configFileOf(deployment), region, dryRun, output, ...access } = wanted;
  refuseInvalid(deployment);
  if (!dryRun) refuseUnwritable(to);
  const regions = awsRegions[partitionOf(region) ?? ''];
  if (!regions) throw new UsageError(`--region: '${region}' is not an AWS Region that this version knows`);
  const aws = { ...(await reachAws(access, [region])), inTime: within(Math.max(minSeconds, access.timeout ?? 0)) };
  const place = { region, account: 'unknown', profile: access.profile, isBeforeDeployment: true };
  const signedIn = await readAccount(aws, [region]);
  if (signedIn.outcome !== 'answered' && concernsAllCalls(signedIn.detail))
    throw new UsageError(explain(signedIn.detail, place));
  const whose = signedIn.outcome === 'answered' ? `account ${signedIn.value}` : 'the account';

  const { found: all, answering } = await search(aws, { regions, whose, place });
  const { found, deployed } = await choose(aws, { all, typed, deployment, place });
  const { records, unread } = await findRecords(aws, region);
  warn(describeUnread(unread, place));
  const account = valueIfAnswered(signedIn) ?? ownerOf(found);
  if (signedIn.outcome !== 'answered')
    warn(describeUnread([{ what: 'the account from STS', region, detail: signedIn.detail }], place));
  const config = composeConfig(found, {
    name: deployment,
    all,
    account,
    records,
    answering,
    isDeployed: deployed.length > 0,
  });
  deliver(config, { to, dryRun, output }, found);
  sayList('Chosen for you:', choicesIn(config, { found, records }));
  sayList('Worth adding:', worthAdding);
  const problems = [
    ...problemsOf(config),
    ...openChoicesIn(config, { found, records, isAllDnsRead: unread.length === 0 }),
  ];
  sayWhatIsLeft(problems, onReplacing(deployed, Object.keys(config.datastores)), { to, dryRun, config });
  return problems.length > 0 ? 1 : 0;
};

interface Search {
  readonly regions: readonly string[];
  /** The account, in words. */
  readonly whose: string;
  readonly place: Place;
}

/** Finds the Global Datastores, and says what it could not read and which caches it leaves out. Throws if it finds none. */
const search = async (
  aws: Aws,
  { regions, whose, place }: Search,
): Promise<{ readonly found: readonly Found[]; readonly answering: readonly string[] }> => {
  terminal.say(`Searching ${regions.length} Regions for the caches of ${whose}.`);
  const read = await Promise.all(regions.map((each) => readEstate(aws, each)));
  const estates = read.flatMap(({ estate }) => estate ?? []);
  const unread = read.flatMap((each) => each.unread);
  const answering = estates.map(({ region }) => region);
  warn([...describeUnread(unread, place, answering), ...unreadMembersIn(estates)]);
  sayList('Left out:', leftOutOf(estates));
  const found = foundIn(estates);
  if (found.length > 0) return { found, answering };
  const searched = estates.filter(({ globals }) => globals !== undefined).length;
  throw new UsageError(
    `no Global Datastore with a standby was found in ${whose}; ${searched} of ${regions.length} Regions could be searched`,
  );
};

interface Choice extends Pick<Wanted, 'deployment'> {
  readonly all: readonly Found[];
  readonly typed: readonly string[];
  readonly place: Place;
}

/** The datastores for this deployment, and those that it protects today. Says which ones other deployments have. */
const choose = async (
  aws: Aws,
  { all, typed, deployment, place }: Choice,
): Promise<{ readonly found: readonly Found[]; readonly deployed: readonly Protected[] }> => {
  const { deployed, unread } = await readProtected(aws, regionsOf(all));
  warn(describeUnread(unread, place));
  const { found, leftOut } = selectAmong(all, {
    typed,
    foreign: deployed.filter((each) => each.deployment !== deployment),
  });
  sayList('Left out, because a datastore and its name can be in one deployment only:', leftOut);
  return { found, deployed: deployed.filter((each) => each.deployment === deployment) };
};

const refuseInvalid = (deployment: string | undefined): void => {
  const [issue] = DeploymentName.optional().safeParse(deployment).error?.issues ?? [];
  if (issue) throw new UsageError(`--deployment: ${issue.message}`);
};

const refuseUnwritable = (to: string): void => {
  if (!existsSync(dirname(resolve(to)))) throw new UsageError(`--to: there is no folder ${dirname(resolve(to))}`);
  if (existsSync(to))
    throw new UsageError(
      `${to} exists already: remove it, or name another file with --to. For another deployment, add --deployment NAME`,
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
  // Source code is not fitted to the terminal, because the rest of a broken comment would be code.
  else if (dryRun) for (const line of linesOf(text.trimEnd())) process.stdout.write(`${rendered(line, false)}\n`);
  else terminal.print(`Wrote ${to} with ${Object.keys(config.datastores).join(', ')}.`);
  if (dryRun) terminal.say('This was a dry run. No file was written.');
};

const warn = (lines: readonly string[]): void =>
  terminal.say(...lines.map((text) => ({ text, style: 'warn' as const })));

const sayList = (heading: string, items: readonly string[]): void => {
  if (items.length > 0)
    terminal.say('', { text: heading, style: 'strong' }, ...items.map((item) => ['  - ', hang, item]));
};

/** The account in the ARN of a cluster. */
const ownerOf = (found: readonly Found[]): string =>
  found
    .flatMap(({ clusters }) => clusters)
    .find(({ group }) => group.ARN)
    ?.group.ARN?.split(':')[4] ?? toFillIn;

const write = (file: string, text: string): void => {
  try {
    writeFileSync(file, text, { flag: 'wx' });
  } catch (cause) {
    throw new UsageError(`${file} cannot be written (${Object(cause).code}): name another file with --to`, { cause });
  }
};

/** The module from which the configuration imports `defineConfig`. This repository cannot import its own package. */
const importedFrom = (): string => {
  const manifest = existsSync('package.json') ? parseJson(readFileSync('package.json', 'utf8')) : undefined;
  const isCheckout = Object(manifest).name === 'global-datastore-failover';
  return isCheckout ? './functions/contract/define-config.ts' : 'global-datastore-failover';
};

const problemsOf = (config: ConfigInput): readonly string[] => {
  try {
    defineConfig(config);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidConfig)) throw error;
    return error.problems;
  }
};

const onOwners =
  'If Terraform or CloudFormation owns these caches, its next run may undo a failover. Protect them first: see docs/deploy.md#if-terraform-or-cloudformation-owns-the-global-datastore';

const sayWhatIsLeft = (
  problems: readonly string[],
  replacing: readonly string[],
  { to, dryRun, config }: Pick<Wanted, 'to' | 'dryRun'> & { readonly config: ConfigInput },
): void => {
  warn(['', onOwners]);
  sayList('To correct before you deploy:', problems);
  if (replacing.length > 0) warn(['', ...replacing]);
  else if (problems.length === 0 && !dryRun)
    terminal.say(
      '',
      'Read the configuration, and add your addresses to pageTo.',
      `To rehearse without AWS: ${sandboxProgram} up${to === 'failover.config.ts' ? '' : ` --config ${shellWord(to)}`}`,
      `To deploy, once your CDK app has the stacks: npx cdk deploy "${namesIn(config).stem}-*"`,
    );
};
