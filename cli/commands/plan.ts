import { command } from '../options.ts';

export const plan = command('plan', {
  summary: 'what a failover would do now, and what speaks against it',
  about:
    'Starts a dry run of the failover workflow, which changes nothing, and follows it to its end. Lists each call that a run would make, with the value before and after. The exit status is 1 if a run would hold.',
  examples: [
    'gdf plan sessions',
    'gdf plan sessions --switchover',
    'gdf plan sessions --region us-west-2 --output json',
  ],
})
  .argument('[datastore]', 'may be left out where there is only one')
  .option(
    '--region <region>',
    'the Region that would take over (default: the first SECONDARY of the preference that answers)',
  )
  .option('--switchover', 'plan to move a healthy primary instead')
  .action(async (name, { switchover, ...options }) => {
    const { planMove } = await import('../runs/move-primary.ts');
    process.exitCode = await planMove({ ...options, request: switchover ? { mode: 'switchover' } : {} }, name);
  });
