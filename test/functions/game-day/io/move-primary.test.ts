import { expect, test } from '@jest/globals';
import config from '../../../../failover.config.ts';
import { movePrimary } from '../../../../functions/game-day/io/move-primary.ts';
import { east, instant, now, west } from '../../../support/sessions.ts';

test('a game day moves the primary by a switchover, and only from the Region where it expects it', async () => {
  const started: unknown[] = [];
  const ports = {
    clock: { now: () => new Date(now) },
    rehearsal: { start: async (region: string, _: string, input: string) => started.push([region, JSON.parse(input)]) },
  };
  const day = { datastore: 'sessions', endsAt: instant(now + 1), execution: { name: 'one' } };
  await movePrimary(ports as never, { config, day: day as never, from: east, to: west, previous: undefined });
  expect(started).toMatchObject([[west, { datastore: 'sessions', mode: 'switchover', expectedPrimary: east }]]);
});
