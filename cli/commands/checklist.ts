import { command } from '../config/options.ts';

export const checklist = command('checklist', {
  summary: 'print the policies and commands for a deployment',
  description:
    'Prints the text that you paste during a deployment, with the IDs from your configuration: security group rules, IAM policies, Terraform lifecycle blocks, and the commands that deploy, subscribe and test. The steps have the same headings as in docs/deploy.md. The command never calls AWS, so it cannot tell which steps you have completed. With --json, it prints a list of steps, each with `title` and `actions`.',
  task: 'deploy.md#checklist',
  examples: ['gdf checklist', 'gdf checklist > checklist.txt', 'gdf checklist --deployment trial'],
}).action(async (options) => (await import('../setup/checklist/print-checklist.ts')).printChecklist(options));
