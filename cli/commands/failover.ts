import { command, reasonText } from '../options.ts';

export const failover = command('failover', {
  summary: 'promote another Region because the primary is lost',
  about:
    'Starts a dry run and shows what it found. Then it asks for the name of the datastore, starts the run, and follows it to its end. A run that holds changes nothing, and shows the command that overrides it. For a healthy primary use gdf switchover: it loses no write.',
  examples: [
    'gdf failover sessions',
    "gdf failover sessions --override TooFewConfirmations --expected-primary us-east-1 --reason 'us-east-1 is down'",
  ],
})
  .argument('[datastore]', 'may be left out where there is only one')
  .option(
    '--region <region>',
    'the Region that takes over (default: the first SECONDARY of the preference that answers)',
  )
  .option('--override <guards>', 'the guards to waive, by name, with commas between them', (value) => value.split(','))
  .option('--expected-primary <region>', 'hold if another Region is the primary')
  .option('--reason <text>', 'why, for everybody who reads of it', reasonText)
  .option('--by <name>', 'your name; needed to waive what may lose data')
  .option('--yes', 'do not ask for the name of the datastore')
  .action(async (name, { override, expectedPrimary, reason, by: requestedBy, ...options }) => {
    const { movePrimary } = await import('../runs/move-primary.ts');
    process.exitCode = await movePrimary(
      { ...options, request: { override, expectedPrimary, reason, requestedBy } },
      name,
    );
  });
