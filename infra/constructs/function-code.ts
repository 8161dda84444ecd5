import { writeFileSync } from 'node:fs';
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
          return true;
        },
      },
    },
  });
};
