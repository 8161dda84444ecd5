import { command } from '../config/options.ts';

export const ready = command('ready', {
  summary: 'show whether the next failover would work',
  description:
    'Shows the problems that Reconcile found in its last check and how to fix them. Reconcile checks every hour, or every 5 minutes while there is a problem. For a backed-up cache, gdf shows anything that would cause a restore to fail. If you omit the name and there are several datastores or backed-up caches, gdf prints one row for each and lists each finding once.\n\nWith --page, gdf instead sends a test page and a test alarm through every topic in every Region. This opens an incident in your pager.',
  failsIf:
    'something would block a failover, or a restore. It is also 1 during a datastore outage, if a Region cannot be read or has not run a check recently, if a pager topic has been rejecting messages for 5 minutes, or if the probe-ran or reconcile-failing alarm is in the ALARM state',
  examples: ['gdf ready', 'gdf ready sessions --output json', 'gdf ready --page --by ada'],
})
  .argument('[datastore]', 'show details for this datastore or backed-up cache')
  .option('--page', 'send a test page and a test alarm from every Region')
  .option('--by <name>', 'your name, for the test page')
  .action(async (name, { page, by, ...options }) => {
    if (page) {
      const { testPaging } = await import('../operate/trial/test-paging.ts');
      const { resolveOperatorName } = await import('../aws/operator-name.ts');
      process.exitCode = await testPaging(options, by === undefined ? by : await resolveOperatorName(by));
      return;
    }
    const { showReadiness } = await import('../inspect/overview/show-readiness.ts');
    process.exitCode = await showReadiness(options, name);
  });
