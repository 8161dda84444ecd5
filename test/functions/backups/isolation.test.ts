import { expect, test } from '@jest/globals';
import { findReasonToSkipCutover } from '../../../functions/backups/restore/client-location.ts';
import { planRestore } from '../../../functions/backups/restore/plan-restore.ts';
import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import { buildCacheDownPage } from '../../../functions/backups/watch/outage-pages.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { defineConfig } from '../../../functions/contract/define-config.ts';
import {
  acceptCaveat,
  describeConnectionSteps,
  listPrivateZoneWarnings,
} from '../../../functions/contract/isolation.ts';
import type { Page } from '../../../functions/contract/page.ts';
import type { ClusterInUse, RestoreState, StartedRestore } from '../../../functions/contract/restore.ts';
import { composePage } from '../../../functions/paging/pages/compose.ts';
import { configOf } from '../../simulation/assembly/shapes.ts';
import { printed } from '../../support/printed.ts';
import {
  aDoubt,
  answered,
  aRestoration,
  atHome,
  away,
  catalog,
  counted,
  home,
  manifest,
  now,
  spare,
} from './a-backup.ts';
import { anOutage, aRestoreContext } from './a-situation.ts';

const config = configOf('isolated');
const cache = config.backups?.catalog ?? catalog;
const inUse = (condition: ClusterInUse['condition']) => ({ ...atHome, condition, detail: 'd' });
const fault = { reason: 'RestoreWouldFail', subject: 'login', detail: 'd', todo: 't' };
const error = { Error: 'ClusterRefused', Cause: 'why' };

const resultPage = (
  run: Partial<StartedRestore>,
  state: Omit<RestoreState, 'restore'> = {},
  more: Partial<Config> = {},
) => {
  const report = buildRestoreReport(
    { restore: aRestoration({ isIsolated: true, ...run }), ...state },
    now.toISOString(),
  );
  return buildRestoreResultPage(report, {
    execution: 'arn:one',
    error: state.error,
    published: state.published,
    alternatives: [{ label: 'l', region: away, input: {} }].filter(({ region }) => region !== (run.region ?? away)),
    config: { ...config, ...more },
  });
};
const held = (isDown: boolean) => ({ published: { held: 'why', isIsolated: true, isDown, degraded: [] } });
const outagePage = (more: object) =>
  buildCacheDownPage(
    anOutage({
      name: 'catalog',
      cache,
      localRegion: home,
      inUse: atHome,
      outage: undefined,
      now,
      availability: { state: 'unserved', detail: 'd', isRegionUnresponsive: false, isAuthRejected: false },
      ...more,
    }),
  );
const lostRegionPage = (origin: string) =>
  outagePage({
    localRegion: away,
    availability: { state: 'unknown', detail: 'd', isRegionUnresponsive: true },
    backup: answered(manifest),
    unused: { status: 'available', backup: origin },
    countedCluster: counted(away, 9),
  });
const factsOf = (page: Page): string =>
  composePage(page, config)
    .facts.map((fact) => printed(fact))
    .join('\n');

test.each([
  ['served', false, false],
  ['dead', false, true],
  ['unseen', false, true],
  ['unseen', true, false],
] as const)('a restore never moves clients whose cluster is %s (keepClients: %s)', (condition, keepClients, isDown) => {
  const run = aRestoration({ isIsolated: true, keepClients });
  expect(findReasonToSkipCutover(run, inUse(condition))).toMatchObject({ isIsolated: true, isDown });
});

test('a cutover reports the isolation and the data risk together, and accept overrides both', () => {
  const plan = (accept: boolean) =>
    planRestore(
      aRestoreContext({
        cache,
        request: { cache: 'catalog', existing: true, accept },
        backups: [],
        cluster: { status: 'available' },
        isServed: true,
        sides: { from: counted(home, 900), to: counted(away, 9) },
      }),
      () => undefined,
    );
  expect(plan(false)).toMatchObject({
    needsAccept: true,
    blockers: [expect.stringMatching(/isolated/), expect.stringMatching(/keys/)],
  });
  expect(plan(true).blockers).toEqual([]);
});

