import { command, createDryRunOption } from '../options.ts';

export const init = command('init', {
  summary: 'scan the account and generate failover.config.ts',
  description:
    'Discovers the caches in every Region, with their networks and DNS records, and writes a commented configuration. Global Datastores are configured for failover. Replication groups, standalone nodes and serverless caches are backed up to a second Region. By default, gdf includes all Global Datastores, or all other caches if the account has no Global Datastore. It searches the ECS services in those Regions for cache endpoints, adds the matching services to `ecsServices`, and prints the changes that each task definition needs. It also prints any missing security group rules. The command does not change anything in AWS. It lists the choices that it made and the resources that it could not read, and ends with a table that shows how each cache is protected (or why it is not) and the monthly cost. If a configuration is already deployed, it lists the caches that would no longer be protected. With --dry-run, it prints the configuration instead of writing it. The exit status is 1 if the file has values that you must fill in.',
  examples: [
    'gdf init',
    'gdf init --backup-region us-west-2',
    'gdf init sessions catalog --backup-region us-west-2',
    'gdf init --profile production --to production.config.ts',
    'gdf init test --deployment trial',
  ],
})
  .argument('[names...]', 'the Global Datastores and caches to include, by name or ID')
  .option('--all', 'include all Global Datastores and other caches that are not protected by another deployment')
  .option(
    '--backup-region <regions>',
    'the Regions to copy backups to, separated by commas; each cache uses the first Region other than its own (default: prompt, or write FILL IN)',
  )
  .option(
    '--to <file>',
    'the file to write; it must not exist (default: failover.config.ts, or failover.<deployment>.config.ts)',
  )
  .option('--region <region>', 'any Region in the partition to search', 'us-east-1')
  .addOption(createDryRunOption())
  .action(async (names, options) => {
    const { writeConfig } = await import('../init/write-config.ts');
    process.exitCode = await writeConfig(options, names);
  });
