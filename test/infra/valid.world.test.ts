import { describe, expect, test } from '@jest/globals';
import { type App, Validations } from 'aws-cdk-lib';
import { AwsSolutionsChecks } from 'cdk-nag';
import demo from '../../failover.config.ts';
import { addFailoverStacks } from '../../infra/failover-stacks.ts';
import { everyKind, everyOption, everyPart, namesWithCapitals } from './configurations.ts';
import { iamFaultsIn } from './iam-reference.ts';
import { templatesOf } from './synthesised.ts';

/** This is the only file that validates, because the CDK's validator takes seconds to start in each process. */
describe.each([
  ['the demo', demo],
  ['every datastore option', everyOption],
  ['IAM authentication and a key', namesWithCapitals],
  ['each kind of cache', everyKind],
  ['compact', { ...everyPart, backups: everyKind.backups, compact: true }],
  ['no datastores', { ...everyPart, witness: undefined, datastores: {}, compact: true }],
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

  test('CloudFormation would accept the stacks, and every cdk-nag finding is acknowledged', () => {
    expect(stacks).not.toThrow();
  });

  test("each IAM statement's actions, resources and condition keys are consistent with AWS's reference", async () => {
    expect((await Promise.all(stacks().map(iamFaultsIn))).flat()).toEqual([]);
  });
});
