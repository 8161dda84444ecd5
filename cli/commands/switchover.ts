import { command, createDryRunOption, createReasonOption, createYesOption } from '../config/options.ts';

export const switchover = command('switchover', {
  summary: "move one datastore's healthy primary without losing writes",
  description:
    'Shows a dry run first, including how long writes would pause. After you type the datastore name to confirm, gdf starts the run and shows its progress. If a guard blocks the run, nothing changes.\n\nTo fail back, or to move several caches, use gdf move.',
  task: 'operations.md#perform-a-switchover',
  examples: ['gdf switchover sessions', "gdf switchover sessions --region us-west-2 --reason 'us-east-1 maintenance'"],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--region <region>', 'the Region to promote (default: the first reachable SECONDARY in `preference`)')
  .option('--no-fence', 'do not pause writes; recent writes may be lost')
  .option('--allow-stale-dns', 'proceed even if DNS clients would not reach the new primary')
  .option('--wait', 'if the Global Datastore is still being modified, wait up to 30 minutes before the real run')
  .addOption(createReasonOption())
  .option('--by <name>', 'your name')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (name, { fence, reason, by: requestedBy, ...options }) => {
    const { movePrimary } = await import('../operate/failover/move-primary.ts');
    const request = { mode: 'switchover', ...(!fence && { fence }), reason, requestedBy };
    process.exitCode = await movePrimary({ ...options, request }, name);
  });
