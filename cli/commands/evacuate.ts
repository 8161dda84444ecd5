import { command, dryRunOption, reasonOption, yesOption } from '../options.ts';
import { checkAnswerable, dialogueHere } from '../runs/dialogue.ts';

export const evacuate = command('evacuate', {
  summary: 'move all primaries out of a Region',
  about:
    'Shows one table of dry runs. After you type the name of the Region, it starts a switchover for each datastore: the first alone, then five at a time. If a dry run objects, nothing starts. After a switchover that is not lossless, no more start.\n\nWith --failover it starts one failover a second, and leaves out the datastores that a guard would stop or that have a run already.\n\nNothing is rolled back, and the same command continues.',
  failsIf: 'a primary has not left, or if gdf has not seen that its clients can write',
  task: 'operations.md#leave-a-region',
  examples: [
    'gdf evacuate us-east-1 --dry-run',
    "gdf evacuate us-east-1 --reason 'maintenance of the network'",
    'gdf evacuate us-east-1 --failover',
    'gdf evacuate us-west-2 sessions carts --region us-east-1',
  ],
})
  .argument('<from>', 'the Region to leave')
  .argument('[datastores...]', 'only these, in this order (default: all whose primary is there)')
  .option('--region <region>', 'the Region that takes over (default: the first SECONDARY in `preference` that answers)')
  .option('--failover', 'the Region is lost; the newest writes may be lost too')
  .option('--override <guards>', 'with --failover: the guards to override, separated by commas', (value) =>
    value.split(','),
  )
  .option('--allow-stale-dns', 'without --failover: go on although the clients of DNS could not follow')
  .addOption(reasonOption())
  .option('--by <name>', 'your name; required for an override that may lose data')
  .addOption(dryRunOption())
  .addOption(yesOption())
  .action(async (from, names, options) => {
    checkAnswerable(options.yes ?? options.dryRun);
    const { evacuate } = await import('../evacuate/evacuate.ts');
    const { openSession } = await import('../session.ts');
    process.exitCode = await evacuate(await openSession(options), { ...options, from, names }, dialogueHere(options));
  });
