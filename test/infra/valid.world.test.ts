import { describe, expect, test } from '@jest/globals';
import { type App, Validations } from 'aws-cdk-lib';
import { AwsSolutionsChecks } from 'cdk-nag';
import demo from '../../failover.config.ts';
import { addFailoverStacks } from '../../infra/failover-stacks.ts';
import { everyKind, everyOption, everyPart, namesWithCapitals } from './configurations.ts';
import { iamFaultsIn } from './iam-reference.ts';
import { templatesOf } from './synthesised.ts';

/** Only this file validates, because the CDK's validator takes seconds to start in each process. */
describe.each([
  ['the demo', demo],
  ['every option of a datastore', everyOption],
  ['IAM authentication and a key', namesWithCapitals],
  ['each kind of cache', everyKind],
  ['compact', { ...everyPart, backups: everyKind.backups, compact: true }],
])('%s', (_, config) => {
  const add = (app: App): void => {
    addFailoverStacks(app, config);
    Validations.of(app).addPlugins(new AwsSolutionsChecks());
  };
  let synthesised: ReturnType<typeof templatesOf> | undefined;
  const stacks = () => {
    synthesised ??= templatesOf(add, { validate: true });
    return [...synthesised.values()];
  };

  test('CloudFormation would take the stacks, and each finding of cdk-nag is acknowledged', () => {
    expect(stacks).not.toThrow();
  });

  test("each IAM statement has only actions, resources and condition keys that fit by AWS's reference", async () => {
    expect((await Promise.all(stacks().map(iamFaultsIn))).flat()).toEqual([]);
  });
});
