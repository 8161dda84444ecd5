import { expect, test } from '@jest/globals';
import { RegionInfo } from '../../../functions/contract/cross-region.ts';
import { buildRegionInfo } from '../../../functions/reconcile/region-info.ts';
import { ago, config, configWith, instant, now, west } from '../../support/sessions.ts';

const received = (...given: Parameters<typeof buildRegionInfo>) =>
  RegionInfo.parse(JSON.parse(JSON.stringify(buildRegionInfo(...given))));

test('a healthy Region describes only its deployment', () => {
  expect(received({ config, region: west }, { state: undefined, now })).toEqual({
    deployment: 'unknown',
    datesMoves: true,
  });
});

test('the response reaches the other Region with the member names that existing releases read', () => {
  const settings = { config: configWith({ announcePrimary: true }), region: west, deployment: 'one/two' };
  const state = {
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    checkedAheadAt: instant(ago(3 * 3600)),
    inabilities: [{ region: west, detail: 'its cache is down', seenAt: now, countsFrom: now }],
  };
  expect(received(settings, { state, now })).toMatchObject({
    deployment: 'one/two',
    announces: ['sessions'],
    obstacles: [{ reason: 'StandbySilent' }],
    inability: 'its cache is down',
  });
});
