import type { Config } from '../functions/contract/config.ts';
import { InvalidConfig } from '../functions/contract/define-config.ts';
import { codeVersion } from './constructs/files.ts';
import { prebundleFunctions } from './function-bundles.ts';
import { assertTemplateSizes, explainSizeError } from './not-synthesised.ts';

/** Formats a configuration error without a stack trace. Undefined for any other error. */
const formatConfigError = (error: unknown, config: Config | undefined): string | undefined => {
  if (error instanceof InvalidConfig)
    return error.problems.map((problem) => `failover.config.ts: ${problem}`).join('\n');
  const sizeError = explainSizeError(error, config);
  return sizeError && `failover.config.ts: ${sizeError}`;
};

let config: Config | undefined;
try {
  config = (await import('../failover.config.ts')).default;
  // esbuild runs in a separate process while this process loads the CDK.
  const [, { App }, { addFailoverStacks }] = await Promise.all([
    prebundleFunctions(codeVersion()),
    import('aws-cdk-lib'),
    import('./failover-stacks.ts'),
  ]);
  // Validation is disabled to save time in an emergency. The tests validate the templates.
  const app = new App({ builtinCloudFormationValidation: false });
  addFailoverStacks(app, config);
  assertTemplateSizes(app.synth());
} catch (error) {
  const lines = formatConfigError(error, config);
  if (lines === undefined) throw error;
  console.error(lines);
  process.exit(2);
}
