import { passing } from '../options.ts';

export const sandbox = passing('sandbox', {
  summary: 'run simulated Regions on this machine',
  about:
    'Starts a sandbox, or controls the one that is running. The sandbox plays the configuration in this folder, or else a demo. Add --sandbox to any other command to use the sandbox and its configuration. It needs valkey-server or redis-server, and for a configuration of yours aws-cdk-lib.',
  examples: [
    'gdf sandbox up',
    "gdf sandbox up --run 'node app.js'",
    "gdf sandbox up --run 'node app.js' --env REDIS_URL=url --no-peering",
    'gdf sandbox blackout us-east-1',
    'gdf sandbox heal us-east-1',
    'gdf sandbox kill catalog',
    'gdf sandbox write catalog',
    'gdf sandbox --help',
  ],
}).action(async (args) => {
  const { runInCheckout } = await import('../checkout.ts');
  process.exitCode = await runInCheckout('sandbox/main.ts', args);
});
