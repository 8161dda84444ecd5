import { command, createDryRunOption, createIgnoredYesOption } from '../config/options.ts';

export const backup = command('backup', {
  summary: 'take an on-demand backup of a cache',
  description:
    'Starts a backup of a cache that is listed under `backups` in the configuration, and shows its progress until it finishes.',
  failsIf: 'the backup does not complete',
  task: 'backups.md#back-up-now',
  examples: ['gdf backup catalog', 'gdf backup catalog --region us-east-1 --accept'],
})
  .argument('[cache]', 'optional if there is only one')
  .option('--region <region>', 'the Region that takes the backup (default: the Region that clients use)')
  .option('--accept', 'confirm that the cache contents are correct, even though the cache is much smaller than before')
  .addOption(createDryRunOption())
  .addOption(createIgnoredYesOption())
  .action(async (name, options) => {
    const { backUpCache } = await import('../operate/backup/back-up-cache.ts');
    process.exitCode = await backUpCache(options, name);
  });
