import { command } from '../options.ts';

export const report = command('report', {
  summary: 'write an HTML report of a run',
  about:
    'Writes one HTML file: what the run did, why, and what was lost. The file needs no network. It contains the account id, host names, and the names and reasons that were typed in, so read it before you share it. With --json, gdf prints the data instead. If a Region does not answer, the report says so.',
  task: 'operations.md#write-a-report',
  examples: ['gdf report sessions', 'gdf report sessions --run sessions-20261222T201120994Z --to incident.html'],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--run <name>', 'the name or ARN of the run (default: the newest run that changed something)')
  .option('--to <file>', 'the file to write (default: the name of the run)')
  .action(async (name, options) => {
    const { writeReport } = await import('../report/write-report.ts');
    process.exitCode = await writeReport(options, name);
  });
