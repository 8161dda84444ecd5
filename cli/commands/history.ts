import { command, wholeNumber } from '../options.ts';

export const history = command('history', {
  summary: 'list the last runs and their outcomes',
  about:
    "Lists the runs of all Regions, newest first. It leaves out gdf's dry runs and a game day's retries, and looks at the newest 500 runs of each workflow. To learn more about a run, give its name to gdf report --run.",
  failsIf: 'a Region could not be read',
  examples: ['gdf history', 'gdf history sessions --limit 50'],
})
  .argument('[datastore]', 'show only this datastore, or this cache under `backups`')
  .option('--limit <number>', 'the most runs to show', wholeNumber({ least: 1, most: 100 }), 10)
  .option('--all', 'show dry runs and retries too; the JSON always has them')
  .action(async (name, { limit, all, ...options }) => {
    const { showHistory } = await import('../history/show-history.ts');
    process.exitCode = await showHistory(options, { name, limit, all });
  });
