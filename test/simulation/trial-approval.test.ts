import { expect, test } from '@jest/globals';
import { handleGameDayOutage } from '../../cli/operate/game-day/game-day-outage.ts';
import { at, heldAt } from '../functions/game-day/an-outage.ts';
import { losePrimary, minute, untilApprovalRequested } from '../scenarios/moves.ts';
import { simulateRun } from '../simulation.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';

const execution = { id: 'a-day', name: 'a-day', startedAt: at(0) };
const day = {
  datastore: 'sessions',
  home: 'us-east-1',
  away: 'us-west-2',
  execution,
  openedAt: at(0),
  endsAt: at(900),
};
/** The last step that gdf has seen of a game day whose pause has ended since. */
const payload = {
  day,
  movedAway: { isOver: false, execution: '', attempt: 1, held: heldAt(140, { askedAt: at(131) }) },
};

test('gdf trial --yes does not approve the failover of a real outage', async () => {
  const play = async (stage: Stage): Promise<void> => {
    losePrimary(stage);
    await untilApprovalRequested(stage);
    const gdf = openGdf(stage);
    const { onStep, finish } = handleGameDayOutage(stage.session, { requestedBy: 'ada', approval: 'give' });
    onStep({ kind: 'left', state: 'HoldOutage', at: new Date(), payload });
    await stage.advance(minute).then(finish).finally(gdf.close);
    expect(stage.see.incident(day.away).approval).not.toHaveProperty('usedAt');
  };
  const scenario = { name: 'real-outage-in-a-trial', about: '', policy: { automation: 'approve' }, play } as const;
  expect((await simulateRun({ seed: 1, scenario })).failure).toBeUndefined();
}, 120_000);
