import { expect, test } from '@jest/globals';
import type { Operation } from '../../../functions/backups/situation/actions.ts';
import { check } from '../../../functions/backups/situation/check.ts';
import { chooseMoveTarget } from '../../../functions/backups/situation/choose-slot.ts';
import { buildMoveCommands, toOldClusterCleanup } from '../../../functions/backups/situation/commands.ts';
import { findIdRefusal, findMoveRefusal } from '../../../functions/backups/situation/move-advice.ts';
import { listProofSteps } from '../../../functions/backups/situation/readiness.ts';
import { listAlternatives } from '../../../functions/backups/situation/refusal.ts';
import { getSlot, type SituationFacts } from '../../../functions/backups/situation/situation.ts';
import { offerCutover } from '../../../functions/backups/situation/wording.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { printed } from '../../support/printed.ts';
import { abroad, ago, aRun, atHome, away, catalog, home, manifest, spare, withSpare } from './a-backup.ts';
import { aCluster, aSituation, hadClients, holding } from './a-situation.ts';

type Facts = Partial<SituationFacts>;

const served = (cluster: Cluster): Facts => ({ active: { ...cluster, condition: 'served' } });
const isolated = { ...withSpare, network: { [away]: { isolated: true } } } as never;
const having = (...cluster: Parameters<typeof aCluster>): Facts => ({ clusters: [aCluster(...cluster)] });
const unproven = { isUnproven: true };
const inconclusive = { ...unproven, isTestInconclusive: true };
const restored = { backup: 'older' };
const lost = { hasOpenKeyLoss: true };
const { backup, dataFrom } = manifest;
const waiting = aCluster(
  abroad,
  { backup },
  { history: { lastKeyCount: undefined, restored: { ...abroad, backup, dataFrom, openedAt: ago(0) } } },
);

/** What gdf says if it is asked to move clients who use the original cluster. */
const refusalOf = (region: string, facts: Facts): string => {
  const situation = aSituation({ ...served(atHome), ...facts });
  const move = { name: 'catalog', cache: situation.cache, to: chooseMoveTarget(situation, region), request: {} };
  const refusal = findMoveRefusal(situation, move) ?? findIdRefusal(situation, move);
  return refusal
    ? [refusal.cause, ...(refusal.facts ?? []), ...refusal.suggestions.flat()].map(printed).join('\n')
    : '';
};

test.each<[why: string, to: string, facts: Facts, words: RegExp]>([
  ['nothing is in the way', away, {}, /^$/],
  ['the Region has no spare', home, { cache: catalog }, /already use us-east-1.*requires a spare/],
  [
    'the spare is unreported',
    home,
    having(spare, undefined, { isUnreported: true }),
    /Deploy the same configuration to us-west-2/,
  ],
  ['a Region does not respond', away, { regions: [{ region: away, parameter: 'failed' }] }, /requires both Regions/],
  ['a restore is running', away, { run: aRun }, /has been running in us-west-2/],
  ['the Region has no settings', home, { cache: catalog, ...served(abroad) }, /add this to backups.catalog.restore/],
  ['the network is isolated', away, { cache: isolated }, /--keep-clients.*--existing --accept$/s],
  ['nothing is published', away, { active: undefined }, /^no parameter for catalog/],
  ['the cache has lost keys', away, lost, /has lost keys.*load catalog.*--backup catalog-.*--accept.*--fresh/s],
  ['its keys expire too soon for a test', away, { ...lost, ...inconclusive }, /too few keys.*--keep-clients/s],
  ['it has lost keys and is isolated', away, { ...lost, cache: isolated }, /^catalog has lost keys/],
  [
    'it has lost keys and is full',
    away,
    { ...lost, active: { ...atHome, condition: 'refusing' } },
    /^(?!.*gdf (load|status))/s,
  ],
  [
    'it has lost keys that a waiting cluster has',
    away,
    { ...lost, clusters: [waiting] },
    /^(?!.*cleanup).*--existing.*--dry-run/s,
  ],
  ['the cache is unproven', away, unproven, /is unproven.*gdf backup catalog.*--test$/s],
  ['a cluster blocks its test', home, { ...unproven, ...having(abroad, restored) }, /block it.*cleanup catalog-usw2$/s],
  [
    'its test must wait for a deletion',
    home,
    { ...unproven, ...having(abroad, { status: 'deleting' }) },
    /its backups$/,
  ],
  ['its test must wait for an outage', home, { ...unproven, active: { ...atHome, condition: 'dead' } }, /its backups$/],
  [
    'its test found too few keys',
    away,
    inconclusive,
    /too few keys.*create catalog-usw2.*--existing --region us-west-2$/s,
  ],
  [
    'it also has an unused cluster',
    away,
    { ...inconclusive, ...having(abroad, restored) },
    /move them to catalog-usw2/,
  ],
  ['it also has a foreign cluster', away, { ...inconclusive, ...having(abroad, {}) }, /^(?!.*--existing)/s],
  ['the ID belongs to a datastore', away, having(abroad, { globalReplicationGroupId: 'g' }), /member of g$/],
  ['the ID is foreign', away, having(abroad, {}), /^(?!.*(cleanup|delete-)).*Choose a different ID/s],
  ['the ID is being freed', away, having(abroad, { status: 'deleting' }), /After it has been deleted\n.*--fresh/],
  ['a restore is creating it', away, having(abroad, { status: 'creating', ...restored }), /To resume.*--backup older/s],
  ['it is being created empty', away, having(abroad, { status: 'creating', backup: 'nothing' }), /^(?!.*resume)/s],
  ['its creation has failed', away, having(abroad, { status: 'create-failed', ...restored }), /cleanup catalog-usw2\n/],
  ['it was never used', away, having(abroad, restored), /restored from older.*cleanup catalog-usw2\n/s],
  ['clients have left it', away, having(abroad, {}, hadClients()), /cleanup catalog-usw2 --dry-run\n/],
  [
    'a parameter points to it',
    away,
    having(abroad, restored, { isPublished: true }),
    /^(?!.*cleanup).*still be pointed/s,
  ],
  [
    'gdf cleanup would refuse',
    away,
    { ...having(abroad, restored), active: { ...atHome, condition: 'refusing' } },
    /^(?!.*cleanup).*delete-replication-group/s,
  ],
])('what gdf says about a move if %s', (_, region, facts, words) => {
  expect(refusalOf(region, facts)).toMatch(words);
});

