import { expect, test } from '@jest/globals';
import { findPreparedCluster, findWaitingCluster } from '../../../functions/backups/situation/choose-slot.ts';
import { findRollbackRequest } from '../../../functions/backups/situation/key-loss.ts';
import { adviseOnOutage } from '../../../functions/backups/situation/outage-advice.ts';
import { plan, planRestores } from '../../../functions/backups/situation/plan.ts';
import {
  buildUntestedCacheFinding,
  describeTestBlocker,
  listClusterFindings,
} from '../../../functions/backups/situation/readiness.ts';
import {
  isKeptAway,
  listCacheTasks,
  listTaskCaveats,
  offerAbandoning,
} from '../../../functions/backups/situation/remaining.ts';
import { buildSituation, getRegionFacts, type SituationFacts } from '../../../functions/backups/situation/situation.ts';
import { toRecordedContents } from '../../../functions/backups/situation/slots.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { dayMs, hourMs, minuteMs } from '../../../functions/shared/time.ts';
import { printed } from '../../support/printed.ts';
import { abroad, ago, aRun, atHome, away, catalog, home, manifest, now, spare, withSpare } from './a-backup.ts';
import { aCluster, aSituation, hadClients, holding, stored } from './a-situation.ts';

type Facts = Partial<SituationFacts>;

const served = (cluster: Cluster, movedAt?: string): Facts => ({
  active: { ...cluster, condition: 'served', movedAt },
});
const having = (...cluster: Parameters<typeof aCluster>): Facts => ({ clusters: [aCluster(...cluster)] });
const backedUp = (backup: typeof manifest): Facts => ({
  regions: [home, away].map((region) => ({ region, backups: { value: [stored(backup)] } })),
});
const network = (reachesOthers: boolean, more: object = {}) =>
  ({ ...withSpare, network: { [home]: { reachesOthers }, [away]: { reachesOthers, ...more } } }) as never;
const older = { backup: 'older' };

const restoredAs = (cluster: Cluster, backup: string, more: object = {}) => {
  const restored = { ...cluster, backup, dataFrom: manifest.dataFrom, openedAt: ago(minuteMs), ...more };
  return aCluster(cluster, { backup }, { history: { lastKeyCount: undefined, restored } });
};

const outageTextOf = (facts: Facts): string => {
  const { action, facts: lines, offers } = adviseOnOutage(aSituation(facts));
  const commands = offers.flatMap((each) => [
    ...(('input' in each && each.prerequisites) || []).flatMap(({ label, command }) => [label, command]),
    each.label,
    each.terminal || ('input' in each ? toGdfCommand(each) : each.command),
  ]);
  return [action, ...lines, ...commands].map(printed).join('\n');
};

const failed = (backup: string) => having(atHome, { status: 'create-failed', backup });
/** Clients left the original cluster this long before the last backup, and the one that they use is dead. */
const leftBefore = (ms: number): Facts => ({
  cache: catalog,
  active: { ...abroad, condition: 'dead', movedAt: new Date(Date.parse(manifest.dataFrom) - ms).toISOString() },
  ...having(atHome, {}, { ...hadClients(), ...holding(atHome, 9) }),
});
const full: Facts = { active: { ...atHome, condition: 'refusing', refusal: 'OOM' } };
const withoutSpare = { ...withSpare, restore: { [home]: catalog.restore[away] } } as never;

