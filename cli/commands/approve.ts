import { command, createDryRunOption, createReasonOption, createYesOption } from '../config/options.ts';
import { createPrompter } from '../output/prompts.ts';
import { UsageError } from '../output/usage-error.ts';

export const approve = command('approve', {
  summary: 'approve or decline a pending approval request',
  description:
    'Shows whether clients can write, followed by the approval request with its age and evidence. After you type the datastore name to confirm, gdf sends your decision and follows the run. It does not follow the run if you use --yes or --json, or if the output is piped. An approval is valid once, and only for the request shown. If you started the run, someone else must approve it.\n\nWith --all, gdf lists all pending requests and responds to them after you type `all`. It skips separations, datastores with requests from several Regions, and runs that you started. It also skips a datastore whose primary accepts writes, unless the run overrides DataStillArriving.',
  failsIf: 'there is no approval request, or if a request remains pending. The outcome of the run does not affect it',
  task: 'runbook.md#a-request-for-approval',
  examples: [
    'gdf approve sessions',
    "gdf approve sessions --decline --reason 'us-east-1 is recovering'",
    'gdf approve --all',
  ],
})
  .argument('[datastore]', 'optional if there is only one')
  .option('--all', 'respond to the requests for all datastores')
  .option('--decline', 'decline the request')
  .addOption(createReasonOption())
  .option('--by <name>', 'your name (default: your user name)')
  .option('--region <region>', 'the requesting Region, if there are several')
  .addOption(createDryRunOption())
  .addOption(createYesOption())
  .action(async (name, { by, all, ...options }) => {
    if (all && name !== undefined)
      throw new UsageError(`--all applies to all datastores: omit either ${name} or --all`);
    const { resolveOperatorName } = await import('../aws/operator-name.ts');
    const { openSession } = await import('../aws/session.ts');
    const response = { ...options, by: await resolveOperatorName(by) };
    const session = await openSession(options);
    process.exitCode = all
      ? await (await import('../operate/approve/respond-to-all.ts')).respondToAllRequests(
          session,
          response,
          createPrompter(options),
        )
      : await (await import('../operate/approve/respond-to-request.ts')).respondToRequest(session, response, name);
  });
