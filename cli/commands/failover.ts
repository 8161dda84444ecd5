import { command, createDryRunOption, createReasonOption, createYesOption } from '../config/options.ts';

export const failover = command('failover', {
  summary: 'promote another Region when the primary is down',
  description:
    'Shows a dry run first. After you type the datastore name to confirm, gdf starts the run and shows its progress. Recent writes may be lost. If a guard blocks the run, nothing changes and gdf prints the command that overrides the guard.\n\nTo move a healthy primary, use gdf switchover.',
  task: 'runbook.md#fail-over',
  examples: [
    'gdf failover sessions --dry-run',
    'gdf failover sessions',
    "gdf failover sessions --override TooFewConfirmations --expected-primary us-east-1 --reason 'us-east-1 is down'",
  ],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--region <region>', 'the Region to promote (default: the first reachable SECONDARY in `preference`)')
  .option('--override <guards>', 'the guards to override, separated by commas', (value) => value.split(','))
  .option('--expected-primary <region>', 'stop if the primary is in any other Region')
  .addOption(createReasonOption())
  .option('--by <name>', 'your name; required for an override that may lose data')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (name, { override, expectedPrimary, reason, by: requestedBy, ...options }) => {
    const { movePrimary } = await import('../operate/failover/move-primary.ts');
    const { checkGuards, checkRequester } = await import('../runs/check-request.ts');
    checkGuards(override);
    if (!options.dryRun) checkRequester(override, requestedBy);
    const request = { override, expectedPrimary, reason, requestedBy };
    process.exitCode = await movePrimary({ ...options, request }, name);
  });
