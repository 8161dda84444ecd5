import { expect, test } from '@jest/globals';
import { getInjectedDowntime } from '../../report/compose/downtime.ts';
import { Report } from '../../report/contract.ts';
import { buildReport } from '../../report/main.ts';
import type { RunRecord } from '../../report/source.ts';
import { at, heldAt, promoted } from '../functions/game-day/an-outage.ts';
import { east, west } from '../support/sessions.ts';
import { aGameDay, move } from './a-game-day.ts';
import { aSource } from './a-source.ts';

test('a game day report has the verdict, both moves and the criteria', () => {
  const { json } = buildReport(aGameDay());
  expect(Report.parse(json)).toMatchObject({
    kind: 'game day',
    verdict: {
      mark: 'good',
      headline: 'The game day passed',
      sentences: [
        'A game day is a rehearsal. An unnamed operator started the game day.',
        'The primary moved from us-east-1 to us-west-2, and then back.',
        'The cache was unavailable for writes for about 2 s, and again for about 2 s.',
        'No acknowledged writes were lost during its moves.',
        'Every criterion was met.',
        'At the end, the primary was in us-east-1.',
      ],
    },
    loss: { verdict: 'none' },
    waits: [{ by: 'run' }, { by: 'run' }],
    criteria: [{ passed: true, limit: '30 s' }],
  });
  expect(json.runs.map(({ region }) => region)).toEqual([west, west, east]);
});

test('the report shows that the parameter changed and changed back', () => {
  const { json } = buildReport(aGameDay());
  const led = json.happenings.flatMap(({ what }) => (what.startsWith('The parameter') ? [what] : []));
  expect(led).toEqual([
    'The parameter in us-east-1 points to us-west-2',
    'The parameter in us-east-1 points to us-east-1',
  ]);
  expect(json.published[0]).toMatchObject({
    before: { about: `${east}, epoch 1` },
    after: { about: `${east}, epoch 3` },
  });
});

test('a switchover report states that no writes were lost, and who requested it', () => {
  const { json } = buildReport(aSource({ run: move(west, 10, 2) }));
  expect(json).toMatchObject({
    kind: 'switchover',
    verdict: {
      mark: 'good',
      headline: 'The primary moved from us-east-1 to us-west-2',
      sentences: [
        'The cache was unavailable for writes for about 2 s. Clients outside us-west-2 may have waited longer.',
        'No acknowledged writes were lost.',
        'The game day started the switchover.',
      ],
    },
    people: [{ who: 'The game day' }],
  });
});

test.each([
  [true, 'none'],
  [false, 'possible'],
])(
  "the failover in an outage is lossy, so the game day's own verification determines the loss: %s",
  (isLossless, verdict) => {
    const { run, otherRuns, ...rest } = aGameDay();
    const [away, home] = otherRuns as [RunRecord, RunRecord];
    const failover = {
      ...away,
      state: { ...Object(away.state), run: undefined },
      output: { ...Object(away.output), outcome: 'lossy' },
    };
    const day = { ...run, output: { ...Object(run.output), outage: { end: 'Promoted', isLossless } } };
    const { json } = buildReport({ ...rest, run: day, otherRuns: [failover, home] });
    expect(json.loss.verdict).toBe(verdict);
  },
);

test.each([
  ['is published', promoted(), at(181)],
  ['is declined', heldAt(150, { fence: { loweredAt: at(160) } }), at(160)],
  ['has no known end', heldAt(150, { promotingSince: at(140) }), undefined],
])('if the failover in a staged outage %s, the client wait equals the pause', (_, held, until) => {
  const { run } = aGameDay();
  const state = { ...Object(run.state), movedAway: { isOver: true, execution: '', attempt: 1, held } };
  expect(getInjectedDowntime({ ...run, state })?.until).toBe(until);
});