test('a cache that moves with others is retried with their command', () => {
  const move = { name: 'catalog', cache: catalog, to: abroad, request: {}, retryCommand: 'gdf move --region r' };
  expect(buildMoveCommands(move).again).toBe(move.retryCommand);
});

test('after a move, only a cluster that no restore created is named for its deletion', () => {
  const situation = aSituation({ ...served(spare), clusters: [aCluster(atHome, {}), aCluster(abroad, restored)] });
  const commands = [atHome, abroad].map((each) => printed(toOldClusterCleanup(situation, getSlot(situation, each))));
  expect(commands).toEqual([expect.stringMatching(/cleanup catalog-use1$/), expect.stringMatching(/cleanup catalog$/)]);
});

const left = having(abroad, restored, hadClients());
const cleanUp = { kind: 'cleanUp', cluster: abroad } as const;

test.each<[code: string, operation: Operation, facts: Facts]>([
  ['', cleanUp, left],
  ['NoParameter', cleanUp, { ...left, active: undefined }],
  ['InUse', { ...cleanUp, cluster: atHome }, {}],
  ['IdForeign', cleanUp, having(abroad, {})],
  ['RunInProgress', cleanUp, { ...left, run: aRun }],
  ['NotWritable', cleanUp, { ...left, active: { ...atHome, condition: 'dead' } }],
  ['SuspectBackup', cleanUp, { ...left, mayHaveLostKeys: true }],
  ['InUse', { kind: 'delete', cluster: atHome }, {}],
  [
    'Unreadable',
    { kind: 'test', region: away },
    { active: undefined, regions: [{ region: away, parameter: 'failed' }] },
  ],
  ['NotWritable', { kind: 'test', region: away }, { regions: [{ region: away, seesOutage: true }] }],
])('the first obstacle is "%s" for %j', (code, operation, facts) => {
  const [obstacle] = check(aSituation({ ...served(atHome), ...facts }), operation).obstacles;
  expect(obstacle?.code ?? '').toBe(code);
});

test('a cleanup or a cutover that its command would hold is offered as a dry run', () => {
  const clusters = [aCluster(abroad, { backup }, holding(abroad, 0)), aCluster(atHome, {}, holding(atHome, 10))];
  const situation = aSituation({ ...served(atHome), ...unproven, mayHaveLostKeys: true, clusters });
  expect(printed(offerCutover(situation, getSlot(situation, abroad)))).toMatch(/--existing .*--dry-run$/);
  expect(listProofSteps(situation).flat().map(printed).join()).toMatch(/cleanup catalog-usw2 --dry-run$/);
});

test('a cluster or a Region that is not configured counts as unchecked', () => {
  const cluster = { region: 'eu-west-1', id: 'other' };
  expect(check(aSituation(), { kind: 'delete', cluster }).unchecked).toEqual(['cluster']);
});

test.each<[when: string, facts: Facts, commands: string[]]>([
  ['clients can write', served(atHome), []],
  [
    'the dead cluster is in the way',
    { clusters: [aCluster(atHome, {}, holding(atHome))] },
    ['--region us-east-1 --dry-run', '--region us-west-2 --dry-run'],
  ],
])('the alternatives to a restore under the active ID if %s', (_, facts, commands) => {
  const requests = listAlternatives(aSituation(facts), { kind: 'restore', to: atHome });
  expect(requests.map((each) => printed(toGdfCommand(each)).replace(/.*catalog /, ''))).toEqual(commands);
});

test('if nothing blocks the test of an unproven cache, it is the first step towards a proof', () => {
  const steps = listProofSteps(aSituation({ ...served(atHome), ...unproven }));
  expect(steps.flat().map(printed)).toEqual(['To prove the backups', expect.stringMatching(/--test$/)]);
});
