import { command } from '../config/options.ts';

export const plan = command('plan', {
  summary: 'show what a failover would do now',
  description:
    'Performs a dry run, which does not change anything. Shows each API call that a real run would make and its effect.',
  failsIf: 'a real run would be blocked',
  examples: ['gdf plan sessions', 'gdf plan sessions --switchover', 'gdf plan sessions --region us-west-2 --json'],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--region <region>', 'the Region to promote (default: the first reachable SECONDARY in `preference`)')
  .option('--switchover', 'plan a switchover instead')
  .action(async (name, { switchover, ...options }) => {
    const { movePrimary } = await import('../operate/failover/move-primary.ts');
    const request = switchover ? { mode: 'switchover' } : {};
    process.exitCode = await movePrimary({ ...options, request, dryRun: true }, name);
  });
