import { Config, type ConfigInput } from '../../../functions/contract/config.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import type { Aws } from '../../aws/connect-to-aws.ts';
import { gdf } from '../../output/programs.ts';
import { terminal } from '../../output/terminal.ts';
import { mergeRepeatedLines, warning } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { NamedCache } from '../account/cache-hosts.ts';
import { checkCapacity } from '../draft/check-capacity.ts';
import type { Draft } from '../draft/draft-config.ts';
import { findNameConflicts } from '../draft/read-protected.ts';
import type { Tags } from '../stacks/code-bucket.ts';
import { mergeTags } from '../stacks/tags.ts';
import { applyPlan, confirmPlan } from './apply-plan.ts';
import { completeConfig } from './complete-config.ts';
import type { BootstrapContext } from './context.ts';
import { assertNoConflict, findInitConflict } from './copy-conflicts.ts';
import { listChangedCopies, readDeployedCopies } from './deployed-copies.ts';
import { askForConsent, findJoinedGroup } from './join-groups.ts';
import type { BootstrapRequest } from './options.ts';
import { type ParameterCopy, planParameterCopy, withParameterCopies } from './parameter-copies.ts';
import { assertPasswordsKnown, type PasswordNeed, planPasswords, withPasswordCopies } from './passwords/copies.ts';
import { suggestSources } from './passwords/suggest.ts';
import type { BootstrapPlan } from './plan.ts';
import { formatPlan } from './plan-lines.ts';
import { planAccess, planTargets, type RegionState, withNetworks } from './plan-networks.ts';
import { readRegionNetworks } from './read-ec2.ts';
import { assertGeneratedByGdf, assertManagedByGdf, hasNewTags, readBootstrapStack, withTags } from './stacks.ts';
import { listPasswordSources } from './template.ts';
import { exportBootstrapModule } from './terraform/export-module.ts';
import { planTerraformPasswords } from './terraform/passwords.ts';

interface Input {
  readonly draft: Draft;
  readonly request: BootstrapRequest;
}

/** Asks for passwords and consent, and shows what the draft needs. Read-only. Throws `UsageError`. */
export const showBootstrapPlan = async (aws: Aws, input: Input): Promise<BootstrapPlan> => {
  await assertDeployable(input.draft);
  const context = createContext(aws, input.draft);
  const plan = await planBootstrap(context, input);
  await assertKeepsDeployedCopies(context, plan);
  terminal.printMessage(
    '',
    'Bootstrap plan. None of your own resources will change.',
    ...formatPlan(input.request.export === undefined ? plan : { ...plan, passwords: [] }),
    ...formatTags(plan),
  );
  return plan;
};

/**
 * Creates what the draft lacks, and returns the completed configuration. With `--export`, it changes nothing in AWS, and
 * returns the plan until the module is applied. Safe to repeat. Throws `UsageError`.
 */
export const bootstrapDraft = async (
  aws: Aws,
  { draft, request }: Input,
): Promise<{ readonly config: ConfigInput } | { readonly pending: BootstrapPlan }> => {
  const plan = await showBootstrapPlan(aws, { draft, request });
  if (request.export !== undefined) {
    if (exportBootstrapModule(plan, { deployment: draft.config, folder: request.export })) return { pending: plan };
    terminal.printMessage(...listEmptySecrets(plan).map(warning));
  }
  await confirmPlan(plan, request.yes);
  const context = createContext(aws, { ...draft, config: { ...draft.config, tags: plan.tags } });
  await assertKeepsDeployedCopies(context, plan);
  return { config: completeConfig(draft.config, await applyPlan(context, plan)) };
};

const formatTags = ({ stacks, tags = {} }: BootstrapPlan): readonly string[] => {
  const list = Object.entries(tags).map(([key, value]) => `${key}=${value}`);
  return stacks.some(hasNewTags) ? [`The stacks and their resources get these tags: ${list.join(', ')}`] : [];
};

/** An interrupted command leaves empty secrets, which the next one must be able to fill. */
const assertKeepsDeployedCopies = async (context: BootstrapContext, plan: BootstrapPlan): Promise<void> => {
  const replaced = listChangedCopies(plan).filter(
    ({ kind, cache, region }) =>
      kind !== 'password' || plan.passwords.find((entry) => entry.cache === cache)?.stored?.get(region),
  );
  const copies = await readDeployedCopies(context, replaced);
  assertNoConflict(copies.flatMap((copy) => findInitConflict(copy, context) ?? []));
};

const createContext = (aws: Aws, { config, target, namedCaches }: Draft): BootstrapContext => ({
  aws,
  deployment: config,
  target: (region) => {
    const hasCache = namedCaches.some(({ clusters }) => clusters.some((cluster) => cluster.region === region));
    const isRecoveryRegion = config.regions.includes(region) && !hasCache;
    const regionChosenBy = isRecoveryRegion ? '--backup-region' : undefined;
    return {
      ...target,
      region,
      account: config.account,
      settings: { source: 'options', tags: config.tags, regionChosenBy },
    };
  },
});

