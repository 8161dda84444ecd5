import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { maxTemplateBytes, NotSynthesised } from '../../../infra/not-synthesised.ts';
import { synthesise } from '../../../infra/synthesise.ts';
import { UsageError } from '../../output/usage-error.ts';
import { generateDeployScript } from './deploy-script.ts';
import {
  attributesFile,
  type ExportedStack,
  type Index,
  indexFile,
  moduleFile,
  readmeFile,
  revisionParameter,
  scriptFile,
} from './export-index.ts';
import { generateTerraformModule } from './terraform/module.ts';
import { generateReadme } from './terraform/readme.ts';

/** The contents of each exported file, keyed by relative path. */
export type Files = ReadonlyMap<string, Uint8Array>;

/** A stack's entry in the CDK's `manifest.json`. */
interface Artifact {
  readonly type: string;
  readonly environment: string;
  readonly dependencies?: readonly string[];
  readonly properties: { readonly templateFile: string };
}

/** Builds a configuration's export in memory. Throws `UsageError`. */
export const synthesiseExport = async (config: Config): Promise<ReturnType<typeof buildExportFiles>> => {
  const assembly = await synthesise(config).catch((cause: unknown) => {
    throw cause instanceof NotSynthesised ? new UsageError(cause.message, { cause }) : cause;
  });
  return buildExportFiles(assembly, config);
};

/** Builds the export from a cloud assembly. The output does not depend on the time, the machine or any local path. */
export const buildExportFiles = (
  assembly: string,
  config: Config,
): { readonly index: Index; readonly files: Files } => {
  const readJson = (file: string) => JSON.parse(readFileSync(path.join(assembly, file), 'utf8'));
  const artifacts = new Map(
    Object.entries<Artifact>(readJson('manifest.json').artifacts).filter(
      ([, { type }]) => type === 'aws:cloudformation:stack',
    ),
  );
  const files = new Map<string, Uint8Array>();
  const keys = new Map<string, string>();
  const zipOnce = (assetKey: string): string => {
    const existingKey = keys.get(assetKey);
    if (existingKey !== undefined) return existingKey;
    const zip = zipFolder(path.join(assembly, `asset.${path.basename(assetKey, '.zip')}`));
    const key = `functions/${createHash('sha256').update(zip).digest('hex').slice(0, 20)}.zip`;
    keys.set(assetKey, key);
    files.set(key, zip);
    return key;
  };

  const stacks = [...artifacts].map(([name, { environment, dependencies = [], properties }]): ExportedStack => {
    const region = path.posix.basename(environment);
    const template = `templates/${name}.json`;
    const { exported: exportedTemplate, functions } = withoutBootstrap(readJson(properties.templateFile), {
      bucket: deploymentNames(config).codeBucket(region),
      getObjectKey: zipOnce,
    });
    files.set(template, serialiseTemplate(withRevision(exportedTemplate)));
    return { name, region, template, functions, after: dependencies.filter((id) => artifacts.has(id)) };
  });
  const index = { stacks: sortByDependencies(stacks), configuration: config };
  files.set(indexFile, Buffer.from(`${JSON.stringify(index, undefined, 2)}\n`));
  files.set(moduleFile, Buffer.from(generateTerraformModule(config, index.stacks)));
  files.set(readmeFile, Buffer.from(generateReadme(config, index.stacks)));
  files.set(scriptFile, Buffer.from(generateDeployScript(config, index.stacks)));
  files.set(attributesFile, Buffer.from(buildGitAttributes(config)));
  return { index, files };
};

const buildGitAttributes = (
  config: Config,
): string => `# With Windows line endings, ${scriptFile} would not run and the template hashes would change.
/${attributesFile} text eol=lf
/${readmeFile} text eol=lf
/gdf-* text eol=lf
/templates/${deploymentNames(config).stem}-*.json text eol=lf
`;

/** Serialises a template with indentation if that fits the size limit, so that diffs are easy to review. */
export const serialiseTemplate = (template: object): Buffer => {
  const indentedJson = Buffer.from(`${JSON.stringify(template, undefined, 2)}\n`);
  return indentedJson.length <= maxTemplateBytes ? indentedJson : Buffer.from(`${JSON.stringify(template)}\n`);
};

const sortByDependencies = (stacks: readonly ExportedStack[]): ExportedStack[] => {
  const withDependencies = (stack: ExportedStack): ExportedStack[] => [
    ...stacks.filter(({ name }) => stack.after.includes(name)).flatMap(withDependencies),
    stack,
  ];
  return [...new Set(stacks.flatMap(withDependencies))];
};

/**
 * Zip files store local times, so a local date produces identical bytes in every time zone. The file mode lets Lambda
 * read the files.
 */
const zipFolder = (folder: string): Uint8Array =>
  zipSync(Object.fromEntries(listFiles(folder).map((name) => [name, readFileSync(path.join(folder, name))])), {
    mtime: new Date(2000, 0, 1, 12),
    os: unixOsCode,
    attrs: 0o100644 * 2 ** 16,
  });

/** Uses forward slashes and sorts the paths, so that the list is the same on every platform. */
const listFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(path.join(folder, name)).isFile())
    .map((name) => name.replaceAll(path.sep, '/'))
    .sort();

const unixOsCode = 3;

interface Template {
  readonly Parameters?: Readonly<Record<string, unknown>>;
  readonly Rules?: Readonly<Record<string, unknown>>;
  readonly Outputs?: Readonly<Record<string, unknown>>;
  readonly Resources: Readonly<
    Record<string, { readonly Properties?: { Code?: { S3Bucket: unknown; S3Key: string } } }>
  >;
}

/** Returns the CDK's template unchanged, except that the function code comes from a bucket specified by a parameter. */
const withoutBootstrap = (
  { Parameters, Rules, ...template }: Template,
  { bucket, getObjectKey }: { readonly bucket: string; readonly getObjectKey: (assetKey: string) => string },
): { readonly exported: Template; readonly functions: string[] } => {
  const functions = new Set<string>();
  for (const { Properties } of Object.values(template.Resources)) {
    if (!Properties?.Code) continue;
    Properties.Code = { S3Bucket: { Ref: 'CodeBucket' }, S3Key: getObjectKey(Properties.Code.S3Key) };
    functions.add(Properties.Code.S3Key);
  }
  const { BootstrapVersion: _version, ...parameters } = Parameters ?? {};
  const { CheckBootstrapVersion: _check, ...rules } = Rules ?? {};
  const CodeBucket = {
    Type: 'String',
    Default: bucket,
    Description: 'The bucket in this Region that contains functions/',
  };
  const exportedTemplate = {
    ...template,
    Parameters: { ...parameters, ...(functions.size > 0 && { CodeBucket }) },
    ...(Object.keys(rules).length > 0 && { Rules: rules }),
  };
  return { exported: exportedTemplate, functions: [...functions].sort() };
};

/**
 * An output echoes the parameter, because CloudFormation skips an update that does not change any resource or output.
 * Terraform would then plan the same update forever.
 * https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/2027
 */
const withRevision = (template: Template): Template => ({
  ...template,
  Parameters: {
    ...template.Parameters,
    [revisionParameter]: { Type: 'String', Default: 'unknown', Description: 'Identifies the template to Terraform' },
  },
  Outputs: { ...template.Outputs, DeployedRevision: { Value: { Ref: revisionParameter } } },
});
