import { command, createDryRunOption, createYesOption } from '../config/options.ts';

export const deploy = command('deploy', {
  summary: 'create or update the stacks, and check that they work',
  description:
    'Shows which stacks and settings would change, asks you to confirm, and deploys the CloudFormation stacks one at a time. It then waits until each cache has passed a test write, and each cache under `backups` has a backup in its other Region. After a failure or Ctrl-C, run the same command again to continue.\n\nThe command requires the aws-cdk-lib and constructs packages, but not a CDK app, `cdk bootstrap` or the AWS CLI. With --sandbox, it only runs the checks.',
  failsIf: 'a stack rolls back, or a check fails or finds a security group rule missing',
  task: 'deploy.md#deploy-the-stacks',
  examples: ['gdf deploy --dry-run', 'gdf deploy', 'gdf deploy --yes --skip-checks', 'gdf deploy --region us-west-2'],
})
  .option('--region <region>', 'deploy only this Region, for example while another is down; skips the checks')
  .option(
    '--remove <names...>',
    'stop protecting these caches, or published clusters (ID@REGION), which the configuration drops or replaces',
  )
  .option('--skip-checks', 'end once the stacks are deployed')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (options) => {
    process.exitCode = await (await import('../setup/deploy/deploy.ts')).deploy(options);
  });
