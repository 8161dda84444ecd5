import { command, dryRunOption, reasonOption, yesOption } from '../options.ts';

export const restore = command('restore', {
  summary: 'restore a cache from its backup in another Region, or test that',
  about:
    'For caches under `backups` in the configuration. Shows a dry run first, with the backup, its age, and what is missing. After you type the name of the cache, it restores the cache and moves its clients. What was written after the backup is lost.\n\nWith --existing it restores nothing, and shows how many keys each cluster holds before it moves the clients. With --test it restores into a cluster that is deleted afterwards, moves no clients, and asks nothing.',
  task: 'backups.md#restore-a-cache',
  examples: [
    'gdf restore catalog --dry-run',
    'gdf restore catalog --test',
    'gdf restore catalog --region us-west-2',
    'gdf restore catalog --existing --region us-east-1',
  ],
})
  .argument('[cache]', 'optional if there is only one')
  .option(
    '--region <region>',
    'where it runs (default: the Region that clients do not use, if it can restore; with --existing or --test, the one that is not home)',
  )
  .option('--backup <name>', 'the backup to restore (default: the newest)')
  .option('--node-type <type>', 'another node type, such as cache.r7g.xlarge')
  .option('--existing', 'move clients to the cluster that is there already, also back home')
  .option('--accept', 'with --existing: although that cluster holds less than half the keys that clients have')
  .option('--test', 'restore into a throw-away cluster, check it, and measure the time; AWS bills its nodes')
  .addOption(reasonOption())
  .option('--by <name>', 'your name')
  .addOption(dryRunOption())
  .addOption(yesOption())
  .action(async (name, { backup, nodeType, existing, accept, test, reason, by: requestedBy, ...options }) => {
    const { restoreCache } = await import('../runs/restore-cache.ts');
    process.exitCode = await restoreCache(
      { ...options, request: { backup, nodeType, existing, accept, test, reason, requestedBy } },
      name,
    );
  });
