import {
  command,
  createDryRunOption,
  createExportOption,
  createPasswordOption,
  createYesOption,
} from '../config/options.ts';
import { parsePasswordOption } from '../setup/bootstrap/passwords/source.ts';

export const bootstrap = command('bootstrap', {
  summary: 'refresh the copies of passwords and parameter groups',
  description:
    'Compares the copies that gdf init --bootstrap made with their originals, and updates those that differ. It remembers where each password came from, and prompts for those that you typed. It never changes a parameter group that a cluster is using. It stops if a cache is deployed with another cluster or original than your file names. With --region, it only warns.',
  failsIf: 'a copy is still out of date, which includes a dry run that finds a difference',
  task: 'bootstrap.md#refresh-the-copies',
  examples: ['gdf bootstrap', 'gdf bootstrap --dry-run', 'gdf bootstrap --region us-west-2'],
})
  .addOption(createExportOption())
  .addOption(createPasswordOption())
  .on('option:password-from', parsePasswordOption)
  .option(
    '--region <region>',
    'replace only the passwords in this Region, without reading the originals; for an outage',
  )
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (options) => {
    const { refreshCopies } = await import('../setup/bootstrap/refresh-copies.ts');
    process.exitCode = await refreshCopies(options);
  });
