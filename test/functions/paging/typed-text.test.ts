import { describe, expect, test } from '@jest/globals';
import { renderLine } from '../../../cli/output/text.ts';
import { formatPageForTerminal } from '../../../cli/runs/page-lines.ts';
import { formatForChat, formatForPager, formatPlain } from '../../../functions/aws/page-formats.ts';
import { advice, gdf } from '../../../functions/contract/advice.ts';
import type { Outcome, Run } from '../../../functions/contract/execution.ts';
import { GameDayState } from '../../../functions/contract/game-day.ts';
import { buildOutageStartPage } from '../../../functions/game-day/outage-pages.ts';
import { type Page, renderPage } from '../../../functions/paging/pages/page.ts';
import { buildProblemPage } from '../../../functions/paging/pages/problem-pages.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { aGameDay } from '../../report/a-game-day.ts';
import { aRun } from '../../support/run.ts';
import { config as deployed, instant, now, sessions, west } from '../../support/sessions.ts';

const config = { ...deployed, account: '111122223333', name: 'staging', runbook: 'https://wiki.example/runbook' };
const session = { config, flags: ' --deployment staging --profile ops', awsFlags: ' --profile ops' };

/** Returns the text of a page as shown by email, the pager, chat and gdf. */
const textsOf = (page: Page): readonly string[] => {
  const message = renderPage({ ...page, opensIncident: true }, config);
  const [incident] = formatForPager(message, { topicArn: 'arn:aws:sns:us-west-2:1:failover', now: new Date(now) });
  return [
    formatPlain(message).Message,
    JSON.parse(incident?.Message ?? '').AlarmDescription,
    JSON.parse(formatForChat(message, config.runbook).Message).content.description,
    formatPageForTerminal(page, session)
      .map((line) => renderLine(line, false))
      .join('\n'),
  ];
};

const place = { datastore: 'sessions', region: west, availability: { state: 'served', detail: 'it writes' } } as const;

const ended = (parts: Partial<Outcome>, run: Partial<Run> = {}): Page => {
  const usual = { outcome: 'held', reason: 'it held', closedAt: instant(now) } as const;
  const outcome = { ...place, ...usual, degraded: [], objections: [], ...parts };
  return buildRunOutcomePage({ outcome, state: { run: aRun(run) }, availability: place.availability });
};

describe.each<[string, (text: string) => Page]>([
  ['the reason of a switchover', (reason) => ended({ outcome: 'lossless' }, { mode: 'switchover', reason })],
  ['the name of an approver', (approvedBy) => ended({ outcome: 'lossy', approvedBy })],
  ['the reason of a decline', (reason) => ended({ heldBy: 'ApprovalDeclined', reason: `Declined: ${reason}` })],
  ['the note on the automation switch', (switchNote) => ended({ switchNote })],
  ['the guard of the automation switch', (reason) => ended({ objections: [{ guard: 'AutomationOff', reason }] })],
  ['a forgotten switch', (detail) => buildProblemPage(place, { reason: 'SwitchForgotten', detail })],
  [
    'the reason of a game day',
    (reason) => buildOutageStartPage({ ...GameDayState.parse(aGameDay().run.state).day, reason }, sessions),
  ],
])('%s', (_, pageWith) => {
  test.each([
    'gdf ready fails for the stack failover-us-west-2',
    'see: gdf status, and the state machine "restore"',
    'ran aws elasticache describe-events --region us-west-2 at 9.30',
    'as docs/runbook.md#holds says',
    'yesterday we saw NOREPLICAS',
    'blocked with an explicit deny',
    'lost the --task-token',
  ])('appears as typed, and changes nothing else: %s', (text) => {
    const expected = textsOf(pageWith('some words')).map((each) => each.replaceAll('some words', text));
    expect(expected.filter((each) => each.includes(text))).toHaveLength(4);
    expect(textsOf(pageWith(text))).toEqual(expected);
  });
});

test('in the terminal, a command within a sentence has the options of the session', () => {
  const see = advice`To see them: ${gdf('status')}`;
  const page: Page = {
    kind: 'over',
    datastore: 'sessions',
    region: west,
    clients: { state: 'unknown', detail: 'd' },
    action: see,
    facts: [see],
    runbookSections: ['Runs'],
  };
  expect(
    textsOf(page)
      .at(-1)
      ?.match(/gdf status --deployment staging --profile ops$/gm),
  ).toHaveLength(2);
});
