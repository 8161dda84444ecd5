import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { shellQuote } from '../cli/output/text.ts';
import { NotSynthesised } from '../infra/not-synthesised.ts';

/** Replaces `infra/load-cdk.ts` in the npm package. Loads the CDK that is installed alongside the package. */
export const loadCdk = async () => {
  const require = createRequire(import.meta.url);
  try {
    return { App: require('aws-cdk-lib').App, addFailoverStacks: require('../index.js').addFailoverStacks };
  } catch (cause) {
    if (Object(cause).code !== 'MODULE_NOT_FOUND') throw cause;
    const command = `npm install${getInstallOption()} aws-cdk-lib constructs`;
    throw new NotSynthesised(
      `this command requires the CDK library to be installed alongside this package: ${command}`,
      { cause },
    );
  }
};

/**
 * Returns the npm option that installs alongside this package. A missing package.json indicates a global installation.
 */
const getInstallOption = (): string => {
  const [project = ''] = import.meta.dirname.split(`${path.sep}node_modules${path.sep}`);
  if (!existsSync(path.join(project, 'package.json'))) return ' --global';
  return project === process.cwd() ? '' : ` --prefix ${shellQuote(project)}`;
};
