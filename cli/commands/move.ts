import { Option } from '@commander-js/extra-typings';
import { command, createDryRunOption, createReasonOption, createYesOption } from '../config/options.ts';

export const move = command('move', {
  summary: 'fail back, or make a planned move to another Region',
  description:
    'Fails back after an outage, or moves to another Region for a DR exercise. gdf performs a dry run for each datastore and backed-up cache, and starts nothing if any is blocked. After you type the Region name to confirm, it backs up the backed-up caches and creates their new clusters, while clients stay where they are. It then switches over the datastores, moves the other clients, and waits for the ECS services to restart.\n\nA backed-up cache loses the writes after its backup. Either accept that with --keep-writing, or stop your writers and specify --writers-stopped. A datastore loses nothing.\n\nTo continue after Ctrl-C or a failure, run the same command again. gdf asks before it uses a cluster that an earlier command created, even with --yes.',
  failsIf: 'a cache is blocked or did not move cleanly, or an ECS service has not picked up the new endpoints',
  task: 'operations.md#move-an-application',
  examples: [
    'gdf move --region us-east-1 --dry-run',
    'gdf move --region us-east-1 --keep-writing',
    "gdf move sessions jobs --region us-west-2 --writers-stopped --reason 'DR exercise'",
  ],
})
  .argument('[names...]', 'the datastores and caches to move, with those that share an ECS service (default: all)')
  .requiredOption('--region <region>', 'the Region to move to')
  .addOption(
    new Option(
      '--keep-writing',
      'keep the application running until the cutover, and lose the writes after the backups',
    ).conflicts('writersStopped'),
  )
  .option('--writers-stopped', 'you have stopped all writers, and will start them after gdf exits with status 0')
  .option('--accept', 'use a new cluster even if it has less than half as many keys, for example because they expire')
  .option('--allow-stale-dns', 'proceed even if DNS clients would not reach the new primary of a datastore')
  .option('--allow-stale-services', 'proceed even if a listed ECS service would not pick up the new endpoints')
  .addOption(createReasonOption())
  .option('--by <name>', 'your name')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (names, options) => {
    const { moveTogether } = await import('../operate/move/move-together.ts');
    process.exitCode = await moveTogether({ ...options, names });
  });
