import { command, dryRunOption, yesOption } from '../options.ts';

export const trial = command('trial', {
  summary: 'find out on a test datastore how AWS behaves',
  about:
    'Runs gdf ready, a dry run, a game day, and a game day with an outage. That takes about 20 minutes, and writes pause four times. It needs gameDays.outageLimit, and is meant for a test datastore. With --yes, gdf also approves the failover.\n\nIt ends with a table of what AWS does not document, what your account answered, and what the sandbox assumes. The file with these answers has no account, name or host, and nothing is sent anywhere.',
  failsIf: 'a game day does not pass, or is not played',
  task: 'trial.md',
  examples: ['gdf trial test --dry-run', 'gdf trial test --by ada'],
})
  .argument('<datastore>')
  .option('--to <file>', 'the file to write', 'trial.json')
  .option('--by <name>', 'your name (default: your login)')
  .addOption(dryRunOption())
  .addOption(yesOption())
  .action(async (name, options) => {
    const { runTrial } = await import('../trial/run-trial.ts');
    process.exitCode = await runTrial(options, name);
  });
