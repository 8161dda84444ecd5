import { isDeepStrictEqual } from 'node:util';
import { DescribeSecretCommand, PutSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { type Deployment, deploymentNames } from '../../../../functions/contract/deployment.ts';
import type { Credentials } from '../../../../functions/contract/touch.ts';
import { parseCredentials } from '../../../../functions/shared/credentials.ts';
import { UsageError } from '../../../output/usage-error.ts';
import { type BootstrapContext, callRegion } from '../context.ts';
import type { BootstrapStack } from '../stacks.ts';
import { findPasswordSource, logicalIds, withPasswordCopy } from '../template.ts';
import { obtainPasswords, type PasswordOptions, type PasswordRequest } from './obtain.ts';
import { type ConfiguredSecret, type Password, readValue, resolveSecretArn } from './read-source.ts';
import { parseSource } from './source.ts';

export interface PasswordNeed extends Pick<PasswordRequest, 'cache' | 'suggestions' | 'hasUserGroup'> {
  /** The stacks of the Regions that need the password. */
  readonly stacks: readonly BootstrapStack[];
  /** A secret of the user's that the configuration names for another Region. */
  readonly original?: ConfiguredSecret | undefined;
}

export interface PasswordPlan extends PasswordRequest {
  /** Undefined if the user gave none. Never print or serialise a plan. */
  readonly password: Password | undefined;
  /** By Region, what the copy holds now. */
  readonly stored?: ReadonlyMap<string, Credentials | undefined>;
  /** By Region, the user's secret that the functions read instead of a copy. */
  readonly originals: Readonly<Record<string, string>>;
  /** The Regions that have or get a copy, and those in which it must be written. */
  readonly copies: readonly string[];
  readonly outdated: readonly string[];
}

interface PlanOptions extends PasswordOptions {
  readonly needs: readonly PasswordNeed[];
  /** Whether the functions use the user's own secrets where they can, or gdf only copies them, or does not read them. */
  readonly originals: 'use' | 'copy' | 'ignore';
  /** Supplies the passwords when planning again, because a prompt or standard input must not be read twice. */
  readonly earlier?: readonly PasswordPlan[] | undefined;
}

/** Obtains the passwords, and compares them with the copies. Read-only. Throws `UsageError`. */
export const planPasswords = async (
  context: BootstrapContext,
  options: PlanOptions,
): Promise<readonly PasswordPlan[]> => {
  const requests = [];
  for (const need of options.needs)
    requests.push(
      options.originals === 'ignore'
        ? { ...(await readCopies(context, { ...need, original: undefined })), remembered: undefined }
        : await readCopies(context, need),
    );
  const passwords = options.earlier
    ? new Map(options.earlier.map(({ cache, password }) => [cache, password]))
    : await obtainPasswords(context, { ...options, requests });
  return requests.map(({ stored, ...request }) => {
    const password = keepUser(passwords.get(request.cache), [...stored.values()].find(Boolean));
    const readable = Object.entries((options.originals === 'use' && password?.readable) || {});
    const originals = Object.fromEntries(readable.filter(([region]) => stored.has(region)));
    const copies = [...stored.keys()].filter((region) => !(region in originals));
    const outdated = copies.filter(
      (region) => password && !isDeepStrictEqual(stored.get(region), password.credentials),
    );
    return { ...request, stored, password, originals, copies, outdated };
  });
};

/** Throws `UsageError` if a copy would stay empty, or differ from another. */
export const assertPasswordsKnown = (plans: readonly PasswordPlan[]): void => {
  const missing = plans.filter(({ password, hasCopies }) => !password && !hasCopies);
  if (missing.length === 0) return;
  const options = missing.map(({ cache }) => `--password-from ${cache}=ARN`).join(' ');
  const [suggestion] = missing.flatMap(({ suggestions }) => suggestions);
  throw new UsageError(
    `a password is required: add ${options}, with the ARN of a secret or a parameter, or with - for standard input${suggestion ? `. A task definition reads ${suggestion.reference}` : ''}`,
  );
};

/** Pure. */
export const withPasswordCopies = (
  stack: BootstrapStack,
  { plans, deployment }: { readonly plans: readonly PasswordPlan[]; readonly deployment: Deployment },
): BootstrapStack => ({
  ...stack,
  planned: plans
    .filter(({ copies }) => copies.includes(stack.region))
    .reduce((resources, { cache, password, remembered }) => {
      const name = deploymentNames(deployment).passwordCopy(cache);
      return withPasswordCopy(resources, { cache, name, source: (password ? password.source : remembered)?.reference });
    }, stack.planned),
});

/** Writes the outdated copies, and returns the ARN of each Region's secret. Safe to repeat. Throws `UsageError`. */
export const writeCopies = async (context: BootstrapContext, plan: PasswordPlan): Promise<Record<string, string>> => {
  const SecretId = deploymentNames(context.deployment).passwordCopy(plan.cache);
  const arns = { ...plan.originals };
  for (const region of plan.copies) {
    const client = context.aws.connect(SecretsManagerClient, region);
    const { ARN = '' } = await callRegion<{ readonly ARN?: string | undefined }>(context, region, () =>
      plan.outdated.includes(region)
        ? client.send(new PutSecretValueCommand({ SecretId, SecretString: JSON.stringify(plan.password?.credentials) }))
        : client.send(new DescribeSecretCommand({ SecretId })),
    );
    arns[region] = ARN;
  }
  return arns;
};

/** A password that is typed without a user name belongs to the same user as before. */
const keepUser = (password: Password | undefined, copy: Credentials | undefined): Password | undefined =>
  password && !password.source ? { credentials: { ...copy, ...password.credentials } } : password;

const readCopies = async (context: BootstrapContext, { stacks, original, ...need }: PasswordNeed) => {
  const stored = new Map<string, Credentials | undefined>();
  for (const { region, ids } of stacks) {
    const arn = ids.get(logicalIds.password(need.cache));
    const text = arn && (await readValue(context, { service: 'secretsmanager', region, arn }));
    stored.set(region, parseCredentials(text ?? ''));
  }
  const [first, ...others] = stored.values();
  const [recorded = ''] = stacks.flatMap(({ deployed }) => findPasswordSource(deployed, need.cache) ?? []);
  const originalArn = original && (await resolveSecretArn(context, original));
  // The recorded source may be the same secret, with a JSON key.
  const source = parseSource(
    originalArn === undefined || recorded.startsWith(`${originalArn}:`) ? recorded : originalArn,
  );
  const remembered = source && { ...source, isConfigured: originalArn !== undefined };
  const hasCopies = first !== undefined && others.every((other) => isDeepStrictEqual(other, first));
  return { ...need, stored, remembered, hasCopies };
};
