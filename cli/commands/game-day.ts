import {
  command,
  createDryRunOption,
  createIntegerParser,
  createReasonOption,
  createYesOption,
} from '../config/options.ts';

export const gameDay = command('game-day', {
  summary: 'rehearse a failover on a healthy datastore',
  description:
    'Tests the alarms, moves the primary to another Region, moves it back, and then checks the result against the criteria in the configuration. Writes pause twice, once during each promotion.\n\nWith --outage, writes pause in both Regions until a real failover moves the primary, with real health checks, pages and approval. gdf shows the approval request (unless you specify --yes) and acknowledges the failover.',
  failsIf: 'the game day does not pass',
  task: 'operations.md#run-a-game-day',
  examples: [
    'gdf game-day sessions --dry-run',
    "gdf game-day sessions --soak 5 --reason 'May game day'",
    'gdf game-day sessions --outage',
  ],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--outage', 'cause an outage instead of the first switchover; requires gameDays.outageLimit')
  .option(
    '--soak <minutes>',
    'how long the primary stays in the other Region',
    createIntegerParser({ min: 0, max: 10_080 }),
  )
  .addOption(createReasonOption())
  .option('--by <name>', 'your name (default with --outage: your user name)')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (name, { outage, soak, reason, by, ...options }) => {
    const { runGameDay } = await import('../operate/game-day/run-game-day.ts');
    const { resolveOperatorName } = await import('../aws/operator-name.ts');
    const requestedBy = outage && !options.dryRun ? await resolveOperatorName(by) : by;
    process.exitCode = await runGameDay({ ...options, request: { outage, soak, reason, requestedBy } }, name);
  });
