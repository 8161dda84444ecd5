import { isDeepStrictEqual } from 'node:util';
import { Stack, Token } from 'aws-cdk-lib';
import type { Construct, IConstruct } from 'constructs';
import { Config } from '../../functions/contract/config.ts';
import { findCdkTokens } from '../../functions/contract/config-tokens.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { describeDeployment } from '../../functions/contract/deployment.ts';
import type { Region } from '../../functions/contract/region.ts';
import { listOwnedResources } from './ownership.ts';
import { listProtectedEntries, type RegionContext } from './region-context.ts';

interface StackExpectations {
  readonly config: Config;
  /** Required if the stack is Region-agnostic. */
  readonly region?: Region | undefined;
  /** The Regions in which the configuration expects this construct. */
  readonly allowedRegions: readonly Region[];
}

/**
 * Returns a complete configuration unchanged. Any other has skipped `defineConfig` or was modified afterwards, so it
 * is validated and gets its defaults. Throws `InvalidConfig`.
 */
export const resolveConfig = (config: Config): Config => {
  const { success, data } = Config.safeParse(config);
  return success && isDeepStrictEqual(data, config) && findCdkTokens(config).length === 0
    ? config
    : defineConfig(config);
};

/** Like `resolveStackRegion`, for a construct whose resources have fixed names. Throws if another one has the same. */
export const resolveStackContext = (scope: Construct, expectations: StackExpectations): RegionContext => {
  const context = { config: expectations.config, region: resolveStackRegion(scope, expectations) };
  const [conflict] = findSiblingConstructs(scope, context).flatMap((sibling) =>
    findConflicts({ scope, context }, sibling),
  );
  if (conflict !== undefined) throw new Error(`${scope.node.path}: ${conflict}`);
  contexts.set(scope, context);
  return context;
};

/**
 * Resolves the Region of the stack that contains a construct. Names and grants include the account and the Region, so
 * both must match the configuration. Otherwise, throws a one-line error that says what to fix.
 */
export const resolveStackRegion = (
  scope: Construct,
  { config, region: specifiedRegion, allowedRegions }: StackExpectations,
): Region => {
  const { account, region: stackRegion } = Stack.of(scope);
  const region = Token.isUnresolved(stackRegion) ? specifiedRegion : stackRegion;
  const createStackError = (line: string) => new Error(`${scope.node.path}: ${line}`);
  const suggestion = `create the stack with env: { account: '${config.account}', region: '${specifiedRegion ?? allowedRegions[0]}' }`;

  if (region === undefined) throw createStackError(`expected a stack with an explicit Region: ${suggestion}`);
  if (!Token.isUnresolved(account) && account !== config.account)
    throw createStackError(`expected a stack in account ${config.account}, as configured, but got one in ${account}`);
  if (!allowedRegions.includes(region) || (specifiedRegion !== undefined && specifiedRegion !== region))
    throw createStackError(
      `expected a stack in ${specifiedRegion ?? allowedRegions.join(' or ')}, as configured, but got one in ${region}`,
    );
  return region;
};

const contexts = new WeakMap<IConstruct, RegionContext>();

interface PlacedConstruct {
  readonly scope: IConstruct;
  readonly context: RegionContext;
}

/** Finds the app's other constructs of the same type in the same account and Region. */
const findSiblingConstructs = (scope: Construct, { config, region }: RegionContext): readonly PlacedConstruct[] =>
  scope.node.root.node.findAll().flatMap((sibling) => {
    const context = sibling.constructor === scope.constructor ? contexts.get(sibling) : undefined;
    return context?.region === region && context.config.account === config.account ? { scope: sibling, context } : [];
  });

/** Lists the reasons why two constructs cannot both be deployed, each with its remedy. */
const findConflicts = ({ scope, context }: PlacedConstruct, sibling: PlacedConstruct): readonly string[] => {
  const { config, region } = context;
  const { path } = sibling.scope.node;
  if (config.name === sibling.context.config.name)
    return [
      `${region} in account ${config.account} already has ${path}, and the resource names are fixed: give each configuration its own name, or put all datastores in one configuration`,
    ];
  if (Stack.of(scope) === Stack.of(sibling.scope))
    return [`this stack already has ${path}: give each deployment its own stack`];
  const owner = describeDeployment(sibling.context.config.name);
  const ownedExports = new Set(listOwnedResources(sibling.context).map(({ exportName }) => exportName));
  const usedNames = new Set(listProtectedEntries(sibling.context).map(({ name }) => name));
  return [
    ...listOwnedResources(context)
      .filter(({ exportName }) => ownedExports.has(exportName))
      .map(
        ({ setting, description: resource }) =>
          `${setting}: ${owner} already controls ${resource}: keep it in only one configuration`,
      ),
    ...listProtectedEntries(context)
      .filter(({ name }) => usedNames.has(name))
      .map(
        ({ setting }) =>
          `${setting}: ${owner} also uses this name, and clients find a cache by its name: choose a different name`,
      ),
  ];
};
