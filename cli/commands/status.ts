import { setTimeout } from 'node:timers/promises';
import { command } from '../options.ts';

const watchEveryMs = 5000;

export const status = command('status', {
  summary: 'show who can write, and what to do',
  about:
    "Shows who can write, and what to do. With several datastores or backed-up caches, it prints one row for each, then the warnings, then the next steps.\n\nWith a name, or if there is only one, it shows the details: each Region's role, lag, parameter and automation, a cooldown, and each problem that was paged. It warns if your configuration file differs from what is deployed. For a cache under `backups` it shows the age of the newest backup, and the last restore test.",
  failsIf: 'any clients cannot write, if that is not known, or if two Regions say that they are PRIMARY',
  task: 'operations.md#see-the-state',
  examples: ['gdf status', 'gdf status sessions --watch', 'gdf status --json'],
})
  .argument('[datastore]', 'show the details of this datastore or backed-up cache')
  .option('--caches', 'count the backed-up caches for the exit status, and list them in the JSON')
  .option('--watch', `read again every ${watchEveryMs / 1000} s, until Ctrl-C`)
  .action(async (name, options) => {
    const { showStatus } = await import('../status/show-status.ts');
    const show = await showStatus(options, name);
    process.exitCode = await show();
    while (options.watch) {
      await setTimeout(watchEveryMs);
      process.exitCode = await show();
    }
  });
