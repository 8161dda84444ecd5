import { describe, expect, test } from '@jest/globals';
import { addressMembers, names, type PlainMember } from '../../functions/contract/names.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { untilPublished } from '../scenarios/moves.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { east, edit, foreign, regionsWithIncident, runWithGuarantees, west } from './edits.ts';

const nameOf = ({ datastore }: Stage, member: PlainMember) => names.plainParameter(datastore, member);

/** The parameters that were written in a Region, from an entry of the history on. */
const writes = ({ history }: Stage, region: string, from = 0) =>
  history.entries
    .slice(from)
    .filter((entry) => entry.kind === 'effect' && entry.name === 'ssm:PutParameter' && entry.region === region)
    .map(({ detail }) => ({ member: String(detail?.parameter).split('/').at(-1), value: detail?.value }));

const addressesIn = (stage: Stage, region: string) =>
  addressMembers.map((wanted) => writes(stage, region).findLast(({ member }) => member === wanted)?.value);

const publishedAddresses = ({ see }: Stage, region: string) => {
  const { configuration, primary = configuration, port, tls } = { ...see.published(region) };
  return [`${tls ? 'rediss' : 'redis'}://${primary}:${port}`, `${primary}:${port}`];
};

/**
 * Puts a Region in the state that 0.5.0 leaves, with the user's own parameters, if any. Returns the current position in
 * the history.
 */
const asBeforeUpgrade = async (stage: Stage, own: readonly string[] = [], type = 'String'): Promise<number> => {
  for (const member of addressMembers) {
    await stage.people.putParameter(west, nameOf(stage, member), undefined);
    for (const value of own) await stage.people.putParameter(west, nameOf(stage, member), value, type);
  }
  // That release does not record that the plain parameters have matched.
  await stage.journals.forge(west, 'reconcile', { plainSyncedAt: null });
  return stage.history.entries.length;
};

/**
 * Checks, every minute after `upgrade`, that nothing is paged, no service is restarted, and gdf's output is unchanged.
 */
const staysQuiet = async (stage: Stage, upgrade: () => Promise<number>): Promise<number> => {
  const gdf = openGdf(stage);
  const state = async () => [
    [stage.see.pages().length, stage.ecs.restarts(west), stage.ecs.restarts(east)],
    [(await gdf.run('gdf status')).status, (await gdf.run('gdf ready')).status],
  ];
  try {
    const before = await state();
    const from = await upgrade();
    for (let minute = 0; minute < 5; minute++) {
      expect(await state()).toEqual(before);
      await stage.advance(minuteMs);
    }
    return from;
  } finally {
    gdf.close();
  }
};

const withAndWithoutServices: [Shape, true | undefined][] = [
  ['two', true],
  ['plain', undefined],
  ['cache', true],
  ['cache-both-ways', undefined],
];

describe.each(withAndWithoutServices)('%s, with services: %s', (shape, ecsServices) => {
  test.each([[[]], [['redis://a.example:6379/2', 'redis://b.example:6379/2']]])(
    'the upgrade writes only url and address, and does not page, if the user had %j there',
    (own) =>
      runWithGuarantees({ shape, ecsServices }, async (stage) => {
        const from = await staysQuiet(stage, () => asBeforeUpgrade(stage, own));
        expect(writes(stage, west, from).map(({ member }) => member)).toEqual(addressMembers);
        expect(addressesIn(stage, west)).toEqual(publishedAddresses(stage, west));
      }),
  );

  test("a user's SecureStrings are kept and do not cause a page", () =>
    runWithGuarantees({ shape, ecsServices }, async (stage) => {
      const from = await staysQuiet(stage, () => asBeforeUpgrade(stage, ['own'], 'SecureString'));
      expect(writes(stage, west, from)).toEqual([]);
    }));

  test('an upgrade that Parameter Store throttles for minutes does not page', () =>
    runWithGuarantees({ shape, ecsServices }, async (stage) => {
      const call = { service: 'ssm', operation: 'PutParameter', callers: 'functions' } as const;
      const heal = stage.faults.add(call, { kind: 'throttle' });
      await staysQuiet(stage, () => asBeforeUpgrade(stage));
      heal();
      const from = stage.history.entries.length;
      await stage.advance(2 * minuteMs);
      expect(writes(stage, west, from)).toHaveLength(2);
    }));

  test.each<[string, (stage: Stage, write: () => Promise<unknown>) => Promise<unknown>]>([
    [
      'is written more often than its versions are read',
      async (_, write) => {
        for (let count = 0; count < 11; count++) await write();
      },
    ],
    [
      'is deleted first',
      (stage, write) => stage.people.putParameter(west, nameOf(stage, 'url'), undefined).then(write),
    ],
    ['is followed by an unchanged endpoint parameter', (stage, write) => write().then(() => edit(stage, west, []))],
  ])('an edit of url is repaired and paged even if it %s', (_, disguise) =>
    runWithGuarantees({ shape, ecsServices }, async (stage) => {
      await stage.advance(minuteMs);
      await disguise(stage, () => stage.people.putParameter(west, nameOf(stage, 'url'), `redis://${foreign}:6379`));
      await stage.advance(2 * minuteMs);
      expect(addressesIn(stage, west)).toEqual(publishedAddresses(stage, west));
      expect(stage.see.pages(west).map(({ detail }) => detail?.message)).toContainEqual(
        expect.stringContaining(`url was set to redis://${foreign}:6379 at `),
      );
    }),
  );

  test('repeated edits are repaired and paged, without the password, and restart nothing', () =>
    runWithGuarantees({ shape, ecsServices }, async (stage) => {
      for (const password of ['first-secret', 'second-secret'])
        await stage.people.putParameter(west, nameOf(stage, 'url'), `redis://:${password}@${foreign}:6379`);
      await stage.people.putParameter(west, nameOf(stage, 'address'), `${foreign}:6379`);
      await stage.advance(2 * minuteMs);
      expect(addressesIn(stage, west)).toEqual(publishedAddresses(stage, west));
      const page = String(stage.see.pages(west).at(-1)?.detail?.message);
      expect(page).toMatch(/url was set to another value at .*address was set to cache\.stranger\.example:6379 at /s);
      expect(JSON.stringify(stage.history.entries.filter(({ kind }) => kind === 'notice'))).not.toContain('-secret');
      expect([stage.ecs.restarts(west), regionsWithIncident(stage)]).toEqual([[], ecsServices ? [west] : []]);
    }));
});

