import { command, reasonText } from '../options.ts';

export const acknowledge = command('acknowledge', {
  summary: 'say that the last promotion was right, which ends its cooldown',
  about:
    'After a failover no Region promotes itself again until the cooldown of the policy is over. This ends it early, in every Region that may take over next. It counts for the promotion that is published now, and for no other.',
  examples: ['gdf acknowledge sessions'],
})
  .argument('<datastore>')
  .option('--reason <text>', 'why, for everybody who reads of it', reasonText)
  .option('--by <name>', 'your name (default: your login)')
  .action(async (name, { by, reason, ...options }) => {
    const { acknowledgePromotion } = await import('../operator/acknowledge-promotion.ts');
    const { personNamed } = await import('../operator/person.ts');
    const words = { by: personNamed(by), ...(reason !== undefined && { reason }) };
    process.exitCode = await acknowledgePromotion(options, { name, ...words });
  });
