import {
  DescribeCacheClustersCommand,
  DescribeCacheParameterGroupsCommand,
  DescribeCacheParametersCommand,
  ElastiCacheClient,
  type Parameter,
} from '@aws-sdk/client-elasticache';
import { readAllItems } from '../../../functions/aws/paginate.ts';
import { type BootstrapContext, callRegion } from './context.ts';
import type { BootstrapStack } from './stacks.ts';
import { getParameterValues, logicalIds, type Parameters, withParameterGroup } from './template.ts';

/** The copy of a cache's parameter group in its recovery Region. */
export interface ParameterCopy extends Parameters {
  readonly cache: string;
  readonly region: string;
  /** The parameters in which an existing copy differs. */
  readonly drift: readonly string[];
  /** A node that uses the outdated copy. A refresh would change that node immediately, so the copy is left as it is. */
  readonly usedBy: string | undefined;
}

interface Original {
  readonly cache: string;
  readonly home: string;
  readonly group: string;
}

/** Reads the original group, and compares it with the stack's copy. Read-only. Throws `UsageError`. */
export const planParameterCopy = async (
  context: BootstrapContext,
  { cache, home, group, stack }: Original & { readonly stack: BootstrapStack },
): Promise<ParameterCopy> => {
  const { family, parameters } = await callRegion(context, home, () =>
    readGroup(context.aws.connect(ElastiCacheClient, home), group),
  );
  const logicalId = logicalIds.parameterGroup(cache, family);
  const [copied, id] = [getParameterValues(stack.deployed[logicalId]), stack.ids.get(logicalId)];
  const values = selectValues(parameters, copied);
  const drift = id ? Object.keys({ ...copied, ...values }).filter((name) => copied[name] !== values[name]) : [];
  const { region } = stack;
  const usedBy = id && drift.length > 0 ? await findNodeUsing(context, { region, group: id }) : undefined;
  return { cache, region, family, values, drift, usedBy };
};

/** Pure. */
export const withParameterCopies = (stack: BootstrapStack, copies: readonly ParameterCopy[]): BootstrapStack => ({
  ...stack,
  planned: copies
    .filter(({ region, usedBy }) => region === stack.region && usedBy === undefined)
    .reduce((resources, copy) => withParameterGroup(resources, copy.cache, copy), stack.planned),
});

/**
 * A parameter that was reset stays in the copy with its default value, so that the result does not depend on how
 * CloudFormation treats a removed one. Cluster mode is copied whatever its source, because a new group has it off.
 */
const selectValues = (parameters: readonly Parameter[], copied: Parameters['values']): Parameters['values'] =>
  Object.fromEntries(
    parameters.flatMap(({ ParameterName: name = '', ParameterValue: value, Source, IsModifiable }) => {
      const isCustom = (Source === 'user' && IsModifiable !== false) || (name === 'cluster-enabled' && value === 'yes');
      return (isCustom && value !== undefined) || name in copied ? [[name, value ?? '']] : [];
    }),
  );

const readGroup = async (client: ElastiCacheClient, CacheParameterGroupName: string) => {
  const { CacheParameterGroups } = await client.send(
    new DescribeCacheParameterGroupsCommand({ CacheParameterGroupName }),
  );
  const family = CacheParameterGroups?.[0]?.CacheParameterGroupFamily;
  if (!family) throw new Error(`the response does not include the family of ${CacheParameterGroupName}`);
  const parameters = await readAllItems('Parameters', (Marker) =>
    client.send(new DescribeCacheParametersCommand({ CacheParameterGroupName, Marker })),
  );
  return { family, parameters };
};

const findNodeUsing = async (
  context: BootstrapContext,
  { region, group }: { readonly region: string; readonly group: string },
): Promise<string | undefined> => {
  const client = context.aws.connect(ElastiCacheClient, region);
  const nodes = await callRegion(context, region, () =>
    readAllItems('CacheClusters', (Marker) => client.send(new DescribeCacheClustersCommand({ Marker }))),
  );
  return nodes.find((node) => node.CacheParameterGroup?.CacheParameterGroupName?.toLowerCase() === group.toLowerCase())
    ?.CacheClusterId;
};
