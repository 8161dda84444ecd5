import { command, createDryRunOption, createYesOption } from '../config/options.ts';

export const trial = command('trial', {
  summary: 'verify AWS behaviour against a test datastore',
  description:
    'Runs gdf ready, a dry run, a game day, and a game day with an outage. The trial takes 20 to 30 minutes and pauses writes four times. It requires gameDays.outageLimit and is intended for a test datastore. If that limit is 720 or more, the outage lasts ten minutes. With --yes, gdf also approves the failover.\n\nThe trial ends with a table of undocumented AWS behaviour that compares the results in your account with the assumptions in the sandbox. The results file does not contain account IDs, names or hosts, and nothing is uploaded.',
  failsIf: 'a game day does not pass or does not run',
  task: 'trial.md',
  examples: ['gdf trial test --dry-run', 'gdf trial test --by ada'],
})
  .argument('<datastore>')
  .option('--to <file>', 'the file to write', 'trial.json')
  .option('--by <name>', 'your name (default: your user name)')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (name, options) => {
    const { runTrial } = await import('../operate/trial/run-trial.ts');
    process.exitCode = await runTrial(options, name);
  });
