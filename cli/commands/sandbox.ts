import { passing } from '../options.ts';

export const sandbox = passing('sandbox', {
  summary: 'Regions of real Redis servers and an AWS on this machine',
  about:
    "Starts a sandbox, or acts on the one that is running. The other commands talk to it with --sandbox. The datastores are the demo's, in a checkout its own. With up --config FILE they are yours: give the other commands the same --config.",
  examples: ['gdf sandbox up', 'gdf sandbox blackout us-east-1', 'gdf sandbox heal us-east-1', 'gdf sandbox --help'],
}).action(async (args) => {
  const { runInCheckout } = await import('../checkout.ts');
  process.exitCode = await runInCheckout('sandbox/main.ts', args);
});
