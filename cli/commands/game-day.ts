import { command, reasonText, wholeNumber } from '../options.ts';

export const gameDay = command('game-day', {
  summary: 'rehearse a failover while nothing is broken',
  about:
    'Tests the alarms, moves the primary away from home and back again, and checks the result against the criteria of the configuration. Clients wait twice, for as long as ElastiCache takes to promote. The exit status is 1 if it does not pass.',
  examples: ['gdf game-day sessions --dry-run', "gdf game-day sessions --soak 5 --reason 'the rehearsal of May'"],
})
  .argument('[datastore]', 'may be left out where there is only one')
  .option('--soak <minutes>', 'how long the primary stays away', wholeNumber({ least: 0, most: 10_080 }))
  .option('--reason <text>', 'why, for everybody who reads of it', reasonText)
  .option('--by <name>', 'your name')
  .option('--dry-run', 'only say whether it would begin')
  .option('--yes', 'do not ask for the name of the datastore')
  .action(async (name, { soak, reason, by: requestedBy, ...options }) => {
    const { holdGameDay } = await import('../runs/hold-game-day.ts');
    process.exitCode = await holdGameDay({ ...options, request: { soak, reason, requestedBy } }, name);
  });
