import { createPassthroughCommand } from '../config/options.ts';

export const sandbox = createPassthroughCommand('sandbox', {
  summary: 'run simulated Regions on this machine',
  description:
    'Starts a sandbox or controls a running one. The sandbox simulates the configuration in this folder, or a demo if there is none. Add --sandbox to any other command to use the sandbox and its configuration. The sandbox requires valkey-server or redis-server. To simulate your own configuration, it also requires aws-cdk-lib.',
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
  const { runInCheckout } = await import('./checkout.ts');
  process.exitCode = await runInCheckout('sandbox/main.ts', args);
});
