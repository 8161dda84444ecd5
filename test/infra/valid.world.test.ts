import { expect, test } from '@jest/globals';
import { type App, Validations } from 'aws-cdk-lib';
import { AwsSolutionsChecks } from 'cdk-nag';
import demo from '../../failover.config.ts';
import { addFailoverStacks } from '../../infra/failover-stacks.ts';
import { everyOption, namesWithCapitals } from './configurations.ts';
import { templatesOf } from './synthesised.ts';

/** Only this file validates, because the CDK's validator takes seconds to start in each process. */
test.each([
  ['the demo', demo],
  ['every option of a datastore', everyOption],
  ['IAM authentication and a key', namesWithCapitals],
])('CloudFormation would take the stacks, and each finding of cdk-nag is acknowledged: %s', (_, config) => {
  const add = (app: App): void => {
    addFailoverStacks(app, config);
    Validations.of(app).addPlugins(new AwsSolutionsChecks());
  };
  expect(() => templatesOf(add, { validate: true })).not.toThrow();
});
