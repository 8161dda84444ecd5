import { command, createDryRunOption, createReasonOption, createYesOption } from '../config/options.ts';
import { assertInteractive, createPrompter } from '../output/prompts.ts';

export const evacuate = command('evacuate', {
  summary: 'fail over all datastores of a Region that is down',
  description:
    'Performs a dry run for each datastore and shows the results in a table. You then type the Region name to confirm.\n\ngdf starts one failover per second. It skips datastores that a guard would block or that already have a run in progress. If runs are waiting for approval, use gdf approve --all.\n\nFor a planned move, use gdf move, which includes the backed-up caches.\n\nNothing is rolled back. To resume an evacuation, run the same command again.',
  failsIf: 'gdf could not confirm that every primary has left the Region and that its clients can write',
  task: 'operations.md#evacuate-a-region',
  examples: [
    'gdf evacuate us-east-1 --failover --dry-run',
    'gdf evacuate us-east-1 --failover',
    'gdf evacuate us-east-1 sessions carts --failover --region us-west-2',
  ],
})
  .argument('<from>', 'the Region to evacuate')
  .argument('[datastores...]', 'the datastores to move, in order (default: all whose primary is in that Region)')
  .option('--region <region>', 'the Region to promote (default: the first reachable SECONDARY in `preference`)')
  .option('--failover', 'required: confirms that the Region is down, and that recent writes may be lost')
  .option('--override <guards>', 'the guards to override, separated by commas', (value) => value.split(','))
  .addOption(createReasonOption())
  .option('--by <name>', 'your name; required for an override that may lose data')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (from, names, options) => {
    // Without --failover, the error that names gdf move is the more useful one.
    if (options.failover) assertInteractive(options.yes ?? options.dryRun);
    const { evacuate } = await import('../operate/evacuate/evacuate.ts');
    const { openSession } = await import('../aws/session.ts');
    process.exitCode = await evacuate(await openSession(options), { ...options, from, names }, createPrompter(options));
  });
