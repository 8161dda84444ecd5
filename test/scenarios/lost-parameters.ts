import { ok, strictEqual } from 'node:assert';
import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, untilPaged } from './moves.ts';

const [home, away] = ['us-east-1', 'us-west-2'];
const parameter = '/failover/catalog/endpoint';

const start = (stage: Stage, region: string, workflow: string) =>
  stage.people.start(region, { datastore: undefined, cache: 'catalog' }, { workflow });

const valueIn = (stage: Stage, region: string): string =>
  String(
    stage.history.entries.findLast(
      (entry) => entry.kind === 'effect' && entry.region === region && entry.detail?.parameter === parameter,
    )?.detail?.value,
  );

/** Someone replaces or deletes a Region's parameter. The next value written there must be the previous one. */
const loseAndGetBack = async (stage: Stage, region: string, text?: string): Promise<void> => {
  const before = valueIn(stage, region);
  await stage.people.putParameter(region, parameter, text);
  await stage.until('a repair', () => valueIn(stage, region) !== String(text), { within: 10 * minute, every: 10_000 });
  strictEqual(valueIn(stage, region), before);
};

export const parameterOfACacheLost: Scenario = {
  name: 'parameter-of-a-cache-lost',
  about:
    'After a restore, a parameter is deleted, corrupted or rolled back while the other Region is not responding: each Region restores its previous value.',
  shape: 'backups',
  play: async (stage) => {
    await start(stage, home, 'backup');
    await stage.advance(5 * minute);
    const old = valueIn(stage, home);
    stage.network.blackout(home);
    await start(stage, away, 'restore');
    await untilPaged(stage, 'RESTORED');
    ok(JSON.parse(valueIn(stage, away)).epoch.counter > 1_000_000, 'a restore takes its epoch from the clock');
    await loseAndGetBack(stage, away);
    stage.network.heal(home);
    await untilPaged(stage, 'clients use us-west-2');
    stage.network.cut(home, away);
    for (const text of [undefined, 'no JSON', old]) await loseAndGetBack(stage, home, text);
  },
  expect: { pages: ['RESTORED: catalog in us-west-2'] },
};
