import { command } from '../config/options.ts';

export const backups = command('backups', {
  summary: 'list cache backups',
  description:
    'Lists the backups of each datastore and cache in all of its Regions, most recent first, with their snapshot time, key count, size, and the Regions that have a complete copy. The list explains why a backup is suspect and marks the backup that a load or a restore would use.',
  failsIf: 'a Region could not be read',
  task: 'backups.md#list-the-backups',
  examples: ['gdf backups', 'gdf backups catalog --json'],
})
  .argument('[cache]', 'show only this datastore or cache')
  .action(async (name, options) => {
    const { showBackups } = await import('../inspect/cache/show-backups.ts');
    process.exitCode = await showBackups(options, name);
  });
