import { expect, test } from '@jest/globals';
import { getApprovalRequestId, parseConsoleResponse } from '../../../functions/contract/approval-response.ts';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import { buildApprovalRequestPage } from '../../../functions/paging/pages/approval.ts';
import { buildApprovalReminderPage } from '../../../functions/paging/pages/outage.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { buildExecutionLink } from '../../../functions/shared/console-link.ts';
import { assessmentOf } from '../../support/evidence.ts';
import { messageOf } from '../../support/printed.ts';
import { aRun } from '../../support/run.ts';
import { now, west } from '../../support/sessions.ts';
import { allPages, question } from './a-page-of-each-kind.ts';

const denial = 'AccessDenied: not authorized, with an explicit deny in a service control policy';
const crowded = { ...question, facts: Array.from({ length: 20 }, () => denial) };

test('a page has at most twelve lines before its commands', () => {
  const linesBefore = (page: Page): number =>
    messageOf({ ...page, requests: [{ label: 'First', region: west, input: {} }] })
      .body.split('\n')
      .indexOf('First:');
  expect(allPages.filter(([, page]) => linesBefore(page) > 12)).toEqual([]);
  expect(messageOf(crowded).body).toContain('\nAccess is denied');
  expect(linesBefore(crowded)).toBe(12);
});

test.each([
  ['aws', 'us-west-2', 'us-west-2.console.aws.amazon.com'],
  ['aws-cn', 'cn-north-1', 'cn-north-1.console.amazonaws.cn'],
  ['aws-us-gov', 'us-gov-east-1', 'us-gov-east-1.console.amazonaws-us-gov.com'],
  ['aws-iso', 'us-iso-east-1', undefined],
])("in %s, a page from %s links to its execution in that Region's console", (partition, region, host) => {
  const arn = `arn:${partition}:states:${region}:111122223333:execution:failover:run-1`;
  const { body } = messageOf({ ...question, region, execution: `${arn}#1` });
  expect(/^Console: (.*)/m.exec(body)?.[1]).toBe(
    host && `https://${host}/states/home?region=${region}#/v2/executions/details/${arn}`,
  );
});

test('the name of an execution cannot break its link', () => {
  expect(buildExecutionLink(`${aRun().execution.id}(@ü).`)).toMatch(/run-1%28%40%C3%BC%29%2E$/);
});

const ask = (approveInConsole: boolean, facts: Partial<Evidence> = {}) => {
  const [run, assessment] = [aRun(), assessmentOf(facts, 'ask')];
  const when = { owner: run.execution.id, now: new Date(now), seconds: 900 };
  const request = buildApprovalRequest(proposePromotion(run.datastore, assessment), when);
  const page = buildApprovalRequestPage({ run, assessment, request, region: west, token: 't', approveInConsole });
  return { request, id: getApprovalRequestId(request), ...messageOf(page) };
};
const inputsIn = (body: string): unknown[] => (body.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));

test('an approval request starts with the loss, and email and chat include both answers for the console', () => {
  const { id, body, chat } = ask(true);
  expect(body.split('\n')[3]).toMatch(/^Expected loss/);
  for (const text of [body, chat.body])
    expect(inputsIn(text).map(parseConsoleResponse)).toMatchObject([{ request: id }, { request: id, decline: true }]);
  expect(chat.links?.[0]).toMatch(/:us-west-2:111122223333:stateMachine:failover-approval$/);
  expect(body).toContain(`\n${chat.links?.[0]}\n`);
});

test('a later page about a request offers the same answers', () => {
  const { request, body } = ask(true);
  const outage = { datastore: 'sessions', region: west, outage: request.askedAt };
  const availability = { state: 'unserved', detail: 'd' } as const;
  const reminder = buildApprovalReminderPage({ ...outage, availability, request, approveInConsole: true });
  expect(inputsIn(messageOf(reminder).body)).toEqual(inputsIn(body));
});

test('without the workflow, an approval request offers a manual failover, unless that would request approval again', () => {
  expect(inputsIn(ask(false).body)).toMatchObject([{ expectedPrimary: 'us-east-1', requestedBy: 'YOUR NAME' }]);
  expect(inputsIn(ask(false, { dataArriving: { verdict: 'unknown', detail: 'unread' } }).body)).toEqual([]);
});