test.each(withAndWithoutServices.slice(0, 2))(
  "%s: a user's SecureStrings do not hold up a move",
  (shape, ecsServices) =>
    runWithGuarantees({ shape, ecsServices }, async (stage) => {
      const from = await asBeforeUpgrade(stage, ['own'], 'SecureString');
      await stage.people.start(west, { mode: 'switchover' });
      await untilPublished(stage, west);
      await stage.advance(2 * minuteMs);
      expect(writes(stage, west, from)).toContainEqual({
        member: 'primary',
        value: stage.see.published(west)?.primary,
      });
      expect(stage.ecs.restarts(west)).toHaveLength(ecsServices ? 1 : 0);
      expect(JSON.stringify(stage.see.pages())).not.toContain('ParameterEncrypted');
    }),
);

test("a service that reads a user's SecureString named url does not follow a move", () =>
  runWithGuarantees({ ecsServices: true }, async (stage) => {
    await asBeforeUpgrade(stage, ['own'], 'SecureString');
    stage.ecs.release(stage.ecs.web(west), { secrets: { REDIS_URL: nameOf(stage, 'url') } });
    await stage.people.start(west, { mode: 'switchover' });
    await untilPublished(stage, west);
    await stage.advance(2 * minuteMs);
    expect(JSON.stringify(stage.see.pages(west))).toContain('HostNotRead');
  }));

test('while automation is off, the upgrade writes nothing and does not page', () =>
  runWithGuarantees({}, async (stage) => {
    await stage.people.setAutomationSwitch(west, 'off');
    await stage.advance(3 * minuteMs);
    const from = await staysQuiet(stage, () => asBeforeUpgrade(stage));
    expect(writes(stage, west, from)).toEqual([]);
    await stage.people.setAutomationSwitch(west, undefined);
    await stage.advance(2 * minuteMs);
    expect(writes(stage, west, from)).toHaveLength(2);
  }));

test.each<Shape>(['spares', 'sharded-spares', 'serverless', 'lone-node'])(
  '%s: after a restore, each Region has written the new url and address before the host',
  (shape) =>
    runWithGuarantees({ shape }, async (stage) => {
      const run = async (workflow: string, region: string) => {
        await stage.people.start(region, { datastore: undefined, cache: 'catalog' }, { workflow });
        await stage.advance(15 * minuteMs);
      };
      await stage.caches.write(east, 'key');
      await run('backup', east);
      await stage.people.deleteCluster(east);
      await stage.advance(6 * minuteMs);
      const from = stage.history.entries.length;
      await run('restore', west);
      for (const region of [east, west]) {
        expect(addressesIn(stage, region)).toEqual(publishedAddresses(stage, region));
        expect(writes(stage, region, from).slice(0, 3)).toMatchObject([
          { member: 'endpoint' },
          { member: 'url', value: expect.stringContaining('.usw2.') },
          { member: 'address' },
        ]);
      }
    }),
);
