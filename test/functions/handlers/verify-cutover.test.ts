import { expect, test } from '@jest/globals';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { verifyCutover } from '../../../functions/handlers/verify-cutover.ts';
import type { Stage } from '../../support/ports.ts';
import { endpointParameter, stage } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import { aRun, fails, publishedAs, really } from '../../support/run.ts';
import { east, instant, now, west } from '../../support/sessions.ts';

const record = recordOf(west, 2);
const failed = (name: string) => ({ failed: { Error: name, Cause: '{"errorMessage":"throttled"}' } });
type Publication = NonNullable<RunState['publication']>;
const done: Publication = [{ record, version: 2, nudged: [] }, { outcome: 'changed' }];

const published = (): Stage => {
  const it = stage();
  it.reality.primary = west;
  publishedAs(record)(it);
  return it;
};
const verify = (it: Stage, parts: Partial<RunState> = { publication: done }) =>
  verifyCutover(it.ports, it.settings)({ state: { run: aRun(), ...parts } });

test('VerifyCutover reads the parameter, and writes through the endpoint in it', async () => {
  const it = published();
  expect(await verify(it)).toEqual({ verifiedAt: instant(now), differences: [] });
  expect(it.hooks.changes).toEqual([]);
});

test('an unchanged record is reported as a difference, not as a failure', async () => {
  const publication: Publication = [done[0], failed('ThrottlingException')];
  expect((await verify(published(), { publication })).differences).toEqual([
    'the DNS record was not changed: ThrottlingException: throttled',
  ]);
});

const fence = {
  region: east,
  at: { host: 'old.example', port: 6379, tls: false, cluster: false },
  mark: 'm',
  raisedAt: instant(now),
  until: now,
  demotedAt: instant(now),
  shards: [],
};
const switchedOver = { publication: done, check: { done: true, epoch: record.epoch, detail: '', fence } };

test.each([
  [2, 'proven anyway', undefined],
  [99, 'not proven', expect.stringContaining('could not be checked')],
])('if FenceCache fails %d times, the switchover is %s', async (times, _, broken) => {
  const it = published();
  let left = times;
  it.hooks.before('functions.fence', () => {
    left -= 1;
    if (left >= 0) throw new Error('late');
  });
  expect((await verify(it, switchedOver)).fence?.broken).toEqual(broken);
});

test('a switchover is not verified if the new primary fails while the fence is being checked', async () => {
  const it = published();
  it.hooks.before('functions.fence', () => {
    really({ promotion: 'refuses-writes' })(it);
    throw new Error('no answer');
  });
  await expect(verify(it, switchedOver)).rejects.toMatchObject({ name: 'VerificationFailed' });
});

test("a switchover is not proven if one shard of the new primary is missing the old primary's last write", async () => {
  const it = published();
  const shards = [true, false].map((marked, shard) => ({ shard: String(shard), role: 'master' as const, marked }));
  const ports = { ...it.ports, functions: { ...it.ports.functions, fence: async () => ({ shards }) } };
  expect((await verify({ ...it, ports }, switchedOver)).fence?.broken).toContain('was not found');
});

test('VerifyCutover fails with the reason if the parameters were not published', async () => {
  await expect(verify(published(), { publication: [failed('Superseded'), done[1]] })).rejects.toMatchObject({
    name: 'PublicationFailed',
    message: 'Superseded: throttled',
  });
});

test.each<[string, Change]>([
  ['the parameter contains a different value', publishedAs(recordOf(west, 3))],
  ['the parameter is gone', ({ ports }) => ports.parameters.remove(west, endpointParameter)],
  ['the parameter cannot be read', ({ reality }) => reality.dark.add(west)],
  ['the write is rejected', really({ promotion: 'refuses-writes' })],
  ['TouchCache fails', fails('functions.touchCache')],
  ['the secret cannot be read', fails('secrets.credentials')],
])('VerifyCutover fails with VerificationFailed, which is retried, if %s', async (_, happen) => {
  const it = published();
  happen(it);
  await expect(verify(it)).rejects.toMatchObject({ name: 'VerificationFailed' });
});
