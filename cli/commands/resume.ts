import { command, createDryRunOption, createIgnoredYesOption } from '../config/options.ts';

export const resume = command('resume', {
  summary: 'resume automation for a datastore',
  description:
    'Deletes the automation switch for a datastore in every member Region, regardless of who set it. Shows each deleted setting and the automation mode that is now in effect.',
  task: 'operations.md#pause-automation',
  examples: ['gdf resume sessions'],
})
  .argument('<datastore>')
  .option('--region <region>', 'resume only this Region')
  .addOption(createDryRunOption())
  .addOption(createIgnoredYesOption())
  .action(async (name, options) => {
    const { setAutomationSwitch } = await import('../operate/pause/set-switch.ts');
    process.exitCode = await setAutomationSwitch(options, { name, to: undefined });
  });
