import { command, createDryRunOption, createIgnoredYesOption } from '../config/options.ts';

export const backup = command('backup', {
  summary: 'take an on-demand backup of one or more caches',
  description:
    'Starts a backup of a datastore, or of a cache under `backups` in the configuration, and shows its progress until it finishes.\n\nWith several names or --all, gdf backs up the caches in parallel and shows one table. A failure does not stop the other backups.\n\nTo back up an old cluster that a restore or a move has replaced, give its ID, or its Region if clients use the other one. No restore uses that backup, and gdf prints the command that loads it.',
  failsIf: 'a backup does not complete',
  task: 'backups.md#back-up-now',
  examples: [
    'gdf backup catalog',
    'gdf backup --all',
    'gdf backup catalog --region us-east-1 --accept',
    'gdf backup catalog-use1',
  ],
})
  .argument('[caches...]', 'optional if there is only one')
  .option('--all', 'every datastore and cache that is backed up')
  .option('--region <region>', 'for one cache: the Region that takes the backup (default: the Region that clients use)')
  .option(
    '--accept',
    'for one cache: confirm that its contents are correct, even though it is much smaller than before',
  )
  .addOption(createDryRunOption())
  .addOption(createIgnoredYesOption())
  .action(async (names, options) => {
    if (options.all || names.length > 1) {
      const { backUpBatch } = await import('../operate/backup/back-up-batch.ts');
      process.exitCode = await backUpBatch({ ...options, names });
      return;
    }
    const { backUpOne } = await import('../operate/backup/back-up-one.ts');
    process.exitCode = await backUpOne(options, names[0]);
  });
