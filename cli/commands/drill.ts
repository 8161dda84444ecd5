import { createPassthroughCommand } from '../config/options.ts';

export const drill = createPassthroughCommand('drill', {
  summary: 'simulate a Regional outage and watch the failover',
  examples: [
    'gdf drill --seed 1',
    'gdf drill --switchover',
    'gdf drill --cluster-mode --tls --restart',
    'gdf drill --help',
  ],
}).action(async (args) => {
  const { runInCheckout } = await import('./checkout.ts');
  process.exitCode = await runInCheckout('sandbox/drill.ts', args);
});
