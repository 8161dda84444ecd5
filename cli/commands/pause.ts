import { command, dryRunOption, reasonOption } from '../options.ts';

export const pause = command('pause', {
  summary: 'stop automatic changes of a datastore',
  about:
    'Sets the switch of a datastore to off in every member Region. During the pause, no automatic run moves clients, no switchover begins, and an outage is paged every hour. A failover that you start still works. A Region has one switch, so gdf names the switch that it replaces. It refuses --until if that switch would restrict automation for longer.',
  task: 'operations.md#pause-automation',
  examples: [
    "gdf pause sessions --until 2h --reason 'maintenance of us-east-1'",
    'gdf pause sessions --region us-west-2',
  ],
})
  .argument('<datastore>')
  .option(
    '--until <time>',
    'when the pause ends: 30m, 1h30m, 2d, 2026-12-31 (00:00 UTC) or 2026-12-31T17:00Z (default: at gdf resume)',
  )
  .addOption(reasonOption())
  .option('--by <name>', 'your name (default: your login)')
  .option('--region <region>', 'pause only this Region')
  .addOption(dryRunOption())
  .action(async (name, { until, reason, by, ...options }) => {
    const { turnSwitch } = await import('../operator/turn-switch.ts');
    const { instantOf } = await import('../operator/until.ts');
    const { personNamed } = await import('../operator/person.ts');
    const to = {
      automation: 'off' as const,
      ...(reason !== undefined && { reason }),
      by: await personNamed(by),
      ...(until !== undefined && { until: instantOf(until, new Date()) }),
    };
    process.exitCode = await turnSwitch(options, { name, to });
  });
