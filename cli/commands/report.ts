import { command } from '../config/options.ts';

export const report = command('report', {
  summary: 'write an HTML report of a run',
  description:
    'Writes a self-contained HTML file that shows what the run did, why, and what was lost. The file contains the account ID, host names, and the names and reasons that operators entered, so review it before you share it. With --json, gdf prints the data instead. The report lists any Region that did not respond.',
  task: 'operations.md#generate-a-report',
  examples: ['gdf report sessions', 'gdf report sessions --run sessions-20261222T201120994Z --to incident.html'],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--run <name>', 'the name or ARN of the run (default: the latest run that made a change)')
  .option('--to <file>', 'the file to write (default: the name of the run)')
  .action(async (name, options) => {
    const { writeReport } = await import('../inspect/history/write-report.ts');
    process.exitCode = await writeReport(options, name);
  });
