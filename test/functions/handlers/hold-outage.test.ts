import { expect, test } from '@jest/globals';
import { holdOutage } from '../../../functions/handlers/hold-outage.ts';
import { stage } from '../../support/ports.ts';
import { setIncident } from '../../support/run.ts';
import { ago, config, east, instant, west } from '../../support/sessions.ts';

const since = instant(ago(5));
const execution = { id: 'a-day', name: 'a-day', startedAt: since };
const day = { datastore: 'sessions', home: east, away: west, execution, openedAt: since, endsAt: instant(ago(-3600)) };
const announced = { isOver: false, execution: '', attempt: 1 };

test.each([
  ['another run is in progress', { claim: { owner: 'a-run', since, yielding: false } }],
  ['an outage has been in progress', { outage: { since, told: [], revision: 1 } }],
  ['another game day is pausing', { gameDayPause: { gameDay: 'other', since, until: instant(ago(-10)) } }],
])('a game day that has announced its outage does not pause writes if by then %s', async (why, incident) => {
  const world = stage();
  setIncident(world.ports.journal.incidents, incident);
  const move = await holdOutage(world.ports, { config, region: west })({ state: { day, movedAway: announced } });
  expect(move).toMatchObject({ isOver: true, end: 'NotPaused', detail: expect.stringContaining(why) });
});