const listEmptySecrets = ({ passwords }: BootstrapPlan): readonly string[] => {
  const text = `a secret has no password yet. Before you deploy, set it in the module's passwords, or run: ${gdf} bootstrap`;
  return mergeRepeatedLines(passwords.flatMap(({ cache, hasCopies }) => (hasCopies ? [] : { name: cache, text })));
};

/** Nothing is created for a configuration that could not be deployed. */
const assertDeployable = async ({ config, caches, nearbyCaches }: Draft): Promise<void> => {
  const unassigned = caches.find(({ recoveryRegion }) => recoveryRegion === undefined);
  if (unassigned)
    throw new UsageError(
      `${unassigned.name} needs a recovery Region: specify one other than ${unassigned.cluster.region} with --backup-region`,
    );
  if (config.account === initPlaceholder)
    throw new UsageError('the account ID could not be read: resolve the warning above');
  const problem = (await checkCapacity(config)).problem ?? findNameConflicts(nearbyCaches, config)[0];
  if (problem !== undefined) throw new UsageError(problem);
};

const planBootstrap = async (context: BootstrapContext, { draft, request }: Input): Promise<BootstrapPlan> => {
  const regions = await readRegions(context, draft);
  assertGeneratedByGdf(regions);
  if (request.export === undefined) assertManagedByGdf(regions);
  // A deployed cache keeps its networks, unless the user asks for other subnets.
  const isNew = ({ name }: { readonly name: string }): boolean => !draft.keptCaches.includes(name);
  const choices = draft.namedCaches.filter(isNew).flatMap((cache) => planAccess(cache, regions));
  const targets = planTargets(
    draft.caches.filter((cache) => isNew(cache) || request.subnets.length > 0),
    { regions, ...request },
  );
  const parameters = await planParameterCopies(context, { draft, regions });
  const needs = draft.namedCaches.flatMap((cache) => describePasswordNeed(cache, { draft, regions }) ?? []);
  const consented = await askForConsent(choices, { specified: request.groups, canPrompt: request.canPrompt });
  const passwords = await (request.export === undefined
    ? planPasswords(context, { ...request, needs, originals: 'use' })
    : planTerraformPasswords(context, needs));
  if (!request.dryRun && request.export === undefined) assertPasswordsKnown(passwords);
  const access = choices.map((choice) => ({ ...choice, joined: findJoinedGroup(choice, consented) }));
  const tags = chooseTags({ draft, regions });
  const stacks = regions
    .map((stack) => withNetworks(stack, { access, targets }))
    .map((stack) => withParameterCopies(stack, parameters))
    .map((stack) => withPasswordCopies(stack, { plans: passwords, deployment: context.deployment }))
    .map((stack) => withTags(stack, tags));
  return { stacks, access, targets, parameters, passwords, tags };
};

/**
 * Until the first deployment, only the bootstrap stacks remember an earlier `--tag`. Terraform's stacks also have the
 * provider's default tags, which must not become a setting.
 */
const chooseTags = ({ draft, regions }: Account): Tags => {
  const stacks = draft.deployedCaches.length > 0 ? [] : regions.filter(({ usesTerraform }) => !usesTerraform);
  const remembered = stacks.map(({ deployedTags }) => Config.shape.tags.safeParse(deployedTags).data);
  return mergeTags(...remembered, draft.config.tags);
};

/** Recovery Regions come first, because a quota or a policy is most likely to stop the deployment there. */
const readRegions = (context: BootstrapContext, { config, caches }: Draft): Promise<readonly RegionState[]> =>
  Promise.all(
    [...new Set([...caches.flatMap(({ recoveryRegion }) => recoveryRegion ?? []), ...config.regions])].map(
      async (region) => ({
        ...(await readBootstrapStack(context, region)),
        networks: await readRegionNetworks(context, region),
      }),
    ),
  );

interface Account {
  readonly draft: Draft;
  readonly regions: readonly RegionState[];
}

const planParameterCopies = async (
  context: BootstrapContext,
  { draft, regions }: Account,
): Promise<readonly ParameterCopy[]> => {
  const copies = [];
  for (const { name: cache, cluster } of draft.caches) {
    const { region: home, parameterGroup: group } = cluster;
    const stack = regions.find(
      ({ region }) => draft.config.backups?.[cache]?.restore[region]?.parameterGroup === initPlaceholder,
    );
    if (stack && group) copies.push(await planParameterCopy(context, { cache, home, group, stack }));
  }
  return copies;
};

const describePasswordNeed = (
  { name, clusters }: NamedCache,
  { draft, regions }: Account,
): PasswordNeed | undefined => {
  const { secret = {} } = Object({ ...draft.config.datastores, ...draft.config.backups }[name]?.access.auth);
  const stacks = regions.filter(({ region }) => secret[region] === initPlaceholder);
  if (stacks.length === 0) return undefined;
  return {
    cache: name,
    stacks,
    suggestions: suggestSources(
      { name, clusters },
      { ...draft, taken: regions.flatMap(({ deployed }) => listPasswordSources(deployed)) },
    ),
    hasUserGroup: clusters.some(({ group }) => group.UserGroupIds?.length),
  };
};
