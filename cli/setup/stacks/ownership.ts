import { GetCallerIdentityCommand } from '@aws-sdk/client-sts';
import type { Config } from '../../../functions/contract/config.ts';
import { names } from '../../../functions/contract/names.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { assertExpectedAccount } from '../../aws/account.ts';
import type { CallTarget } from '../../output/failure.ts';
import { requireRegionOf } from '../../output/require-one-of.ts';
import { revisionParameter } from '../export/export-index.ts';
import { connectToSts, type StackAccess } from './connect.ts';
import { deployOrExplain } from './explain.ts';
import type { DeployedStack, Template } from './read-stack.ts';

/** Lists the Regions that have stacks, or only the requested one. Throws `UsageError` for any other Region. Pure. */
export const selectRegions = ({ regions, witness }: Config, requested: string | undefined): readonly Region[] => {
  const all = [regions, witness ?? []].flat();
  return requested === undefined ? all : [requireRegionOf('this deployment', requested, all)];
};

/** Other commands only warn if STS does not respond. Stacks have the same names in every account, so this one throws. */
export const verifyAccount = async (aws: StackAccess, target: CallTarget): Promise<void> => {
  const command = new GetCallerIdentityCommand({});
  const { Account = 'unknown' } = await deployOrExplain(target, () => connectToSts(aws, target).send(command));
  assertExpectedAccount({ outcome: 'answered', value: Account }, target);
};

/**
 * Returns the tool that manages a stack and would undo gdf's changes. Only exported templates have a revision, and
 * Terraform sets it to the template's key. Pure.
 */
export const findOtherTool = ({ parameters }: DeployedStack): 'the CDK' | 'Terraform' | undefined => {
  const revision = parameters[revisionParameter];
  if (revision !== undefined) return revision.startsWith('templates/') ? 'Terraform' : undefined;
  return 'the CDK';
};

/** Lists the datastores and caches in a template, which has one `TouchCache` function for each. Pure. */
export const listProtectedNames = ({ Resources }: Template): readonly string[] =>
  Object.values(Resources).flatMap(({ Type, Properties }) => {
    const [name, prefix] = [String(Properties?.FunctionName), names.touchCache('')];
    return Type === 'AWS::Lambda::Function' && name.startsWith(prefix) ? name.slice(prefix.length) : [];
  });
