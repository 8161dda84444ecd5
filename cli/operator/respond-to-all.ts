import type { Region } from '../../functions/contract/region.ts';
import { counted } from '../../report/format.ts';
import { mapPaced } from '../concurrency.ts';
import { selectDatastores } from '../datastores.ts';
import { gdf } from '../programs.ts';
import { requireOneOf } from '../require-one-of.ts';
import type { Prompter } from '../runs/prompts.ts';
import type { Session } from '../session.ts';
import { UsageError } from '../usage-error.ts';
import { type ApprovalListEntry, buildApprovalList, formatApprovalList } from './approval-list.ts';
import { listPendingApprovals } from './pending-approvals.ts';
import { type ApprovalResponse, pendingApprovalData, sendApprovalResponse } from './respond-to-request.ts';

/**
 * Each approved run immediately reads ElastiCache and later writes a parameter. Parameter Store allows three writes per
 * second.
 */
const msPerAnswer = 350;

/** Step Functions allows 20 history reads per second for the whole account. */
const msPerRead = 100;

/**
 * Shows all pending approval requests and, after one confirmation, responds to exactly those requests. Returns the exit
 * status, which is 1 if there are no requests or if any request remains pending.
 */
export const respondToAllRequests = async (
  session: Session,
  answer: ApprovalResponse,
  dialogue: Prompter,
): Promise<number> => {
  const list = buildApprovalList(await readPendingApprovals(session, answer.region, dialogue), answer);
  const items = list.filter(({ leftOpen }) => leftOpen === undefined);
  const verb = answer.decline ? 'decline' : 'approve';
  const shouldProceed = items.length > 0 && !answer.dryRun;
  const show = shouldProceed || session.output === 'json' ? dialogue.say : dialogue.print;
  show(
    ...(list.length > 0
      ? formatApprovalList(list, { ...session, now: Date.now() })
      : ['There are no pending approval requests.']),
  );
  if (!shouldProceed) {
    const summary = `you would ${verb} ${items.length} of ${counted(list.length, 'request')}`;
    if (list.length > 0)
      show(answer.dryRun ? `Dry run: ${summary}. Nothing changed.` : 'No requests were approved or declined.');
    if (session.output === 'json') dialogue.printData(list.map((entry) => toJson(entry)));
    return items.length > 0 && items.length === list.length ? 0 : 1;
  }

  await dialogue.confirm(`You will ${verb} ${counted(items.length, 'request')} as ${answer.by}.`, 'all');
  const failures = new Map<ApprovalListEntry, string>();
  await mapPaced(session, { items, ms: msPerAnswer }, (entry) =>
    sendApprovalResponse(session, entry.question, answer).catch((error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
      failures.set(entry, error.message);
    }),
  );
  const answered = items.filter((entry) => !failures.has(entry));
  if (session.output === 'json')
    dialogue.printData(
      list.map((entry) => ({
        ...toJson(entry, answered.includes(entry) ? `${verb}d` : null),
        failure: failures.get(entry),
      })),
    );
  else
    dialogue.print(
      ...[...failures].map(([{ question }, reason]) => `${question.request.asked.datastore}: ${reason}`),
      answer.decline
        ? `Declined ${answered.length} of ${counted(list.length, 'request')}.`
        : `Approved ${answered.length} of ${counted(list.length, 'request')}. To follow the runs: ${gdf} status --watch${session.flags}`,
    );
  return answered.length === list.length ? 0 : 1;
};

const toJson = ({ question, leftOpen }: ApprovalListEntry, answer: string | null = null) => ({
  ...pendingApprovalData(question, answer),
  leftOpen,
});

/** Warns about unreachable Regions, because they may have pending requests too. */
const readPendingApprovals = async (session: Session, region: Region | undefined, { say }: Prompter) => {
  if (region !== undefined) requireOneOf('member Region', region, session.config.regions);
  const items = selectDatastores(session.config, undefined);
  const found = await mapPaced(session, { items, ms: msPerRead }, ([name, { replicationGroups }]) =>
    listPendingApprovals(session, {
      name,
      regions: Object.keys(replicationGroups).filter((each) => each === (region ?? each)),
    }),
  );
  for (const reason of new Set(found.flatMap(({ unread }) => unread)))
    say({ text: `Could not check for requests: ${reason}`, style: 'warn' });
  return found.flatMap(({ open }) => open);
};
