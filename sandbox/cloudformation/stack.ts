import type { AssembledStack, Template } from '../cloudformation.ts';
import { SandboxError } from '../world/options.ts';
import { isObject, type Lookup, noValue, resolve } from './intrinsics.ts';
import { registry } from './registry.ts';
import { type DeployContext, generatePhysicalName, type ResourceHandle, type Targets } from './resource-type.ts';

export interface DeployedResource extends ResourceHandle {
  readonly logicalId: string;
  readonly type: string;
}

/** A stack as it was deployed. */
export interface DeployedStack {
  readonly name: string;
  readonly region: string;
  readonly resources: readonly DeployedResource[];
  readonly outputs: Readonly<Record<string, unknown>>;
  /** The names of its exports. */
  readonly exports: readonly unknown[];
}

interface StackContext {
  readonly targets: Targets;
  readonly assets: ReadonlyMap<string, string>;
  readonly existing: readonly DeployedStack[];
}

/** Deploys a stack's resources in dependency order. Throws `SandboxError` at the first resource that fails. */
export const deployStack = async (
  stack: AssembledStack,
  { targets, assets, existing: existingStacks }: StackContext,
): Promise<DeployedStack> => {
  const exports = withStackError(stack, () => getUniqueExports(stack, existingStacks));
  const deployedResources = new Map<string, DeployedResource>();
  const lookup = createStackLookup(stack, deployedResources);

  for (const logicalId of withStackError(stack, () => sortResources(stack.template))) {
    const resource = stack.template.Resources[logicalId];
    if (!resource) continue;
    const { Type: type, Properties } = resource;
    const location = `stack ${stack.name}, ${logicalId} (${type})`;
    const handle = await withResourceError(location, async () => {
      const kind = registry[type];
      if (!kind) throw new Error('the sandbox does not support this resource type');
      return await kind.deploy(resolve(Properties, lookup), createDeployContext(stack, { logicalId, targets, assets }));
    });
    deployedResources.set(logicalId, { logicalId, type, ...handle });
  }
  const { name, region } = stack;
  return { name, region, resources: [...deployedResources.values()], outputs: resolveOutputs(stack, lookup), exports };
};

/**
 * Throws if another stack in the Region already has one of the exports. AWS does not document when it checks this. In
 * the following report, the export was rejected before the resources, even though their fixed names were also in use:
 * https://shou2017.com/en/post/2023/0328_aws_the_stack_named_cdktoolkit_failed_creation
 */
const getUniqueExports = (
  { template, region }: AssembledStack,
  existingStacks: readonly DeployedStack[],
): readonly unknown[] => {
  const exports = Object.values(template.Outputs).flatMap(({ Export }) => Export?.Name ?? []);
  for (const name of exports) {
    const owner = existingStacks.find((other) => other.region === region && other.exports.includes(name));
    if (owner) throw new Error(`Export with name ${name} is already exported by stack ${owner.name}`);
  }
  return exports;
};

const withStackError = <T>({ name }: AssembledStack, action: () => T): T => {
  try {
    return action();
  } catch (cause) {
    throw new SandboxError(`stack ${name}: ${getMessage(cause)}`, { cause });
  }
};

const withResourceError = async <T>(location: string, action: () => Promise<T>): Promise<T> => {
  try {
    return await action();
  } catch (cause) {
    throw new SandboxError(`${location}: ${getMessage(cause)}`, { cause });
  }
};

const getMessage = (cause: unknown): string => (cause instanceof Error ? cause.message : String(cause));

export const createDeployContext = (
  { name, region, account }: AssembledStack,
  { logicalId, targets, assets }: { logicalId: string; targets: Targets; assets: ReadonlyMap<string, string> },
): DeployContext => ({
  stack: name,
  logicalId,
  region,
  account,
  targets,
  generateName: (maxLength) => generatePhysicalName({ stack: name, region, logicalId }, maxLength),
  asset: (key) => assets.get(key),
});

const resolveOutputs = ({ template }: AssembledStack, lookup: Lookup): Readonly<Record<string, unknown>> =>
  Object.fromEntries(Object.entries(template.Outputs).map(([name, { Value }]) => [name, resolve(Value, lookup)]));

export const createStackLookup = (
  stack: AssembledStack,
  deployedResources: ReadonlyMap<string, DeployedResource>,
): Lookup => {
  const { template, name, region, account } = stack;
  const pseudoParameters: Readonly<Record<string, unknown>> = {
    'AWS::Region': region,
    'AWS::AccountId': account,
    'AWS::Partition': 'aws',
    'AWS::URLSuffix': 'amazonaws.com',
    'AWS::NoValue': noValue,
    'AWS::StackName': name,
    'AWS::StackId': `arn:aws:cloudformation:${region}:${account}:stack/${name}/sandbox`,
    'AWS::NotificationARNs': [],
  };
  return {
    ref: (id) => deployedResources.get(id)?.ref ?? template.Parameters[id]?.Default ?? pseudoParameters[id],
    attribute: (id, attribute) => {
      const value = deployedResources.get(id)?.attributes?.[attribute];
      if (value !== undefined) return value;
      throw new Error(
        `Fn::GetAtt refers to ${id}.${attribute}, which ${template.Resources[id] ? 'is not an attribute in the sandbox' : 'is not a resource'}`,
      );
    },
  };
};

/** Lists the logical ids that a value refers to, including parameters and unknown names. */
const findReferences = (value: unknown): readonly string[] => {
  if (Array.isArray(value)) return value.flatMap(findReferences);
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    if (key === 'Ref') return [String(item)];
    if (key === 'Fn::GetAtt') return [String(Array.isArray(item) ? item[0] : item).split('.')[0] ?? ''];
    return key === 'Fn::Sub' ? [...findSubReferences(item), ...findReferences(item)] : findReferences(item);
  });
};

const findSubReferences = (argument: unknown): readonly string[] => {
  const text = String(Array.isArray(argument) ? argument[0] : argument);
  return [...text.matchAll(/\$\{([^!}][^}]*)\}/g)].map(([, name = '']) => name.split('.')[0] ?? '');
};

/** Sorts a template's resources in dependency order. If there is a cycle, throws an error that lists it. */
export const sortResources = ({ Resources }: Pick<Template, 'Resources'>): readonly string[] => {
  const orderedIds = new Set<string>();
  const visit = (id: string, path: readonly string[]): void => {
    const resource = Resources[id];
    if (!resource || orderedIds.has(id)) return;
    if (path.includes(id)) throw new Error(`circular dependency: ${[...path.slice(path.indexOf(id)), id].join(' → ')}`);
    for (const name of [...findReferences(resource.Properties), ...resource.DependsOn]) visit(name, [...path, id]);
    orderedIds.add(id);
  };
  for (const id of Object.keys(Resources)) visit(id, []);
  return [...orderedIds];
};