test.each([
  ['a restore in an outage', resultPage({}, held(true))],
  ['an empty restore', resultPage({ empty: true }, held(false))],
  ['a stopped cutover', resultPage({ existing: true, needsAccept: true, obstacles: ['isolated'] })],
  ['a failed cutover', resultPage({ existing: true, accept: true }, { error })],
  ['an outage after a restore', lostRegionPage(manifest.backup)],
])('the page for %s says what to do first, and what accept overrides', (_, page) => {
  expect(factsOf(page)).toMatch(/Before you move them, run your application in vpc-/);
  const accepting = composePage(page, config).requests?.filter(({ input }) => input.accept);
  expect(accepting).toMatchObject([{ label: expect.stringContaining(acceptCaveat) }]);
});

test('a dry run promises no cutover, and offers no planned move', () => {
  const page = resultPage({ dryRun: true, inUse: inUse('served') });
  expect(page).toMatchObject({ action: { parts: [expect.stringMatching(/would not move clients/)] }, commands: [] });
});

test('after the cutover, the page still says what an application needs', () => {
  const page = resultPage({ existing: true }, { published: { record: aDoubt.parameter, degraded: [] } });
  expect(factsOf(page)).toMatch(/If you have not done so, run your application/);
});

test.each([
  ['dead', true],
  ['unseen', undefined],
] as const)('a finished restore opens an incident unless a grouped one covers it: %s', (condition, opens) => {
  expect(resultPage({ inUse: inUse(condition) }, held(true)).opensIncident).toBe(opens);
});

const onSpare = { isIsolated: false, region: home, replicationGroupId: spare.id, inUse: inUse('dead') };
test.each([
  ['a dead cluster with a spare', outagePage({ target: spare }), false],
  ['a dead cluster without a spare', outagePage({}), false],
  ['a deleted cluster', outagePage({ used: answered(undefined), unused: { status: 'available' } }), false],
  ['a spare that is taken', resultPage({ ...onSpare, obstacles: ['taken'] }), false],
  [
    'a rollback in place',
    resultPage({ ...onSpare, dryRun: true, backup: 'b', isInPlace: true, obstacles: ['used'] }),
    false,
  ],
  ['a restore that would fail', outagePage({ target: spare, blockers: [fault] }), true],
  ['a restore that has failed', resultPage(onSpare, { error }), true],
])('the isolated network is offered only if a restore at home is impossible: %s', (_, page, isOffered) => {
  expect(page.requests?.some(({ region }) => region === away)).toBe(isOffered);
});

test.each([
  [manifest.backup, true],
  ['older', false],
])('only a cluster from the latest restore is recommended: %s', (backup, isRecommended) => {
  expect(printed(lostRegionPage(backup).action)).toMatch(
    isRecommended ? /then move the clients/ : /soon, restore the cache in us-west-2/,
  );
});

test('the advice needs neither network IDs nor a DNS record', () => {
  expect(describeConnectionSteps({ network: {} }, away)).toMatch(/the cluster's VPC.*security group of the cluster/);
  expect(listPrivateZoneWarnings({ network: {} })).toEqual([]);
});

const withNetwork = (settings: object) => ({
  ...config,
  backups: { catalog: { ...cache, network: { ...cache.network, [home]: { ...cache.network[home], ...settings } } } },
});
const two = configOf('default');
test.each([
  [/us-east-1\.isolated.*home Region/, withNetwork({ isolated: true })],
  [/us-west-2\.isolated.*reachesOthers/, withNetwork({ reachesOthers: true })],
  [
    /us-west-2\.isolated.*only under backups/,
    { ...two, datastores: { sessions: { ...two.datastores.sessions, network: cache.network } } },
  ],
])('the setting is rejected where it cannot be true: %s', (message, input) => {
  expect(() => defineConfig(input as never)).toThrow(message);
});

test.each([
  [{ obstacles: ['taken'] }, {}, true],
  [{}, { error }, false],
])(
  'the other ID in the same Region is offered only if that Region can create a cluster: %j',
  (run, state, isOffered) => {
    const alternatives = [{ label: 'The other ID', region: home, input: {} }];
    const report = buildRestoreReport({ restore: aRestoration({ ...onSpare, ...run }), ...state }, now.toISOString());
    const { requests } = buildRestoreResultPage(report, {
      execution: 'arn:one',
      error: Object(state).error,
      alternatives,
      config,
    });
    expect(requests?.some(({ label }) => label === 'The other ID')).toBe(isOffered);
  },
);
