import { command, createDryRunOption, createIgnoredYesOption, createReasonOption } from '../config/options.ts';

export const acknowledge = command('acknowledge', {
  summary: 'acknowledge the last failover and end its cooldown',
  description:
    'After a failover, no Region promotes itself automatically until the cooldown in the policy expires. This command ends the cooldown early in every Region, and works even while a Region is down. The acknowledgement applies only to the last failover and remains valid after a switchover.',
  task: 'runbook.md#acknowledge-a-promotion',
  examples: ['gdf acknowledge sessions'],
})
  .argument('<datastore>')
  .addOption(createReasonOption())
  .option('--by <name>', 'your name (default: your user name)')
  .addOption(createDryRunOption())
  .addOption(createIgnoredYesOption())
  .action(async (name, { by, reason, ...options }) => {
    const { acknowledgePromotion } = await import('../operate/pause/acknowledge-promotion.ts');
    const { resolveOperatorName } = await import('../aws/operator-name.ts');
    const acknowledgement = { by: await resolveOperatorName(by), ...(reason !== undefined && { reason }) };
    process.exitCode = await acknowledgePromotion(options, { name, ...acknowledgement });
  });
