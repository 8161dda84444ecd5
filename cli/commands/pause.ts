import { command, createDryRunOption, createIgnoredYesOption, createReasonOption } from '../config/options.ts';

export const pause = command('pause', {
  summary: 'pause automation for a datastore',
  description:
    'Turns off the automation switch for a datastore in every member Region. While automation is paused, automatic runs do not move clients, switchovers do not start, and an outage pages you every hour. You can still start a failover manually. Each Region has only one switch, so gdf shows the setting that it replaces. It rejects --until if the existing setting would restrict automation for longer.',
  task: 'operations.md#pause-automation',
  examples: ["gdf pause sessions --until 2h --reason 'us-east-1 maintenance'", 'gdf pause sessions --region us-west-2'],
})
  .argument('<datastore>')
  .option(
    '--until <time>',
    'when the pause ends: 30m, 1h30m, 2d, 2026-12-31 (00:00 UTC) or 2026-12-31T17:00Z (default: when you run gdf resume)',
  )
  .addOption(createReasonOption())
  .option('--by <name>', 'your name (default: your user name)')
  .option('--region <region>', 'pause only this Region')
  .addOption(createDryRunOption())
  .addOption(createIgnoredYesOption())
  .action(async (name, { until, reason, by, ...options }) => {
    const { setAutomationSwitch } = await import('../operate/pause/set-switch.ts');
    const { parseUntil } = await import('../operate/pause/until.ts');
    const { resolveOperatorName } = await import('../aws/operator-name.ts');
    const setting = {
      automation: 'off' as const,
      ...(reason !== undefined && { reason }),
      by: await resolveOperatorName(by),
      ...(until !== undefined && { until: parseUntil(until, new Date()) }),
    };
    process.exitCode = await setAutomationSwitch(options, { name, to: setting });
  });
