import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as z from 'zod';
import type { Targets } from './cloudformation/resource-type.ts';
import { type DeployedStack, deployStack } from './cloudformation/stack.ts';
import { SandboxError } from './world/options.ts';

export { Permissions, type Targets, TrustPolicies } from './cloudformation/resource-type.ts';
export type { DeployedResource, DeployedStack } from './cloudformation/stack.ts';

/**
 * Deploys the cloud assembly in `directory` as CloudFormation would: each stack to its Region, with intrinsic functions
 * resolved and resources created in dependency order. Anything unsupported throws a `SandboxError` that includes the
 * stack, logical id and type. `existingStacks` lists the account's other stacks.
 */
export const deployAssembly = async (
  directory: string,
  targets: Targets,
  existingStacks: readonly DeployedStack[] = [],
): Promise<readonly DeployedStack[]> => {
  const { stacks, assets } = readAssembly(directory);
  const deployedStacks: DeployedStack[] = [];
  for (const stack of stacks)
    deployedStacks.push(
      await deployStack(stack, { targets, assets, existing: [...existingStacks, ...deployedStacks] }),
    );
  return deployedStacks;
};

const Manifest = z.looseObject({
  artifacts: z.record(
    z.string(),
    z.looseObject({
      type: z.string(),
      environment: z.string().optional(),
      dependencies: z.array(z.string()).default([]),
      properties: z.looseObject({}).default({}),
    }),
  ),
});

const StackProperties = z.looseObject({ templateFile: z.string(), stackName: z.string().optional() });

const AssetFile = z.looseObject({
  source: z.looseObject({ path: z.string() }),
  destinations: z.record(z.string(), z.looseObject({ objectKey: z.string() })),
});
const Assets = z.looseObject({ files: z.record(z.string(), AssetFile).default({}) });

export interface AssembledStack {
  readonly name: string;
  readonly region: string;
  readonly account: string;
  readonly template: Template;
}

/** The output of `cdk synth`. */
export interface Assembly {
  /** The stacks, in dependency order. */
  readonly stacks: readonly AssembledStack[];
  /** The directory or file of each asset, by its key in the assets bucket. */
  readonly assets: ReadonlyMap<string, string>;
}

/** Reads a cloud assembly, including nested assemblies. Throws `SandboxError`. */
export const readAssembly = (directory: string): Assembly => {
  const { artifacts } = readJsonFile(join(directory, 'manifest.json'), Manifest);
  const stacks = new Map<string, AssembledStack>();
  const nestedAssemblies: Assembly[] = [];
  const assets = new Map<string, string>();

  for (const id of sortByDependencies(artifacts)) {
    const artifact = artifacts[id];
    if (!artifact) continue;
    const { type, environment = '', properties } = artifact;
    if (type === 'cdk:cloud-assembly')
      nestedAssemblies.push(readAssembly(join(directory, String(properties.directoryName))));
    if (type === 'cdk:asset-manifest') readAssets(directory, String(properties.file), assets);
    if (type === 'aws:cloudformation:stack') stacks.set(id, readStack(directory, { id, environment, properties }));
  }
  return {
    stacks: [...stacks.values(), ...nestedAssemblies.flatMap((assembly) => assembly.stacks)],
    assets: new Map([...assets, ...nestedAssemblies.flatMap((assembly) => [...assembly.assets])]),
  };
};

const readStack = (
  directory: string,
  artifact: { id: string; environment: string; properties: unknown },
): AssembledStack => {
  const { templateFile, stackName } = StackProperties.parse(artifact.properties);
  const match = /^aws:\/\/(\d{12})\/([a-z0-9-]+)$/.exec(artifact.environment);
  if (!match)
    throw new SandboxError(
      `stack ${artifact.id}: its environment is ${artifact.environment}, but the sandbox needs an account and a Region`,
    );
  const [, account = '', region = ''] = match;
  const template = readJsonFile(join(directory, templateFile), Template);
  return { name: stackName ?? artifact.id, region, account, template };
};

const readAssets = (directory: string, file: string, assets: Map<string, string>): void => {
  for (const { source, destinations } of Object.values(readJsonFile(join(directory, file), Assets).files))
    for (const { objectKey } of Object.values(destinations)) assets.set(objectKey, resolve(directory, source.path));
};

const readJsonFile = <T>(file: string, schema: z.ZodType<T>): T => {
  if (!existsSync(file)) throw new SandboxError(`${file} does not exist: run npx cdk synth`);
  const parsed = schema.safeParse(JSON.parse(readFileSync(file, 'utf8')));
  if (parsed.success) return parsed.data;
  throw new SandboxError(
    `${file}: ${parsed.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`)[0]}`,
  );
};

const sortByDependencies = (artifacts: z.infer<typeof Manifest>['artifacts']): readonly string[] => {
  const orderedIds = new Set<string>();
  const visit = (id: string): void => {
    if (orderedIds.has(id)) return;
    for (const dependency of artifacts[id]?.dependencies ?? []) visit(dependency);
    orderedIds.add(id);
  };
  for (const id of Object.keys(artifacts)) visit(id);
  return [...orderedIds];
};

const Resource = z.looseObject({
  Type: z.string(),
  Properties: z.record(z.string(), z.unknown()).default({}),
  DependsOn: z
    .union([z.string(), z.array(z.string())])
    .transform((names) => [names].flat())
    .default([]),
});

/** The parts of a CloudFormation template that the sandbox reads. `Rules` and metadata are ignored. */
export const Template = z.looseObject({
  Parameters: z.record(z.string(), z.looseObject({ Default: z.unknown().optional() })).default({}),
  Resources: z.record(z.string(), Resource),
  Outputs: z
    .record(z.string(), z.looseObject({ Value: z.unknown(), Export: z.object({ Name: z.unknown() }).optional() }))
    .default({}),
});
export type Template = z.infer<typeof Template>;
