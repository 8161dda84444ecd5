import { setTimeout } from 'node:timers/promises';
import { command } from '../options.ts';

const everyMs = 5000;

export const status = command('status', {
  summary: 'whether clients are served, and by which Region',
  about:
    'Shows for each datastore whether clients are served, the role of each Region, where its clients are led, what automation may do, and the last change. Changes nothing. A Region that does not answer is shown as that after 2.5 s, or after --timeout.',
  examples: ['gdf status', 'gdf status sessions --watch', 'gdf status --output json'],
})
  .argument('[datastore]', 'only this one')
  .option('--watch', 'look again every 5 s, until Ctrl-C')
  .action(async (name, options) => {
    const { showStatus } = await import('../status/show-status.ts');
    const show = await showStatus(options, name);
    process.exitCode = await show();
    while (options.watch) {
      await setTimeout(everyMs);
      process.exitCode = await show();
    }
  });
