import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { simulatedConfigPath } from '../../cli/aws/sandbox.ts';
import { formatSessionFlags } from '../../cli/aws/session.ts';
import { program } from '../../cli/commands/program.ts';
import { formatPagingTest } from '../../cli/operate/trial/test-paging.ts';
import { renderLine } from '../../cli/output/text.ts';
import { wrapLine } from '../../cli/output/wrap-line.ts';
import config from '../../failover.config.ts';
import { isGdfDryRun } from '../../functions/contract/execution-name.ts';
import type { PageRequest } from '../../functions/contract/message.ts';
import { toGdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { formatPageEntry } from '../../sandbox/commands/show-pages.ts';
import { allPages, question } from '../functions/paging/a-page-of-each-kind.ts';
import { messageOf, printed } from '../support/printed.ts';
import { argumentsOf, parseOnly } from './parse-only.ts';

/** A fake Step Functions that records what gdf tries to start, and rejects it. */
const started: { stateMachineArn: string; name: string; input: string }[] = [];
const server = createServer(async (request, response) => {
  if (request.url === simulatedConfigPath) return void response.end(JSON.stringify({ config, written: '' }));
  const body = await text(request);
  if (String(request.headers['x-amz-target']).endsWith('StartExecution')) started.push(JSON.parse(body));
  response.writeHead(400, { connection: 'close' }).end('{"__type": "StateMachineDoesNotExist"}');
});
// With --sandbox, gdf sets the endpoint in the environment.
const environment = { ...process.env };
beforeAll(async () => {
  jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(() => {
  server.close();
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
  jest.restoreAllMocks();
});

const named = (text: string) => text.replace('YOUR NAME', 'ada');
const region = 'us-west-2';
const requests: readonly Omit<PageRequest, 'label'>[] = [
  ...allPages.flatMap(([, page]) => page.requests ?? []),
  { region, input: { datastore: 'sessions', override: ['DataUnknown', 'NotPersistent'], requestedBy: 'YOUR NAME' } },
  { region, input: { datastore: 'sessions', mode: 'switchover', fence: false, reason: "--it's $HOME" } },
  { region, stateMachine: 'restore', input: { cache: 'catalog', backup: 'catalog-1', nodeType: 'cache.r7g.xlarge' } },
  { region, stateMachine: 'restore', input: { cache: 'catalog', requestedBy: 'YOUR NAME' } },
];

test.each([...new Map(requests.map((request) => [printed(toGdfCommand(request)), request]))])(
  '%s starts the execution that is shown below it in the page',
  async (command, { region, stateMachine = 'failover', input }) => {
    // gdf rejects the placeholder, as the workflow would.
    const words = argumentsOf(command).map(named);
    const port = String((server.address() as AddressInfo).port);
    // Except for a backup, gdf starts with a dry run of the same request.
    const isDry = stateMachine !== 'backup';
    started.length = 0;
    const run = program.parseAsync([...words, ...(isDry ? ['--yes'] : []), '--sandbox', '--port', port], {
      from: 'user',
    });
    await expect(run).rejects.toThrow();
    expect(started.map((each) => [each.stateMachineArn, JSON.parse(each.input), isGdfDryRun(each.name)])).toEqual([
      [
        `arn:aws:states:${region}:${config.account}:stateMachine:${stateMachine}`,
        { ...JSON.parse(named(JSON.stringify(input))), ...(isDry && { dryRun: true }) },
        isDry,
      ],
    ]);
  },
);

test('gdf accepts every other command in a page', async () => {
  const lines = allPages.flatMap(([, { commands = [] }]) => commands.flatMap(({ gdf }) => gdf ?? [])).map(printed);
  expect(lines.map((line) => line.split(' ')[1])).toEqual(expect.arrayContaining(['approve', 'acknowledge', 'status']));
  for (const line of lines) await parseOnly(line);
});

test("in the sandbox's terminal, a page's commands only affect the sandbox", () => {
  const facts = ['Read `gdf status` first.', 'To view it, run: gdf history. Then wait.'];
  const { subject, body: message } = messageOf({ ...question, facts });
  const entry = { at: 0, kind: 'page', region, name: 'failover', detail: { subject, message } } as const;
  const lines = formatPageEntry(entry, { config, endpoint: 'http://127.0.0.1:4600' });
  const shown = lines.map((line) => renderLine(line, false)).join('\n');
  expect(shown.match(/gdf \w+.*? --sandbox --port 4600/g)).toHaveLength(4);
  expect(shown.match(/aws --endpoint-url http:\/\/127\.0\.0\.1:4600 stepfunctions/g)).toHaveLength(2);
  const narrow = lines.flatMap((line) => wrapLine(line, 80)).map((line) => renderLine(line, false));
  expect(narrow).toContainEqual(expect.stringMatching(/aws .* send-task-success .* --task-output '{.*}'$/));
});

test('gdf ready --page reports a topic that rejects the page and a topic without subscribers', () => {
  const tested = [
    { region, way: 'plain', subscriptions: 2 },
    { region, way: 'pager', subscriptions: 0 },
    { region, way: 'chat', subscriptions: 1, failure: 'KMSAccessDenied' },
  ] as const;
  const shown = formatPagingTest(tested, { config }).map((line) => renderLine(line, false));
  expect(shown.join('\n')).toMatch(
    /text page +sent to 2 .*\n.*pager +no recipients.*\n.*chat +failed: KMSAccessDenied/,
  );
});

test('the sandbox does not link to the real console', () => {
  const { subject, body: message } = messageOf(question);
  const entry = { kind: 'page', at: 0, name: 'failover', detail: { subject, message } } as const;
  expect(message.match(/https:/g)).toHaveLength(2);
  expect(formatPageEntry(entry, { config, endpoint: 'http://127.0.0.1:4566' }).join()).not.toContain('https:');
});

test("the sandbox's port is left out of commands for AWS", () => {
  expect(formatSessionFlags({ port: '4600' })).toBe('');
});
