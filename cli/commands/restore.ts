import { Option } from '@commander-js/extra-typings';
import { command, createDryRunOption, createReasonOption, createYesOption } from '../config/options.ts';

export const restore = command('restore', {
  summary: 'restore caches from backups, or test a restore',
  description:
    'Restores caches that are listed under `backups` in the configuration. A dry run first shows the backup, its age, and anything that is missing. After you type the cache name to confirm, gdf restores the cache and moves its clients. All writes since the backup are lost. If the old cluster still accepts writes, or in an isolated network, gdf only creates the cluster. It then prints the command that moves the clients, and exits with status 1.\n\nIf keys are only missing, as after a flush, use gdf load. For damaged values, roll back with --backup.\n\nWith --empty, gdf creates an empty cluster with the same settings. Use this option if old data must not come back, such as completed jobs in a queue or revoked sessions.\n\nWith --fresh, gdf gives one cache that still has its data new nodes. It takes a backup, restores it, and moves the clients. Stop all writers first, because writes after the snapshot are lost. To change Regions, or for several caches, use gdf move.\n\nWith --existing, gdf moves the clients to an existing cluster without restoring a backup, after showing the number of keys in each cluster. With --test, it restores to a temporary cluster, without moving clients or prompting.\n\nWith several names or --all, gdf shows one table, prompts once, and processes the caches in parallel. If a cache has a problem, it is skipped and the exit status is 1. If you press Ctrl-C, gdf prints how to resume.',
  task: 'backups.md#restore-a-cache',
  examples: [
    'gdf restore --all',
    'gdf restore catalog --dry-run',
    'gdf restore catalog --test',
    'gdf restore jobs --empty',
    'gdf restore catalog --region us-west-2',
    'gdf restore catalog --backup catalog-202612210300',
    'gdf restore catalog --fresh --node-type cache.r7g.xlarge',
    'gdf restore catalog --existing --cluster-id catalog-use1-b',
  ],
})
  .argument('[caches...]', 'optional if there is only one')
  .option('--all', 'all caches with a detected outage; with --test, all healthy caches')
  .option(
    '--region <region>',
    'the target Region (default: the Region that clients use, if it is reachable and has a spare or the other network is isolated, and otherwise the other Region; for --test, and for --fresh or --existing without a spare, the Region that is not the home Region)',
  )
  .option('--cluster-id <id>', 'with a spare: the ID of the cluster to create, or with --existing, to move clients to')
  .option('--backup <name>', 'the backup to restore (default: the one that gdf backups marks)')
  .addOption(
    new Option('--empty', 'create an empty cluster instead of restoring a backup').conflicts([
      'backup',
      'fresh',
      'existing',
      'test',
    ]),
  )
  .addOption(
    new Option('--fresh', 'take a new backup, restore it, and move the clients, for example to larger nodes').conflicts(
      ['backup', 'clusterId', 'existing', 'keepClients', 'test'],
    ),
  )
  .option('--node-type <type>', 'use a different node type, such as cache.r7g.xlarge')
  .option('--keep-clients', 'create the cluster without moving the clients')
  .option('--existing', 'move clients to an existing cluster, without copying any data')
  .option(
    '--accept',
    'with --existing: proceed even if the data in that cluster may be incomplete, stale or corrupt, or its network is isolated; with --fresh: keep writing, and lose the writes after the backup',
  )
  .option('--test', 'restore to a temporary cluster, verify it, and measure the duration; AWS charges for its nodes')
  .addOption(createReasonOption())
  .option('--by <name>', 'your name')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (names, parsedOptions) => {
    const {
      backup,
      empty,
      clusterId,
      nodeType,
      existing,
      accept,
      keepClients,
      test,
      reason,
      by: requestedBy,
      ...rest
    } = parsedOptions;
    const request = { backup, empty, clusterId, nodeType, existing, accept, keepClients, test, reason, requestedBy };
    const options = { ...rest, request };
    if (options.all || names.length > 1) {
      const { rejectFreshBatch, restoreBatch } = await import('../operate/restore-batch/restore-batch.ts');
      process.exitCode = await (options.fresh ? rejectFreshBatch : restoreBatch)({ ...options, names });
      return;
    }
    const run = options.fresh
      ? (await import('../operate/restore-fresh/move-cache.ts')).moveCache
      : (await import('../operate/restore/restore-cache.ts')).restoreCache;
    process.exitCode = await run(options, names[0]);
  });
