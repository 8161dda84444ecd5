import { expect, test } from '@jest/globals';
import type { Entry } from '../../sandbox/history.ts';
import { minute, untilPaged } from '../scenarios/moves.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { play } from './run.ts';
import { loseHome } from './several-caches.ts';
import { away, home, told } from './with-gdf.ts';

/**
 * Returns the history from two minutes after a five-minute boundary, by which time every periodic check has read the
 * secret.
 */
const entriesOf = async (shape: Shape, act: (stage: Stage) => Promise<void>): Promise<readonly Entry[]> => {
  let entries: readonly Entry[] = [];
  const story = async (stage: Stage) => {
    await stage.advance(7 * minute - (stage.now() % (5 * minute)));
    const from = stage.history.entries.length;
    await act(stage);
    entries = stage.history.entries.slice(from);
  };
  const scenario = { name: 'rotation', about: '', shape, play: story, expect: { converges: false } };
  const { failure } = await play({ seed: 1, scenario });
  if (failure) throw failure;
  return entries;
};

const isFailedCheck = ({ kind, detail }: Entry) =>
  kind === 'log' && /check saw nothing|check failed|step failed/.test(String(detail?.message));

const isPeriodicRead = ({ name, detail }: Entry) =>
  name === 'secretsmanager:GetSecretValue' && /Probe|Reconcile|WatchCaches/.test(String(detail?.function));

test.each([
  ['secret', { username: 'failover' }, 4],
  ['cache', {}, 2],
] as const)(
  'in the shape %s, a rotation does not fail any check, and each function reads the secret once',
  async (shape, user, functions) => {
    const entries = await entriesOf(shape, async ({ advance, caches, people, regions }) => {
      caches.rotate('the-password-after-the-rotation');
      for (const region of regions) people.putSecret(region, JSON.stringify({ ...user, password: caches.password }));
      await advance(2.9 * minute);
    });
    expect(entries.filter((entry) => entry.kind === 'page' || isFailedCheck(entry))).toEqual([]);
    expect(entries.filter(isPeriodicRead)).toHaveLength(functions);
  },
);

test('a password that the caches refuse fails the next check, and operators are paged within three minutes', async () => {
  const entries = await entriesOf('secret', async (stage) => {
    stage.caches.rotate('a-password-that-no-secret-has');
    await untilPaged(stage, 'WRONGPASS', 3 * minute);
  });
  expect(Number(entries.find(isFailedCheck)?.at) - Number(entries[0]?.at)).toBeLessThan(11_000);
});

test('the result of a restore warns if the secret in its Region has missed a rotation', () =>
  told('cache', async (stage, gdf) => {
    await gdf('gdf backup catalog');
    stage.caches.rotate('the-password-after-the-rotation');
    stage.people.putSecret(home, JSON.stringify({ password: stage.caches.password }));
    await stage.advance(15 * minute);
    await loseHome(stage);
    expect((await gdf('gdf restore catalog')).result).toMatch(/WRONGPASS.*was restored in us-west-2/s);
  }));

test.each([
  ['isolated', 'stale'],
  ['isolated', 'empty'],
  ['secret', 'stale'],
] as const)('in the shape %s, pages and gdf ready say how to refresh a copy that is %s', (shape, fault) =>
  told(shape, async (stage, gdf) => {
    if (fault === 'empty') stage.people.putSecret(away, '');
    else stage.caches.rotate('the-password-after-the-rotation');
    await untilPaged(stage, 'To refresh it, run: gdf bootstrap', 70 * minute);
    await stage.advance(10 * minute);
    expect((await gdf('gdf ready')).text).toContain('gdf bootstrap');
  }),
);
