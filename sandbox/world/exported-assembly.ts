import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { unzipSync } from 'fflate';
import { indexFile, readIndex } from '../../cli/setup/export/export-index.ts';
import type { Config } from '../../functions/contract/config.ts';
import { temporaryAssembly } from '../../infra/synthesise.ts';
import { SandboxError } from './options.ts';

/** Builds a cloud assembly from an export's unmodified templates and unzipped functions. Throws `SandboxError`. */
export const buildExportedAssembly = (folder: string, config: Config): string => {
  const index = readIndex(folder);
  if (!index) throw new SandboxError(`${folder} has no valid ${indexFile}: specify a folder that gdf export created`);
  if (!isDeepStrictEqual(index.configuration, JSON.parse(JSON.stringify(config))))
    throw new SandboxError(
      `${folder} was exported from a different configuration than the sandbox is using: export again, or specify that configuration with --config. An export cannot be used with --tls, or with a takeover.endpoint in AWS`,
    );
  const read = (file: string): Buffer => {
    if (existsSync(path.join(folder, file))) return readFileSync(path.join(folder, file));
    throw new SandboxError(`${path.join(folder, file)} is missing: export again`);
  };
  const assembly = temporaryAssembly();
  const write = (file: string, content: string | Uint8Array): void => {
    mkdirSync(path.dirname(path.join(assembly, file)), { recursive: true });
    writeFileSync(path.join(assembly, file), content);
  };

  const zips = [...new Set(index.stacks.flatMap(({ functions }) => functions))];
  for (const zip of zips)
    for (const [name, content] of Object.entries(unzipSync(read(zip))))
      if (!name.endsWith('/')) write(`${zip}/${name}`, content);
  for (const { template } of index.stacks) write(template, read(template));
  const files = zips.map((zip) => [zip, { source: { path: zip }, destinations: { all: { objectKey: zip } } }]);
  write('assets.json', JSON.stringify({ files: Object.fromEntries(files) }));
  const stacks = index.stacks.map(({ name, region, template: templateFile, after: dependencies }) => {
    const environment = `aws://${config.account}/${region}`;
    return [name, { type: 'aws:cloudformation:stack', environment, dependencies, properties: { templateFile } }];
  });
  const assets = { type: 'cdk:asset-manifest', properties: { file: 'assets.json' } };
  write('manifest.json', JSON.stringify({ artifacts: { assets, ...Object.fromEntries(stacks) } }));
  return assembly;
};
