import { command, reasonText } from '../options.ts';

export const switchover = command('switchover', {
  summary: 'move a healthy primary to another Region, without losing a write',
  about:
    'Starts a dry run and shows what it found, and for how long clients would wait. Then it asks for the name of the datastore, starts the run, and follows it to its end. It holds if anything speaks against it.',
  examples: ['gdf switchover sessions', "gdf switchover sessions --region us-east-1 --reason 'home after a failover'"],
})
  .argument('[datastore]', 'may be left out where there is only one')
  .option(
    '--region <region>',
    'the Region that takes over (default: the first SECONDARY of the preference that answers)',
  )
  .option('--no-fence', 'let no client wait; the newest writes may be lost')
  .option('--reason <text>', 'why, for everybody who reads of it', reasonText)
  .option('--by <name>', 'your name')
  .option('--yes', 'do not ask for the name of the datastore')
  .action(async (name, { fence, reason, by: requestedBy, ...options }) => {
    const { movePrimary } = await import('../runs/move-primary.ts');
    const request = { mode: 'switchover', ...(!fence && { fence }), reason, requestedBy };
    process.exitCode = await movePrimary({ ...options, request }, name);
  });
