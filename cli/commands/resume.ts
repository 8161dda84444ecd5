import { command } from '../options.ts';

export const resume = command('resume', {
  summary: 'let automation act again, as it is configured',
  about:
    'Deletes the switch of a datastore in every member Region, whoever turned it, and reads back what is in force.',
  examples: ['gdf resume sessions'],
})
  .argument('<datastore>')
  .option('--region <region>', 'only there')
  .action(async (name, options) => {
    const { turnSwitch } = await import('../operator/turn-switch.ts');
    process.exitCode = await turnSwitch(options, { name, to: undefined });
  });
