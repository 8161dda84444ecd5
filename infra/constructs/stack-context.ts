import { Stack, Token } from 'aws-cdk-lib';
import type { Construct, IConstruct } from 'constructs';
import type { Config } from '../../functions/contract/config.ts';
import { problemLine } from '../../functions/contract/config-problem.ts';
import { findCdkTokens } from '../../functions/contract/config-tokens.ts';
import { InvalidConfig } from '../../functions/contract/define-config.ts';
import { describeDeployment } from '../../functions/contract/deployment.ts';
import type { Region } from '../../functions/contract/region.ts';
import { listRegionClaims } from './claims.ts';
import { type RegionContext, subjectsInRegion } from './region-context.ts';

interface StackExpectations {
  readonly config: Config;
  /** Required if the stack is Region-agnostic. */
  readonly region?: Region | undefined;
  /** The Regions in which the configuration expects this construct. */
  readonly among: readonly Region[];
}

/**
 * Resolves the account and Region of the stack that contains a construct. Names and grants include both, so they must
 * match the configuration. Otherwise, throws a one-line error that says what to fix.
 */
export const stackContext = (
  scope: Construct,
  { config, region: specifiedRegion, among }: StackExpectations,
): RegionContext => {
  // The app may have modified the configuration after `defineConfig` validated it.
  const tokens = findCdkTokens(config);
  if (tokens.length > 0) throw new InvalidConfig(tokens.map(problemLine));

  const { account, region: stackRegion } = Stack.of(scope);
  const region = Token.isUnresolved(stackRegion) ? specifiedRegion : stackRegion;
  const stackError = (line: string) => new Error(`${scope.node.path}: ${line}`);
  const remedy = `create the stack with env: { account: '${config.account}', region: '${specifiedRegion ?? among[0]}' }`;

  if (region === undefined) throw stackError(`expected a stack with an explicit Region: ${remedy}`);
  if (!Token.isUnresolved(account) && account !== config.account)
    throw stackError(`expected a stack in account ${config.account}, as configured, but got one in ${account}`);
  if (!among.includes(region) || (specifiedRegion !== undefined && specifiedRegion !== region))
    throw stackError(
      `expected a stack in ${specifiedRegion ?? among.join(' or ')}, as configured, but got one in ${region}`,
    );
  const context = { config, region };
  const [conflict] = findSiblingConstructs(scope, context).flatMap((other) => findConflicts({ scope, context }, other));
  if (conflict !== undefined) throw stackError(conflict);
  contexts.set(scope, context);
  return context;
};

const contexts = new WeakMap<IConstruct, RegionContext>();

interface PlacedConstruct {
  readonly scope: IConstruct;
  readonly context: RegionContext;
}

/** Finds the app's other constructs of the same type in the same account and Region. */
const findSiblingConstructs = (scope: Construct, { config, region }: RegionContext): readonly PlacedConstruct[] =>
  scope.node.root.node.findAll().flatMap((other) => {
    const context = other.constructor === scope.constructor ? contexts.get(other) : undefined;
    return context?.region === region && context.config.account === config.account ? { scope: other, context } : [];
  });

/** Lists the reasons why two constructs cannot both be deployed, each with its remedy. */
const findConflicts = ({ scope, context }: PlacedConstruct, other: PlacedConstruct): readonly string[] => {
  const { config, region } = context;
  const { path } = other.scope.node;
  if (config.name === other.context.config.name)
    return [
      `${region} in account ${config.account} already has ${path}, and the resource names are fixed: give each configuration its own name, or put all datastores in one configuration`,
    ];
  if (Stack.of(scope) === Stack.of(other.scope))
    return [`this stack already has ${path}: give each deployment its own stack`];
  const owner = describeDeployment(other.context.config.name);
  const claimed = new Set(listRegionClaims(other.context).map(({ exportName }) => exportName));
  const taken = new Set(subjectsInRegion(other.context).map(({ name }) => name));
  return [
    ...listRegionClaims(context)
      .filter(({ exportName }) => claimed.has(exportName))
      .map(({ setting, what }) => `${setting}: ${owner} already controls ${what}: keep it in only one configuration`),
    ...subjectsInRegion(context)
      .filter(({ name }) => taken.has(name))
      .map(
        ({ setting }) =>
          `${setting}: ${owner} also uses this name, and clients find a cache by its name: choose a different name`,
      ),
  ];
};
