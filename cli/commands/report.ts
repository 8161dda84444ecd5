import { command } from '../options.ts';

export const report = command('report', {
  summary: 'one page on what a run did, what was lost, and why it was decided so',
  about:
    'Writes the report of a run as one HTML file, which needs no network, and prints its name. The report holds the account id, host names, and the names and reasons that people gave: read it before you pass it on. With --output json it prints the data instead. A Region that does not answer is named, and left out.',
  examples: ['gdf report sessions', 'gdf report sessions --run sessions-20261222T201120994Z --to incident.html'],
})
  .argument('[datastore]', 'may be left out where there is only one')
  .option('--run <name>', 'an execution, by name or ARN (default: the newest that changed something)')
  .option('--to <file>', 'the file to write (default: the name of the run)')
  .action(async (name, options) => {
    const { writeReport } = await import('../report/write-report.ts');
    process.exitCode = await writeReport(options, name);
  });
