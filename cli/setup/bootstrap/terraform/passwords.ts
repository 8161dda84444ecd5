import { DescribeSecretCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { type BootstrapContext, callRegion } from '../context.ts';
import type { PasswordNeed, PasswordPlan } from '../passwords/copies.ts';
import { parseSource } from '../passwords/source.ts';
import type { BootstrapStack } from '../stacks.ts';
import { findPasswordSource, logicalIds } from '../template.ts';

/**
 * Plans a secret in each Region, which Terraform fills. It reads no password, because a read-only role may not. Throws
 * `UsageError`.
 */
export const planTerraformPasswords = async (
  context: BootstrapContext,
  needs: readonly PasswordNeed[],
): Promise<readonly PasswordPlan[]> => {
  const plans: PasswordPlan[] = [];
  for (const { stacks, ...need } of needs) {
    const filled = await Promise.all(stacks.map((stack) => isFilled(context, { stack, cache: need.cache })));
    const [source = ''] = stacks.flatMap(({ deployed }) => findPasswordSource(deployed, need.cache) ?? []);
    plans.push({
      ...need,
      password: undefined,
      remembered: parseSource(source),
      hasCopies: filled.every(Boolean),
      originals: {},
      copies: stacks.map(({ region }) => region),
      outdated: [],
    });
  }
  return plans;
};

const isFilled = async (
  context: BootstrapContext,
  { stack: { region, ids }, cache }: { readonly stack: BootstrapStack; readonly cache: string },
): Promise<boolean> => {
  const SecretId = ids.get(logicalIds.password(cache));
  if (SecretId === undefined) return false;
  const { VersionIdsToStages = {} } = await callRegion(context, region, () =>
    context.aws.connect(SecretsManagerClient, region).send(new DescribeSecretCommand({ SecretId })),
  );
  return Object.values(VersionIdsToStages).flat().includes('AWSCURRENT');
};
