import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { AssetHashType, DockerImage } from 'aws-cdk-lib';
import { Code } from 'aws-cdk-lib/aws-lambda';
import type { Config } from '../../functions/contract/config.ts';
import { functionCode, root } from './files.ts';

/**
 * The bundle of a function: for `PromoteRegion`, that of `functions/handlers/promote-region.ts`. The configuration is
 * part of the bundle, so that a failover does not depend on reading it from elsewhere.
 */
export const bundled = (name: string, config: Config): Code => {
  const file = `${kebabCase(name)}.mjs`;
  const configuration = `const FAILOVER_CONFIG=${JSON.stringify(config)};\n`;

  return Code.fromAsset(root, {
    assetHashType: AssetHashType.OUTPUT,
    bundling: {
      // The CDK caches bundles by these options, so `environment` must differ for each function and configuration. The
      // image is never pulled, because the local bundler always succeeds or throws.
      environment: { FILE: file, FAILOVER_CONFIG: configuration },
      image: DockerImage.fromRegistry('none'),
      local: {
        tryBundle: (outputDir) => {
          writeFileSync(path.join(outputDir, 'index.mjs'), configuration + functionCode(file));
          return true;
        },
      },
    },
  });
};

const kebabCase = (name: string): string => name.replace(/(?<=[a-z0-9])[A-Z]/g, '-$&').toLowerCase();
