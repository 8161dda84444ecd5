import { InvalidConfig } from '../functions/contract/define-config.ts';
import { codeVersion } from './constructs/files.ts';
import { prebundleFunctions } from './function-bundles.ts';
import { StackTooLarge } from './not-synthesised.ts';

/** The lines to print for a configuration error, which needs no stack trace. Undefined for any other error. */
const listConfigProblems = (error: unknown): readonly string[] | undefined => {
  if (error instanceof StackTooLarge) return [error.message];
  return error instanceof InvalidConfig ? error.problems : undefined;
};

try {
  const config = (await import('../failover.config.ts')).default;
  // esbuild runs in a separate process while this process loads the CDK.
  const [, { App }, { addFailoverStacks }] = await Promise.all([
    prebundleFunctions(codeVersion()),
    import('aws-cdk-lib'),
    import('./failover-stacks.ts'),
  ]);
  // Validation is disabled to save time in an emergency. The tests validate the templates.
  const app = new App({ builtinCloudFormationValidation: false });
  addFailoverStacks(app, config);
  app.synth();
} catch (error) {
  const problems = listConfigProblems(error);
  if (problems === undefined) throw error;
  for (const problem of problems) console.error(`failover.config.ts: ${problem}`);
  process.exit(2);
}
