import { CloudWatchClient, SetAlarmStateCommand } from '@aws-sdk/client-cloudwatch';
import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import type { ReconcileRequest } from '../../../functions/contract/cross-region.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Channel } from '../../../functions/contract/names.ts';
import { getTestAlarmName, PagingTest } from '../../../functions/contract/paging-test.ts';
import { parseJson } from '../../../functions/contract/parse-json.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { pluralise } from '../../../report/format.ts';
import { type Connection, openSession, type Session } from '../../aws/session.ts';
import { explainFailure, formatErrorSummary } from '../../output/failure.ts';
import { formatRunbookReference } from '../../output/format-advice.ts';
import { terminal } from '../../output/terminal.ts';
import { columns, type Line, type Piece } from '../../output/text.ts';

/** The test result for one notification path: a topic for the functions' pages, or CloudWatch alarms to all topics. */
export interface PagingTestResult {
  readonly region: Region;
  /** `functions` means that none of the functions' topics was tried. */
  readonly way: Channel | 'functions' | 'alarms';
  readonly failure?: string | undefined;
  readonly subscriptions?: number | undefined;
}

/**
 * Makes each Region send a test page and a test alarm. Returns the exit status, which is 1 if a message was not sent or
 * has no recipients.
 */
export const testPaging = async (connection: Connection, requestedBy: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const tests = session.config.regions.flatMap((region) =>
    [sendPage, triggerTestAlarm].map((send) => send(session, { region, requestedBy })),
  );
  const results = (await Promise.all(tests)).flat();
  if (connection.output === 'json') terminal.printData(results);
  else terminal.print(...formatPagingTest(results, session));
  return areAllSent(results) ? 0 : 1;
};

const areAllSent = (results: readonly PagingTestResult[]): boolean =>
  results.every((entry) => entry.failure === undefined && !hasNoRecipients(entry, results));

interface Sender {
  readonly region: Region;
  readonly requestedBy: string | undefined;
}

/**
 * `Reconcile` sends the page, because only the function's own role can reveal whether a policy or KMS key blocks its
 * pages.
 */
const sendPage = async (session: Session, { region, requestedBy }: Sender): Promise<readonly PagingTestResult[]> => {
  const command = new InvokeCommand({
    FunctionName: deploymentNames(session.config).reconcile,
    Payload: JSON.stringify({ about: 'paging', by: requestedBy } satisfies ReconcileRequest),
  });
  try {
    const { Payload } = await session.connect(LambdaClient, region).send(command);
    const response = PagingTest.safeParse(parseJson(Payload?.transformToString())).data;
    if (response) return response.topics.map(({ channel, ...result }) => ({ region, way: channel, ...result }));
    const failure = 'Reconcile did not send a test page. Deploy this version, or check its log.';
    return [{ region, way: 'functions', failure }];
  } catch (error) {
    return [{ region, way: 'functions', failure: explainFailure(formatErrorSummary(error), session.target(region)) }];
  }
};

/** CloudWatch resets the forced state at its next evaluation and sends the `OK` notification. */
const triggerTestAlarm = async (
  session: Session,
  { region, requestedBy }: Sender,
): Promise<readonly PagingTestResult[]> => {
  const StateReason = `TEST by ${requestedBy ?? 'an operator'} with gdf ready --page. No action is required. This alarm clears automatically.`;
  const command = new SetAlarmStateCommand({
    AlarmName: getTestAlarmName(session.config),
    StateValue: 'ALARM',
    StateReason,
  });
  try {
    await session.connect(CloudWatchClient, region).send(command);
    return [{ region, way: 'alarms' }];
  } catch (error) {
    return [{ region, way: 'alarms', failure: explainFailure(formatErrorSummary(error), session.target(region)) }];
  }
};

/** The plain text topic always exists. It does not need subscribers if another topic in its Region has some. */
const hasNoRecipients = (
  { region, way: path, subscriptions }: PagingTestResult,
  results: readonly PagingTestResult[],
): boolean =>
  subscriptions === 0 && (path !== 'plain' || !results.some((other) => other.region === region && other.subscriptions));

const labels: Readonly<Record<PagingTestResult['way'], string>> = {
  plain: 'plain text page',
  pager: 'page to the pager',
  chat: 'page to chat',
  functions: 'pages',
  alarms: 'alarm',
};

/** Describes what was sent and what the user must verify. Pure. */
export const formatPagingTest = (
  results: readonly PagingTestResult[],
  { config }: Pick<Session, 'config'>,
): readonly Line[] => [
  ...columns(results.map((entry) => [entry.region, labels[entry.way], formatResultCell(entry, results)])),
  '',
  `gdf cannot verify delivery. Check that each subscriber received two messages from each Region: the TEST page and the ${getTestAlarmName(config)} alarm.`,
  ...(results.some(({ way: path }) => path === 'pager') ? pagerLines : []),
  { text: `If one is missing: ${formatRunbookReference(config, 'Test the pages')}`, style: 'dim' },
  '',
  areAllSent(results)
    ? { text: 'All test messages were sent.', style: 'good' }
    : { text: 'A test message failed or has no recipients.', style: 'bad' },
];

const pagerLines = [
  'The pager should also receive TEST-composite-alarm from each Region. If it drops that message, stopped health checks open an incident a few minutes later, and only while a function still runs in some Region.',
  'Resolve the TEST incidents in the pager manually. The alarm resolves automatically.',
];

const formatResultCell = (result: PagingTestResult, results: readonly PagingTestResult[]): Piece => {
  const { way: path, failure, subscriptions: count } = result;
  if (failure !== undefined) return { text: `failed: ${failure}`, style: 'bad' };
  if (path === 'alarms') return { text: 'triggered', style: 'good' };
  if (count === undefined) return { text: 'sent; could not read subscriptions', style: 'warn' };
  if (count === 0)
    return {
      text: 'no recipients: there are no confirmed subscriptions',
      style: hasNoRecipients(result, results) ? 'bad' : 'dim',
    };
  return { text: `sent to ${pluralise(count, 'subscription')}`, style: 'good' };
};
