import { Option } from '@commander-js/extra-typings';
import { collect, command, createDryRunOption, createYesOption } from '../config/options.ts';
import { assertInteractive, createPrompter } from '../output/prompts.ts';

export const load = command('load', {
  summary: 'bring back missing or damaged keys in a running cache',
  description:
    'Verifies the last good backup, shows which of its keys the cache lacks, and adds them after you confirm. It never deletes a key, leaves out the job queues that it recognises, and stops if memory runs short. After a failure, run the same command again.\n\nOnly --overwrite changes existing keys. It compares them with the backup, overwrites those that differ, and prints a command that undoes this. With --dry-run, it only compares. Otherwise it needs --match, and --backup or --file.\n\ngdf connects to the cache itself. You need a network path to it, and permission to read the backup and the password.',
  failsIf: 'the load is incomplete, a key cannot be compared, or a dry run finds that the cache would not accept it',
  task: 'load.md',
  examples: [
    'gdf load catalog --dry-run',
    "gdf load catalog --match 'user:42:*'",
    'gdf load catalog --overwrite --dry-run --keys-to keys.txt',
    "gdf load catalog --overwrite --backup catalog-202612210300 --match 'cart:*'",
    'gdf load catalog --via localhost:16379',
    'gdf load --file dump.rdb --to redis://localhost:6379',
  ],
})
  .argument('[cache]', 'a datastore or backed-up cache; optional if there is only one')
  .option('--backup <name>', 'the backup to load (default: the last good one)')
  .addOption(
    new Option('--file <paths...>', 'load local RDB files, or a folder of them, instead of a backup').conflicts(
      'backup',
    ),
  )
  .option('--match <pattern>', 'load only the keys that match, as for SCAN; can be repeated', collect)
  .option('--exclude <pattern>', 'leave out the keys that match; can be repeated', collect)
  .option(
    '--include <pattern>',
    'also load these keys if gdf takes them for a job queue, or cannot compare them; can be repeated',
    collect,
  )
  .option('--db <source[:target]>', 'load only this database, or load it into another; can be repeated', collect)
  .option('--overwrite', 'also overwrite the keys that differ from the backup')
  .option('--keys-to <file>', 'with --overwrite: write the names of the keys that differ or are missing to a new file')
  .option('--via <host:port>', 'reach the cache through a tunnel')
  .addOption(new Option('--to <url>', 'load into another server, at a redis:// or rediss:// URL').conflicts('via'))
  .option('--user <name>', 'log in as this user; the password comes from REDISCLI_AUTH or a prompt')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (cache, options) => {
    assertInteractive(options.yes ?? options.dryRun);
    const { loadKeys } = await import('../operate/load/load.ts');
    process.exitCode = await loadKeys({ ...options, cache }, createPrompter(options));
  });
