import type { Config } from '../../../functions/contract/config.ts';
import { classifyCallFailure } from '../../../functions/shared/call-result.ts';
import { isPasswordCopy } from '../../../functions/shared/password-copy.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import { gdf } from '../../output/programs.ts';
import { requireOneOf } from '../../output/require-one-of.ts';
import { terminal } from '../../output/terminal.ts';
import { warning } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { BootstrapOptions } from '../draft/init-options.ts';
import { type AppliedPlan, applyPlan, confirmPlan, hasChanges } from './apply-plan.ts';
import { findParameterGroup } from './complete-config.ts';
import type { BootstrapContext } from './context.ts';
import { assertExportable, assertNotSandbox, canPrompt } from './options.ts';
import { type ParameterCopy, planParameterCopy, withParameterCopies } from './parameter-copies.ts';
import { assertPasswordsKnown, type PasswordNeed, planPasswords, withPasswordCopies } from './passwords/copies.ts';
import type { BootstrapPlan } from './plan.ts';
import { formatPlan } from './plan-lines.ts';
import {
  assertGeneratedByGdf,
  type BootstrapStack,
  describeForeignResources,
  readBootstrapStack,
  toStackDocuments,
} from './stacks.ts';
import { exportBootstrapModule } from './terraform/export-module.ts';

type RefreshOptions = ChangeOptions & Pick<BootstrapOptions, 'passwordFrom' | 'export'>;

interface Deployed {
  readonly config: Config;
  readonly stacks: readonly BootstrapStack[];
}

/**
 * Brings the copies that the configuration uses up to date with their originals. Returns the exit status, which is 1 if
 * a copy is still out of date. Throws `UsageError`.
 */
export const refreshCopies = async (options: RefreshOptions): Promise<number> => {
  assertNotSandbox(options);
  assertExportable(options);
  if (options.export !== undefined && options.region !== undefined)
    throw new UsageError('--export writes the stacks of all Regions: omit --region');
  const session = await openSession(options);
  const context = { aws: session, deployment: session.config, target: session.target };
  const plan = await planRefresh(context, { config: session.config, options }).catch((error: unknown) => {
    throw options.region === undefined ? withOutageHint(error) : error;
  });
  const edited = plan.stacks.filter(({ foreign }) => foreign.length > 0);
  terminal.printMessage(...formatPlan(plan), ...edited.map((stack) => warning(`${describeForeignResources(stack)}.`)));
  const folder = options.dryRun ? undefined : options.export;
  if (folder !== undefined && exportBootstrapModule(plan, { deployment: session.config, folder })) {
    if (options.output === 'json') terminal.printData({ isOutdated: true, stacks: toStackDocuments(plan.stacks) });
    return 1;
  }
  const applied = options.dryRun
    ? { ...plan, secrets: new Map() }
    : await confirmPlan(plan, options.yes).then(() => applyPlan(context, plan));
  const isPending = options.dryRun === true && hasChanges(plan);
  const edits = isPending ? [] : listEdits(session, applied);
  const isOutdated = isPending || edits.length > 0 || plan.parameters.some(({ usedBy }) => usedBy);
  terminal.printMessage(...edits);
  if (options.output === 'json') terminal.printData({ isOutdated, stacks: toStackDocuments(plan.stacks) });
  else if (isPending) terminal.print('This was a dry run. Nothing changed.');
  else
    terminal.print(
      hasChanges(plan)
        ? `The changes are applied. In ten minutes, check them with: ${gdf} ready${session.flags}`
        : 'Nothing changed.',
    );
  return isOutdated ? 1 : 0;
};

/** Pages recommend this command during an outage too. */
const withOutageHint = (error: unknown): unknown =>
  error instanceof UsageError && error.cause && classifyCallFailure(error.cause) === 'dark'
    ? new UsageError(`${error.message}. To type the passwords for a working Region, name it with --region`, {
        cause: error,
      })
    : error;

const planRefresh = async (
  context: BootstrapContext,
  { config, options }: { readonly config: Config; readonly options: RefreshOptions },
): Promise<BootstrapPlan> => {
  const { region, passwordFrom = [] } = options;
  if (region !== undefined) requireOneOf('Region', region, config.regions);
  const regions = region === undefined ? config.regions : [region];
  const stacks = (await Promise.all(regions.map((entry) => readBootstrapStack(context, entry)))).filter(
    ({ ids }) => ids.size > 0,
  );
  if (stacks.length === 0)
    throw new UsageError(
      `there is no bootstrap stack in ${regions.join(' or ')}, so there are no copies to refresh: ${gdf} init --bootstrap creates them`,
    );
  // With --region, no template is deployed, and an edited stack must not block a recovery.
  if (region === undefined) assertGeneratedByGdf(stacks);
  const needs = options.export === undefined ? listPasswordNeeds({ config, stacks }) : [];
  // With --region, the Region that has the originals may be down.
  const ignoresOriginals = region !== undefined;
  const parameters = ignoresOriginals ? [] : await planParameterCopies(context, { config, stacks });
  const passwords = await planPasswords(context, {
    needs,
    passwordFrom,
    canPrompt: canPrompt(options),
    originals: ignoresOriginals ? 'ignore' : 'copy',
  });
  assertPasswordsKnown(passwords);
  // A password that is typed during an outage does not replace the recorded source. Terraform would remove a new one.
  const plans = ignoresOriginals || stacks.some(({ usesTerraform }) => usesTerraform) ? [] : passwords;
  return {
    stacks: stacks.map((stack) =>
      withPasswordCopies(withParameterCopies(stack, parameters), { plans, deployment: config }),
    ),
    access: [],
    targets: [],
    parameters,
    passwords,
  };
};

/** The original is the group that a restore in the home Region uses. */
const planParameterCopies = async (
  context: BootstrapContext,
  { config, stacks }: Deployed,
): Promise<readonly ParameterCopy[]> => {
  const copies = [];
  for (const [cache, { home, restore }] of Object.entries(config.backups ?? {})) {
    const group = restore[home]?.parameterGroup;
    const stack = stacks.find(({ region, ids }) =>
      [...ids.values()].some((id) => id.toLowerCase() === restore[region]?.parameterGroup),
    );
    if (stack && group && stack.region !== home)
      copies.push(await planParameterCopy(context, { cache, home, group, stack }));
  }
  return copies;
};

const listPasswordNeeds = ({ config, stacks }: Deployed): readonly PasswordNeed[] =>
  Object.entries({ ...config.datastores, ...config.backups }).flatMap(([cache, { access }]) => {
    const { auth } = access;
    if (auth === 'none' || !('secret' in auth)) return [];
    const isCopy = (secret = ''): boolean => isPasswordCopy(config, { name: cache, secret });
    const owners = stacks.filter(({ region }) => isCopy(auth.secret[region]));
    const original = Object.entries(auth.secret)
      .map(([region, id]) => ({ region, id }))
      .find(({ id }) => !isCopy(id));
    return owners.length > 0 ? [{ cache, stacks: owners, original, suggestions: [], hasUserGroup: false }] : [];
  });

/** A parameter group cannot change its family, so an engine upgrade leads to a new copy. */
const listEdits = ({ config, flags }: Session, plan: AppliedPlan): readonly string[] =>
  plan.parameters.flatMap(({ cache, region, family }) => {
    const name = findParameterGroup(plan, cache);
    return name === config.backups?.[cache]?.restore[region]?.parameterGroup
      ? []
      : `The copy for ${family} is a new group. Set backups.${cache}.restore.${region}.parameterGroup to '${name}', and run: ${gdf} deploy${flags}`;
  });
