import { command } from '../config/options.ts';
import { UsageError } from '../output/usage-error.ts';

export const checklist = command('checklist', {
  summary: 'print the policies and commands for a deployment',
  description:
    'Prints the text that you paste during a deployment, with the IDs from your configuration: security group rules, IAM policies, Terraform lifecycle blocks, and the commands that deploy, subscribe and test. The steps have the same headings as in docs/deploy.md. Without --check, the command does not call AWS. With --json, it prints a list of steps, each with `title` and `actions`.\n\nWith --check, gdf reads your account and shows each step as done, missing or unknown, with instructions only for what is missing. It changes nothing. A step that gdf cannot check is marked as manual, and does not affect the exit status.',
  failsIf: 'you specify --check, and a step that gdf checks is missing or unknown',
  task: 'deploy.md#checklist',
  examples: [
    'gdf checklist',
    'gdf checklist > checklist.txt',
    'gdf checklist --deployment trial',
    'gdf checklist --check',
    'gdf checklist --check --ignore tasks --json',
  ],
})
  .option('--check', 'read the account, and show which steps are done')
  .option('--ignore <steps...>', 'with --check: leave these steps out of the exit status')
  .action(async ({ check, ...options }) => {
    if (check)
      process.exitCode = await (await import('../setup/checklist/check/check-account.ts')).checkAccount(options);
    else if (options.ignore) throw new UsageError('--ignore applies only to a check: add --check');
    else await (await import('../setup/checklist/print-checklist.ts')).printChecklist(options);
  });
