import { command } from '../options.ts';

export const init = command('init', {
  summary: 'write failover.config.ts from what is in the account',
  about:
    'Asks ElastiCache in every Region and Route 53 for Global Datastores, their networks and the records that lead to them, and writes a configuration with comments. Changes nothing in AWS. Names each choice that it made, each cache or record that it left out, and each thing that it could not read; it still writes the rest. The exit status is 1 if you must complete the file.',
  examples: ['gdf init', 'gdf init --profile production --to production.config.ts'],
})
  .option('--to <file>', 'the file to write; one that exists is left alone', 'failover.config.ts')
  .option('--region <region>', 'whose partition is searched', 'us-east-1')
  .action(async (options) => {
    const { writeConfig } = await import('../init/write-config.ts');
    process.exitCode = await writeConfig(options);
  });
