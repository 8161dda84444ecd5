import { toIsoString } from '../../report/format.ts';
import type { RunRecord, Source } from '../../report/source.ts';
import { east, west } from '../support/sessions.ts';
import { aSource, at, published, run, state } from './a-source.ts';

const iso = (seconds: number): string => toIsoString(at(seconds));

/** A lossless switchover during which writes were paused for two seconds. */
export const move = (to: string, seconds: number, counter: number): RunRecord => {
  const from = to === west ? east : west;
  const arn = `arn:aws:states:${to}:111122223333:execution:failover:to-${to}`;
  const epoch = { counter, region: to };
  const verification = { verifiedAt: iso(seconds + 4), differences: [] };
  return {
    ...run,
    name: `to-${to}`,
    region: to,
    arn,
    startedAt: at(seconds),
    endedAt: at(seconds + 5),
    steps: [
      { name: 'OpenIncident', from: at(seconds), to: at(seconds + 1) },
      { name: 'SwitchOver', from: at(seconds + 1), to: at(seconds + 3) },
      { name: 'PublishParameters', from: at(seconds + 3), to: at(seconds + 4) },
    ],
    state: {
      run: { ...state.run, mode: 'switchover', trigger: 'planned', requestedBy: 'game-day' },
      promotion: { outcome: 'requested', epoch, from, calledAt: iso(seconds + 3), evidenceReadAt: iso(seconds + 3) },
      publication: [{ record: published(to, counter), version: counter, nudged: [] }, { outcome: 'not-configured' }],
      verification,
    },
    output: {
      datastore: 'sessions',
      outcome: 'lossless',
      degraded: [],
      reason: 'all is here',
      region: to,
      epoch,
      rtoMs: 2000,
      objections: [],
      closedAt: iso(seconds + 5),
    },
  };
};

const moved = (execution: string) => ({ isOver: true, execution, attempt: 1, isMoved: true, isLossless: true });

const day: RunRecord = {
  name: 'day',
  region: west,
  workflow: 'game-day',
  status: 'SUCCEEDED',
  startedAt: at(0),
  endedAt: at(100),
  steps: [
    { name: 'OpenGameDay', from: at(0), to: at(1) },
    { name: 'MoveAway', from: at(1), to: at(20) },
    { name: 'WatchSoak', from: at(20), to: at(70) },
    { name: 'MoveHome', from: at(70), to: at(90) },
    { name: 'JudgeGameDay', from: at(90), to: at(100) },
  ],
  state: {
    day: {
      datastore: 'sessions',
      home: east,
      away: west,
      openedAt: iso(0),
      endsAt: iso(999),
      execution: { id: 'arn:aws:states:us-west-2:111122223333:execution:game-day:day', name: 'day', startedAt: iso(0) },
    },
    movedAway: moved('to-west'),
    movedHome: moved('to-east'),
  },
  output: {
    version: 1,
    datastore: 'sessions',
    verdict: 'passed',
    reason: 'every criterion was met',
    primary: east,
    criteria: [{ criterion: 'clients wait while the primary moves away', value: '2 s', limit: '30 s', passed: true }],
    openedAt: iso(0),
    closedAt: iso(100),
    executions: ['to-west', 'to-east'],
  },
};

/** A game day that passed, with its two moves. */
export const aGameDay = (): Source => {
  const versions = [published(east, 1), published(west, 2), published(east, 3)].map((record, index) => ({
    version: index + 1,
    at: at([-900, 9, 79][index] ?? 0),
    value: JSON.stringify(record),
  }));
  return aSource({
    run: day,
    otherRuns: [move(west, 5, 2), move(east, 75, 3)],
    published: { [east]: versions },
    alarms: [],
  });
};
