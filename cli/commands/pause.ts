import { command, reasonText } from '../options.ts';

export const pause = command('pause', {
  summary: 'stop automatic changes of a datastore',
  about:
    'Turns the switch of a datastore off in every member Region, and reads it back there. Until it is over, no automatic run and no switchover changes anything; a failover that people start does. While it is off, an outage is paged every hour.',
  examples: [
    "gdf pause sessions --until 2h --reason 'maintenance of us-east-1'",
    'gdf pause sessions --region us-west-2',
  ],
})
  .argument('<datastore>')
  .option('--until <time>', 'when it ends by itself: 30m, 2h, 1d, or 2026-12-31T17:00Z (default: with gdf resume)')
  .option('--reason <text>', 'why, for everybody who is paged meanwhile', reasonText)
  .option('--by <name>', 'your name (default: your login)')
  .option('--region <region>', 'only there')
  .action(async (name, { until, reason, by, ...options }) => {
    const { turnSwitch } = await import('../operator/turn-switch.ts');
    const { instantOf } = await import('../operator/until.ts');
    const { personNamed } = await import('../operator/person.ts');
    const to = {
      automation: 'off' as const,
      ...(reason !== undefined && { reason }),
      by: personNamed(by),
      ...(until !== undefined && { until: instantOf(until, new Date()) }),
    };
    process.exitCode = await turnSwitch(options, { name, to });
  });
