import { command } from '../options.ts';

export const ready = command('ready', {
  summary: 'show whether the next failover would work',
  about:
    'Shows the problems that Reconcile found at its last check, and what to do about each. Reconcile checks every hour, and every 5 minutes while there is a problem. For a cache under `backups` it shows what would make a restore fail. With several datastores or backed-up caches and no name, it prints one row for each, and each finding once.\n\nWith --page it sends a test page and a test alarm through every topic of every Region instead. That wakes the on-call engineer.',
  failsIf:
    'something would stop a failover, or a restore of a cache that you name. It is also 1 in the outage of a datastore, if a Region cannot be read or has not checked lately, or if the alarm probe-ran or reconcile-failing is raised',
  examples: ['gdf ready', 'gdf ready sessions --output json', 'gdf ready --page --by ada'],
})
  .argument('[datastore]', 'show the details of this datastore or backed-up cache')
  .option('--caches', 'count the backed-up caches for the exit status, and list them in the JSON')
  .option('--page', 'send a test page and a test alarm from every Region')
  .option('--by <name>', 'your name, for the test page')
  .action(async (name, { page, by, ...options }) => {
    if (page) {
      const { testPaging } = await import('../ready/test-paging.ts');
      const { personNamed } = await import('../operator/person.ts');
      process.exitCode = await testPaging(options, by === undefined ? by : await personNamed(by));
      return;
    }
    const { showReadiness } = await import('../ready/show-readiness.ts');
    process.exitCode = await showReadiness(options, name);
  });
