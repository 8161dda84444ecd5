import { setTimeout } from 'node:timers/promises';
import { command } from '../config/options.ts';

const watchIntervalMs = 5000;

export const status = command('status', {
  summary: 'show write availability and recommended actions',
  description:
    "Shows whether clients can write and what to do next. If there are several datastores or backed-up caches, gdf prints one row for each, followed by warnings and next steps.\n\nIf you specify a name, or if there is only one, gdf shows details: each Region's role, lag, parameter and automation mode, any active cooldown, and each problem that was paged. It warns if your configuration file differs from what is deployed. For a backed-up cache, it shows the age of the latest backup and the result of the last restore test.",
  failsIf:
    'any clients cannot write, if write availability is unknown, if a replaced cluster still receives writes, or if two Regions both report themselves as PRIMARY',
  task: 'operations.md#check-the-status',
  examples: ['gdf status', 'gdf status sessions --watch', 'gdf status --json'],
})
  .argument('[datastore]', 'show details for this datastore or backed-up cache')
  .option('--watch', `refresh every ${watchIntervalMs / 1000} s until you press Ctrl-C`)
  .action(async (name, options) => {
    const { showStatus } = await import('../inspect/overview/show-status.ts');
    const show = await showStatus(options, name);
    process.exitCode = await show();
    while (options.watch) {
      await setTimeout(watchIntervalMs);
      process.exitCode = await show();
    }
  });
