import { expect, test } from '@jest/globals';
import { awaitReplacedRegion } from '../../../../functions/reconcile/io/await-regions.ts';
import type { Stage } from '../../../support/ports.ts';
import { stage } from '../../../support/ports.ts';
import { primaryLost, recordOf } from '../../../support/readings.ts';
import { publishedAs } from '../../../support/run.ts';
import { ago, east, instant, now, west } from '../../../support/sessions.ts';

const nudges = (it: Stage) => it.hooks.changes.filter((change) => change.startsWith('nudge'));
/** us-east-1 was replaced an hour ago. */
const replaced = (since = ago(3600)) => {
  const outage = { since: instant(since), told: [], replaced: east, revision: 1 };
  return { ...primaryLost({ incident: { datastore: 'sessions', outage } }), readFrom: now };
};

test('a Region that returns is nudged within seconds', async () => {
  const it = stage();
  publishedAs(recordOf(east, 1), east)(it);
  const from = it.reality.now;
  const { sleep } = it.ports.clock;
  const waiting = async (ms: number) => {
    await sleep(ms);
    if (it.reality.now - from >= 20_000) it.reality.dark.clear();
  };
  Object.assign(it.ports.clock, { sleep: waiting });
  await awaitReplacedRegion(it.ports, replaced());
  expect([nudges(it), it.reality.now - from]).toEqual([[`nudge ${east}`], 20_000]);
});

test('a Region that stays unreachable is deferred to the next minute, and one that is already up to date is not nudged', async () => {
  const away = stage();
  await awaitReplacedRegion(away.ports, replaced());
  expect([nudges(away), away.reality.now - now]).toEqual([[], 45_000]);
  const follows = stage();
  follows.reality.dark.clear();
  publishedAs(recordOf(west, 2), east)(follows);
  await awaitReplacedRegion(follows.ports, replaced());
  expect([nudges(follows), follows.reality.now]).toEqual([[], now]);
});

test('after a day, an unreachable Region is checked only once a minute', async () => {
  const it = stage();
  await awaitReplacedRegion(it.ports, replaced(ago(25 * 3600)));
  expect(it.reality.now).toBe(now);
});

test('a failed nudge is logged and repeated', async () => {
  const it = stage();
  it.reality.dark.clear();
  publishedAs(recordOf(east, 1), east)(it);
  let sent = 0;
  const triggerReconcile = () => (++sent === 1 ? Promise.reject(new Error('not yet')) : Promise.resolve());
  Object.assign(it.ports.functions, { triggerReconcile });
  await awaitReplacedRegion(it.ports, replaced());
  expect(sent).toBe(2);
  expect(it.lines).toEqual([{ message: 'nudge failed', fields: { region: east, reason: 'not yet' } }]);
});
