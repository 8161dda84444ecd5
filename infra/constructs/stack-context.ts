import { Aws, Stack, Token } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import type { Config } from '../../functions/contract/config.ts';
import { problemLine } from '../../functions/contract/config-problem.ts';
import { tokensIn } from '../../functions/contract/config-tokens.ts';
import { InvalidConfig } from '../../functions/contract/define-config.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RegionContext } from './region-context.ts';

interface Wanted {
  readonly config: Config;
  /** Needed if the stack does not know its Region. */
  readonly region?: Region | undefined;
  /** The Regions in which the configuration expects this construct. */
  readonly among: readonly Region[];
}

/**
 * The account and Region of the stack that holds a construct. Names and grants contain both, so they must match the
 * configuration. Throws an error of one line that says what to correct.
 */
export const stackContext = (scope: Construct, { config, region: named, among }: Wanted): RegionContext => {
  // The app may have added to the configuration after `defineConfig` checked it.
  const tokens = tokensIn(config);
  if (tokens.length > 0) throw new InvalidConfig(tokens.map(problemLine));

  const { account, region: found } = Stack.of(scope);
  const region = Token.isUnresolved(found) ? named : found;
  const refuse = (line: string) => new Error(`${scope.node.path}: ${line}`);
  const remedy = `give the stack env: { account: '${config.account}', region: '${named ?? among[0]}' }`;

  if (region === undefined) throw refuse(`expected a stack that knows its Region: ${remedy}`);
  if (!Token.isUnresolved(account) && account !== config.account)
    throw refuse(`expected a stack in account ${config.account}, as the configuration says, got one in ${account}`);
  if (!among.includes(region) || (named !== undefined && named !== region))
    throw refuse(`expected a stack in ${named ?? among.join(' or ')}, as the configuration says, got one in ${region}`);
  const twin = twinOf(scope, { account: config.account, region });
  if (twin !== undefined)
    throw refuse(
      `${region} of account ${config.account} has ${twin} already, and their names are fixed: put all datastores into one configuration`,
    );
  return { config, region };
};

const twinOf = (scope: Construct, { account, region }: Pick<Stack, 'account' | 'region'>): string | undefined =>
  scope.node.root.node
    .findAll()
    .filter((other) => other !== scope && other.constructor === scope.constructor)
    .find((other) => [account, Aws.ACCOUNT_ID].includes(Stack.of(other).account) && Stack.of(other).region === region)
    ?.node.path;
