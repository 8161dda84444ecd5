import { advice, machineName } from '../../contract/advice.ts';
import type { ApprovalRequest } from '../../contract/approval.ts';
import { getApprovalRequestId } from '../../contract/approval-response.ts';
import { names } from '../../contract/names.ts';
import { namePlaceholder, reasonPlaceholder } from '../../contract/placeholders.ts';
import { buildWorkflowLink } from '../../shared/console-link.ts';
import type { PageCommand } from './page.ts';

/**
 * The inputs for the `approveInConsole` workflow. Both are complete and ready to paste, because phones type curly
 * quotes, which are not valid JSON.
 */
export const listConsoleApprovalCommands = (request: ApprovalRequest): readonly PageCommand[] => {
  const { datastore, target } = request.asked;
  const response = { datastore, request: getApprovalRequestId(request), by: namePlaceholder };
  return [
    {
      label: advice`To approve in the console, start an execution of "${machineName(names.approval)}" in ${target} with this line, and fill in your name`,
      command: JSON.stringify(response),
      link: buildWorkflowLink(names.approval, request.owner),
    },
    {
      label: 'To decline in the console',
      command: JSON.stringify({ ...response, decline: true, reason: reasonPlaceholder }),
    },
  ];
};
