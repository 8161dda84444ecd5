import { chmodSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { AssetHashType, DockerImage, FileSystem } from 'aws-cdk-lib';
import { Code } from 'aws-cdk-lib/aws-lambda';
import type { Config } from '../../functions/contract/config.ts';
import { functionCode, root } from './files.ts';

/**
 * The single asset that all functions share. It contains their code and `config.json`, so that a failover does not
 * depend on reading the configuration from anywhere else.
 */
export const createFunctionAsset = (config: Config): Code => {
  const configuration = `${JSON.stringify(config, undefined, 2)}\n`;

  return Code.fromAsset(root, {
    assetHashType: AssetHashType.OUTPUT,
    bundling: {
      // The CDK caches assets by these options, so it stages and hashes one asset per configuration. The image is never
      // pulled, because the local bundler always either succeeds or throws.
      environment: { CONFIGURATION: configuration },
      image: DockerImage.fromRegistry('none'),
      local: {
        tryBundle: (outputDir) => {
          FileSystem.copyDirectory(functionCode(), outputDir);
          writeFileSync(path.join(outputDir, 'config.json'), configuration);
          makeReadable(outputDir);
          return true;
        },
      },
    },
  });
};

/**
 * The CDK zips files with the modes that the umask gave them, and Lambda reads them as another user. The asset hash
 * ignores modes, so they must not vary. https://github.com/aws/aws-cdk/issues/8233
 */
const makeReadable = (folder: string): void => {
  chmodSync(folder, 0o755);
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const entryPath = path.join(folder, entry.name);
    if (entry.isDirectory()) makeReadable(entryPath);
    else chmodSync(entryPath, 0o644);
  }
};
