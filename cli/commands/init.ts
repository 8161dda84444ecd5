import { command, dryRunOption } from '../options.ts';

export const init = command('init', {
  summary: 'write failover.config.ts from what is in the account',
  about:
    'Finds the caches in every Region, their networks and their DNS records, and writes a configuration with comments. A Global Datastore gets a failover. A replication group, a lone node or a serverless cache gets backups in a second Region. Without names, it takes every Global Datastore; in an account that has none, it takes every other cache. It searches the ECS services of those Regions for the hosts of the caches, lists them in `ecsServices`, and prints what to change in each task definition. It also prints the rules that a security group lacks. It changes nothing in AWS. It lists what it chose and what it could not read, and ends with a table: what protects each cache or why nothing does, and the monthly cost. If a configuration is deployed already, it names what would lose its protection. With --dry-run it prints the configuration instead. The exit status is 1 if you must complete the file.',
  examples: [
    'gdf init',
    'gdf init --backup-region us-west-2',
    'gdf init sessions catalog --backup-region us-west-2',
    'gdf init --profile production --to production.config.ts',
    'gdf init test --deployment trial',
  ],
})
  .argument('[names...]', 'the Global Datastores and caches to take, by name or id')
  .option('--all', 'take every Global Datastore and every other cache that no other deployment protects')
  .option(
    '--backup-region <regions>',
    'the second Region for backups; of several with commas, each cache gets the first that is not its own (default: ask, or write FILL IN)',
  )
  .option(
    '--to <file>',
    'the file to write; it must not exist (default: failover.config.ts, or failover.<deployment>.config.ts)',
  )
  .option('--region <region>', 'any Region of the partition to search', 'us-east-1')
  .addOption(dryRunOption())
  .action(async (names, options) => {
    const { writeConfig } = await import('../init/write-config.ts');
    process.exitCode = await writeConfig(options, names);
  });