test.each<[when: string, facts: Facts, words: RegExp]>([
  ['a rollback has failed', failed(manifest.backup), /To restore: .*--region us-east-1 --backup catalog-\d+/s],
  [
    'an empty restore has failed',
    { ...failed('nothing'), cache: withoutSpare },
    /without data, once catalog-use1 is deleted.*--empty/s,
  ],
  ['the cache is full', full, /larger nodes.*--fresh --dry-run$/],
  [
    'the cache is full, and a move would not start',
    { ...full, regions: [{ region: away, parameter: 'failed' }] },
    /^(?!.*--fresh)/s,
  ],
  [
    'the old cluster lacks the writes in the last backup',
    leftBefore(20 * minuteMs),
    /restore the cache in us-west-2, which.*can use catalog-use1 instead/s,
  ],
  ['the last backup is the one that the cutover started', leftBefore(minuteMs), /move the clients to catalog-use1/],
  [
    'the Region is lost, and the only other ID is foreign',
    { cache: catalog, active: { ...atHome, condition: 'unseen' }, ...having(abroad, {}) },
    /^Wait for us-east-1 to recover.*different ID.*If catalog-usw2 is yours.*--dry-run --existing$/s,
  ],
  ['a restore was stopped', { stopped: { ...aRun, asked: {} } }, /To resume: .*--region us-west-2$/],
  [
    'a cutover to an isolated network was stopped',
    {
      cache: network(false, { isolated: true }),
      ...having(abroad, older),
      stopped: { ...aRun, asked: { existing: true, accept: true } },
    },
    /To resume \(.*--existing --accept$/s,
  ],
  ['the cluster of a stopped cutover is gone', { stopped: { ...aRun, asked: { existing: true } } }, /^(?!.*resume)/s],
  [
    'the cluster in use has joined a datastore',
    having(atHome, { globalReplicationGroupId: 'g' }),
    /restore the cache in us-east-1\./,
  ],
  [
    'the cluster in use could not be read',
    { cache: catalog, ...having(abroad, undefined, { view: 'unasked' }), active: { ...abroad, condition: 'dead' } },
    /requires deleting catalog-usw2/,
  ],
])('the advice for an outage if %s', (_, facts, words) => {
  expect(outageTextOf(facts)).toMatch(words);
});

test('without a parameter, the best restore is in the recovery Region', () => {
  expect(planRestores(aSituation({ active: undefined }), {})[0]?.target.to).toEqual(abroad);
});

test('an empty restore in place begins with a dry run, which names no backup', () => {
  const route = planRestores(aSituation(), { empty: true }).find(({ target }) => target.to.id === atHome.id);
  expect(route?.steps).toEqual([{ kind: 'preview', of: { kind: 'restore', to: atHome, empty: true } }]);
});

test('a serverless cache goes home after its test, and the test after the cluster that blocks it', () => {
  const kindsOf = (facts: Facts) =>
    plan(aSituation({ ...served(abroad), isUnproven: true, ...facts }), 'goHome')[0]?.steps.map(({ kind }) => kind);
  expect(kindsOf({})).toEqual(['test', 'move']);
  expect(kindsOf({ active: { ...abroad, condition: 'dead' } })).toBeUndefined();
});

test('a rollback that waits for its cutover is not offered again, and counts for a day', () => {
  const rollback = (ageMs: number, backup = manifest) =>
    aSituation({
      ...served(atHome),
      ...backedUp({ ...backup, dataFrom: ago(0) }),
      clusters: [restoredAs(spare, manifest.backup, { isRollback: true, openedAt: ago(ageMs) })],
    });
  const accepted = { ...manifest, accepted: true } as never;
  expect(
    [rollback(hourMs), rollback(dayMs), rollback(hourMs, accepted)].map((each) => findWaitingCluster(each)?.id),
  ).toEqual([spare.id, undefined, undefined]);
  expect(findRollbackRequest(rollback(hourMs))).toBeUndefined();
  const [situation, waiting] = [rollback(hourMs), Object(findWaitingCluster(rollback(hourMs)))];
  expect(offerAbandoning(situation, waiting).map(printed)).toEqual([
    expect.stringMatching(/cleanup catalog-use1-b --dry-run$/),
  ]);
  expect(offerAbandoning({ ...situation, mayHaveLostKeys: true }, waiting)).toEqual([]);
});

const awayWithCopy = (movedAt: string): Facts => ({
  ...served(abroad, movedAt),
  ...backedUp({ ...manifest, region: away }),
  clusters: [restoredAs(atHome, manifest.backup)],
});

test('a move continues with a cluster only if its backup is newer than the last cutover', () => {
  const found = [dayMs, hourMs].map((ms) => findPreparedCluster(aSituation(awayWithCopy(ago(ms))), home)?.id);
  expect(found).toEqual([atHome.id, undefined]);
});

test.each<[isKept: boolean, when: string, facts: Facts]>([
  [false, 'it is at home', served(atHome)],
  [false, 'only its companions are blocked', { ...served(abroad), blockedCompanions: ['carts'] }],
  [false, 'its cluster is prepared', awayWithCopy(ago(dayMs))],
  [true, 'it is unproven', { ...served(abroad), isUnproven: true }],
])('that a cache holds up a failback is %s if %s', (isKept, _, facts) => {
  expect(isKeptAway(aSituation(facts), home)).toBe(isKept);
});

const bothAtHome = [aCluster(atHome, {}, hadClients(100)), aCluster(spare, older, hadClients())];

test.each<[when: string, facts: Facts, words: RegExp]>([
  [
    'the last test found too few keys',
    { ...served(abroad), isUnproven: true, isTestInconclusive: true },
    /too few keys/,
  ],
  [
    'an old cluster was far fuller',
    { ...served(abroad), clusters: [aCluster(abroad, {}, hadClients(1)), ...bothAtHome] },
    /far more keys/,
  ],
  [
    'no path is declared',
    { cache: network(false), ...served(abroad), ...having(atHome, {}) },
    /never written to us-west-2, check the old cluster: .*--dry-run$/,
  ],
  [
    'there are two old clusters',
    { cache: network(false), ...served(abroad), clusters: bothAtHome },
    /check catalog-use1: .*check catalog-use1-b: /s,
  ],
  ['a path is declared', { cache: network(true), ...served(abroad), ...having(atHome, {}) }, /^$/],
  ['gdf move was interrupted', { cache: network(false), ...awayWithCopy(ago(dayMs)) }, /^$/],
  [
    'the home Region is isolated',
    { cache: { ...withSpare, network: { [home]: { isolated: true } } } as never, ...served(abroad) },
    /^$/,
  ],
])('the caveats of the remaining tasks if %s', (_, facts, words) => {
  const situation = aSituation(facts);
  expect(
    listTaskCaveats(situation, listCacheTasks(situation) ?? [], () => [])
      .map(printed)
      .join('\n'),
  ).toMatch(words);
});

test.each<[when: string, facts: Facts, words: RegExp]>([
  ['a restore is running', { ...having(abroad, older), run: aRun }, /during a restore/],
  ['clients cannot write', { active: { ...atHome, condition: 'dead' } }, /until clients are known/],
  ['nothing is published', { ...having(abroad, older), active: undefined }, /catalog-usw2 exists\.$/],
])('gdf ready advises no test if %s', (_, facts, words) => {
  expect(describeTestBlocker(aSituation({ ...served(atHome), ...facts }), { region: away })?.todo).toMatch(words);
});

test.each<[when: string, facts: Facts, words: RegExp]>([
  ['nothing blocks it', {}, /gdf backup catalog.*--test$/],
  ['a restored cluster blocks it', having(abroad, older), /^(?!.*--test).*gdf cleanup catalog-usw2$/],
  ['clients cannot write', { active: { ...spare, condition: 'dead' } }, /^A test must wait, because clients/],
])('the first step towards a proof if %s', (_, { clusters = [], ...facts }, words) => {
  const situation = aSituation({
    ...served(spare),
    isUnproven: true,
    clusters: [...clusters, aCluster(atHome, {})],
    ...facts,
  });
  const { todo } = buildUntestedCacheFinding(situation);
  expect(todo).toMatch(words);
  expect(listClusterFindings(situation, { region: home, hasGdf: true })[0]?.todo).toContain(todo);
});

test.each<[when: string, facts: Facts, details: RegExp[]]>([
  ['both IDs are taken', { clusters: bothAtHome }, [/catalog-use1 and catalog-use1-b exist .* until one is/]],
  [
    'an older backup is still being restored',
    having(spare, { status: 'creating', ...older }),
    [/for an earlier restore/],
  ],
  ['the latest backup is being restored', having(spare, { status: 'creating', backup: manifest.backup }), []],
])('what keeps the home Region from hosting a restore if %s', (_, facts, details) => {
  const findings = listClusterFindings(aSituation({ ...served(abroad), ...facts }), { region: home });
  expect(findings.map(({ detail }) => detail)).toEqual(details.map((each) => expect.stringMatching(each)));
});

test('an unused cluster that a recent health check could not count is not responding', () => {
  const contentsOf = (ageMs: number) =>
    toRecordedContents(abroad, { shards: [], outageCheck: { at: ago(ageMs) } }, now);
  expect([minuteMs, 4 * minuteMs].map(contentsOf)).toEqual([
    expect.objectContaining({ isUnresponsive: true }),
    undefined,
  ]);
});

test('an assumed cluster is not published, and an invalid parameter does not rule its Region out', () => {
  const garbled = { outcome: 'unknown', detail: 'not valid', garbled: true } as const;
  const situation = buildSituation({
    ...aSituation(),
    ...{ clusters: [], regions: [], published: new Map([[away, garbled]]) },
    active: { ...atHome, condition: 'dead', isAssumed: true },
  });
  expect(situation.slots.filter(({ isPublished }) => isPublished)).toEqual([]);
  expect(getRegionFacts(situation, away).parameter).toEqual({ value: undefined });
});
