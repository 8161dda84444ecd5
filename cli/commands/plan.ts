import { command } from '../options.ts';

export const plan = command('plan', {
  summary: 'show what a failover would do now',
  about:
    'Starts a dry run, which changes nothing. Shows each call that a real run would make, and what the call would change.',
  failsIf: 'a real run would stop',
  examples: ['gdf plan sessions', 'gdf plan sessions --switchover', 'gdf plan sessions --region us-west-2 --json'],
})
  .argument('[datastore]', 'optional if there is only one')
  .option(
    '--region <region>',
    'the Region that would take over (default: the first SECONDARY in `preference` that answers)',
  )
  .option('--switchover', 'plan a switchover instead')
  .action(async (name, { switchover, ...options }) => {
    const { movePrimary } = await import('../runs/move-primary.ts');
    const request = switchover ? { mode: 'switchover' } : {};
    process.exitCode = await movePrimary({ ...options, request, dryRun: true }, name);
  });
