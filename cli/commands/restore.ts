import { Option } from '@commander-js/extra-typings';
import { command, dryRunOption, reasonOption, yesOption } from '../options.ts';

export const restore = command('restore', {
  summary: 'restore caches from backups, move them, or test a restore',
  about:
    'For caches under `backups` in the configuration. Shows a dry run first, with the backup, its age, and what is missing. After you type the name of the cache, it restores the cache and moves its clients. What was written after the backup is lost.\n\nWith --empty it creates a cluster with the same settings and no keys, for a queue whose finished jobs must not run again, or for sessions that were revoked.\n\nWith --fresh it moves a cache that still has its data: it makes a backup, restores that beside the cache or in the other Region, and moves the clients. Stop your writers first, or what they write after the snapshot is lost.\n\nWith --existing it restores nothing, and shows how many keys each cluster holds before it moves the clients. With --test it restores into a cluster that is deleted afterwards, moves no clients, and asks nothing.\n\nWith several names or --all, it shows one table, asks once, and works on the caches side by side. A cache with a problem is skipped, and the exit status is 1. After Ctrl-C, it prints how to continue.',
  task: 'backups.md#restore-a-cache',
  examples: [
    'gdf restore --all',
    'gdf restore --all --fresh --region us-east-1',
    'gdf restore catalog --dry-run',
    'gdf restore catalog --test',
    'gdf restore jobs --empty',
    'gdf restore catalog --region us-west-2',
    'gdf restore catalog --fresh --region us-west-2',
    'gdf restore catalog --fresh --node-type cache.r7g.xlarge',
    'gdf restore catalog --existing --region us-east-1',
    'gdf restore catalog --existing --cluster-id catalog-use1-b',
  ],
})
  .argument('[caches...]', 'optional if there is only one')
  .option('--all', 'every cache with a noted outage; with --fresh or --test, healthy ones')
  .option(
    '--region <region>',
    'where it runs (default: with a spare, the Region of the clients if it answers; else the one that they do not use; for --test, and without a spare for --fresh and --existing, the one that is not home)',
  )
  .option('--cluster-id <id>', 'with a spare: the cluster to create, or with --existing the one that gets the clients')
  .option('--backup <name>', 'the backup to restore (default: the one that gdf backups marks)')
  .addOption(
    new Option('--empty', 'load no backup: clients get a cluster without keys').conflicts([
      'backup',
      'fresh',
      'existing',
      'test',
    ]),
  )
  .addOption(
    new Option('--fresh', 'move on purpose: make a backup now, restore it, and move the clients').conflicts([
      'backup',
      'clusterId',
      'existing',
      'accept',
      'keepClients',
      'test',
    ]),
  )
  .option('--node-type <type>', 'another node type, such as cache.r7g.xlarge')
  .option('--keep-clients', 'only create the cluster, and leave the clients where they are')
  .option('--existing', 'move clients to the cluster that is there already, also back home')
  .option('--accept', 'with --existing: although that cluster may hold little, old or damaged data')
  .option('--test', 'restore into a throw-away cluster, check it, and measure the time; AWS bills its nodes')
  .addOption(reasonOption())
  .option('--by <name>', 'your name')
  .addOption(dryRunOption())
  .addOption(yesOption())
  .action(async (names, given) => {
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
    } = given;
    const request = { backup, empty, clusterId, nodeType, existing, accept, keepClients, test, reason, requestedBy };
    const options = { ...rest, request };
    if (options.all || names.length > 1) {
      const { restoreBatch } = await import('../restore/restore-batch.ts');
      process.exitCode = await restoreBatch({ ...options, names });
      return;
    }
    const run = options.fresh
      ? (await import('../runs/move-cache.ts')).moveCache
      : (await import('../runs/restore-cache.ts')).restoreCache;
    process.exitCode = await run(options, names[0]);
  });
