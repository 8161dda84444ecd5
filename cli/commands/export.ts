import { command, createDryRunOption } from '../config/options.ts';

export const exportStacks = command('export', {
  summary: 'export the stacks for Terraform, OpenTofu or the AWS CLI',
  description:
    'Writes the CloudFormation templates, the zipped functions, a Terraform module and a script for the AWS CLI. The command requires the aws-cdk-lib and constructs packages, but not a CDK app, `cdk bootstrap` or credentials. It overwrites or deletes only the files from its previous export, and adds a .gitattributes file if the folder does not have one. The same configuration and versions always produce identical output.',
  examples: ['gdf export --to infra/failover', 'gdf export --to infra/failover --dry-run'],
})
  .requiredOption('--to <folder>', 'the output folder')
  .addOption(createDryRunOption())
  .action(async (options) => (await import('../setup/export/export-stacks.ts')).exportStacks(options));
