import { advice, machineName } from '../../contract/advice.ts';
import { getApprovalRequestId } from '../../contract/answer.ts';
import type { ApprovalRequest } from '../../contract/approval.ts';
import { names } from '../../contract/names.ts';
import { namePlaceholder, reasonPlaceholder } from '../../contract/placeholders.ts';
import { workflowLink } from '../../shared/console-link.ts';
import type { PageCommand } from './page.ts';

/**
 * The inputs for the `approveInConsole` workflow. Both are complete and ready to paste, because phones type curly
 * quotes, which are not valid JSON.
 */
export const consoleApprovalCommands = (request: ApprovalRequest): readonly PageCommand[] => {
  const { datastore, target } = request.asked;
  const answer = { datastore, request: getApprovalRequestId(request), by: namePlaceholder };
  return [
    {
      why: advice`To approve in the console, start an execution of "${machineName(names.approval)}" in ${target} with`,
      command: JSON.stringify(answer),
      link: workflowLink(names.approval, request.owner),
    },
    {
      why: 'To decline in the console',
      command: JSON.stringify({ ...answer, decline: true, reason: reasonPlaceholder }),
    },
  ];
};
