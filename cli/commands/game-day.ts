import { command, dryRunOption, reasonOption, wholeNumber, yesOption } from '../options.ts';

export const gameDay = command('game-day', {
  summary: 'rehearse a failover while nothing is broken',
  about:
    'Tests the alarms, moves the primary to another Region, and moves it back. Then it compares the result with the criteria in the configuration. Writes pause twice, while ElastiCache promotes.\n\nWith --outage, writes pause in both Regions until a real failover has moved the primary: the checks, the pages and the approval are the real ones. gdf shows the request for approval, unless you give --yes, and acknowledges the failover.',
  failsIf: 'the game day does not pass',
  task: 'operations.md#hold-a-game-day',
  examples: [
    'gdf game-day sessions --dry-run',
    "gdf game-day sessions --soak 5 --reason 'the rehearsal of May'",
    'gdf game-day sessions --outage',
  ],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--outage', 'cause an outage instead of the first switchover; needs gameDays.outageLimit')
  .option('--soak <minutes>', 'how long the primary stays in the other Region', wholeNumber({ least: 0, most: 10_080 }))
  .addOption(reasonOption())
  .option('--by <name>', 'your name (default with --outage: your login)')
  .addOption(dryRunOption())
  .addOption(yesOption())
  .action(async (name, { outage, soak, reason, by, ...options }) => {
    const { holdGameDay } = await import('../runs/hold-game-day.ts');
    const { personNamed } = await import('../operator/person.ts');
    const requestedBy = outage && !options.dryRun ? await personNamed(by) : by;
    process.exitCode = await holdGameDay({ ...options, request: { outage, soak, reason, requestedBy } }, name);
  });
