import { command, createDryRunOption, createYesOption } from '../config/options.ts';

export const destroy = command('destroy', {
  summary: 'delete the stacks, but no cache or backup',
  description:
    'Lists the stacks, the clients that must move first, and the resources that will remain. After you confirm, it deletes the stacks with their logs and run history. It writes a script into the current folder that deletes the rest, such as the parameters and the bootstrap stacks. The script never deletes a cache, and deletes the backups only with --delete-backups. If Terraform or the CDK deployed the stacks, gdf only writes the script, and exits with 2. It does not start while a run is in progress. After a failure or Ctrl-C, run the same command again to continue.',
  failsIf: 'a stack could not be deleted',
  task: 'remove.md',
  examples: ['gdf destroy --dry-run', 'gdf destroy', 'gdf destroy --region eu-west-1'],
})
  .option('--region <region>', "delete only this Region's stacks, before you remove it from the configuration")
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (options) => {
    process.exitCode = await (await import('../setup/destroy/destroy.ts')).destroy(options);
  });
