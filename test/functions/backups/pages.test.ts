import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { buildFindingsPage, buildFindingsResolvedPage } from '../../../functions/backups/checks/findings-pages.ts';
import { withNotes } from '../../../functions/backups/restore/notes.ts';
import { buildRestoreProgressPage, buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import type { RestoreResult } from '../../../functions/backups/restore/restore-result.ts';
import { buildBackupPage } from '../../../functions/backups/take/backup-page.ts';
import {
  buildCacheMovedPage,
  buildCacheReplacedPage,
  buildCacheUnconfirmedPage,
  buildDnsRecordUpdatedPage,
  buildUnreportedCutoverPage,
} from '../../../functions/backups/watch/cache-pages.ts';
import { buildCacheDownPage, buildCacheRecoveredPage } from '../../../functions/backups/watch/outage-pages.ts';
import { severities } from '../../../functions/backups/watch/severity.ts';
import type { ClusterInUse, RestoreState, StartedRestore } from '../../../functions/contract/restore.ts';
import { getPageAlerts } from '../../../functions/paging/incidents.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { bare, messageOf } from '../../support/printed.ts';
import {
  abroad,
  aDoubt,
  ago,
  answered,
  aRestoration,
  aRun,
  atHome,
  away,
  catalog,
  counted,
  denied,
  home,
  manifest,
  now,
  spare,
  withSpare,
} from './a-backup.ts';
import { alternativesTo, anOutage, type SeenOutage } from './a-situation.ts';

const downPage = (outage: SeenOutage) => buildCacheDownPage(anOutage(outage));
const recoveredPage = (outage: SeenOutage) => buildCacheRecoveredPage(anOutage(outage));

const copy = { ...catalog, replicationGroups: { [home]: 'sessions-use1', [away]: 'copy' } };

const configOf = (cache: typeof catalog) => ({ ...bare, backups: { catalog: cache } });

const ending = (
  { alternatives, ...restore }: Partial<StartedRestore & Pick<RestoreResult, 'alternatives'>>,
  state: Omit<RestoreState, 'restore'> = {},
  cache = catalog,
): Page => {
  const report = buildRestoreReport({ restore: aRestoration(restore), ...state }, now.toISOString());
  return buildRestoreResultPage(report, {
    execution: 'arn:one',
    error: state.error,
    published: state.published,
    alternatives,
    config: { ...config, backups: { catalog: cache } },
  });
};
const published = (...degraded: string[]) => ({ published: { record: aDoubt.parameter, degraded } });
const failing = (name: string, Cause = 'why') => ({ error: { Error: name, Cause } });
const checked = (more: object) => ({ cluster: { isOver: true, detail: 'd', keys: 10, ...more } });
const measured = { rtoSeconds: 600, rpoSeconds: 7200, isDataProven: true };
const fault = { reason: 'RestoreWouldFail', subject: 'login', detail: 'It is gone', todo: 'Make it.' };
const lastPass = { ...measured, at: ago(0), execution: 'one', settings: 's' };
const [dryRun, tested] = [{ dryRun: true }, { test: true }];

const dns = { endpoint: 'new.host', record: { name: 'catalog.internal', state: 'elsewhere' as const } };
const seen = {
  name: 'catalog',
  cache: catalog,
  localRegion: away,
  inUse: atHome,
  availability: { state: 'unserved' as const, detail: 'd', isRegionUnresponsive: false, isAuthRejected: false },
  outage: undefined,
  now,
};
const backedUp = (more: object) => ({ ...seen, backup: answered({ ...manifest, ...more }) });
const answering = (more: object) => ({ ...seen, availability: { ...seen.availability, ...more } });
const unseen = answering({ isRegionUnresponsive: true });
const inUse = (condition: ClusterInUse['condition'], refusal?: string) => ({
  inUse: { region: home, condition, detail: 'd', refusal },
});
const rollback = { ...dryRun, backup: 'b', isInPlace: true, obstacles: ['in use'], servedBy: away };
const both = { ...catalog, restore: { ...catalog.restore, [home]: catalog.restore[away] } } as typeof catalog;
const left = (keys: number, used: number) => ({
  ...seen,
  localRegion: home,
  inUse: abroad,
  previousCluster: counted(home, keys),
  used: counted(away, used),
  open: ['ALARM/again' as const],
});
const stays = (isDown: boolean) => ({
  ...checked({}),
  published: { held: 'why', isDown, notes: ['Both counts.'], degraded: [] },
});
const doubted = { ...seen, suspectParameter: aDoubt, trusted: atHome, availability: { state: 'served' as const } };
const onSpare = { region: home, replicationGroupId: spare.id };
const beside = (condition: ClusterInUse['condition']) => ({ ...onSpare, inUse: { ...atHome, condition, detail: 'd' } });
const unpeered = { ...withSpare, restore: both.restore };
const dead = { ...seen, localRegion: home, cache: withSpare, target: spare };
const warning = { reason: 'RestoreDiffers', subject: 'dns', detail: 'd', todo: 't' };
const backup = { cache: 'catalog', region: home, reason: 'r', removed: [], closedAt: ago(0) };

/** Each row has four patterns: the subject, the line on who can write, the next step, and the rest of the page. */
test.each<[string, Page, cache?: typeof catalog]>([
  [
    'ALARM||restore the cache in us-east-1|only if they have a network path to it.*latest backup:.*--region us-east-1.*us-west-2, if that is not possible.*--region us-west-2',
    downPage(dead),
    withSpare,
  ],
  [
    'ALARM||restore a backup by name in us-east-1|can use catalog-usw2 instead',
    downPage({
      ...seen,
      cache: both,
      used: answered(undefined),
      unused: { status: 'available' },
      countedCluster: counted(away, 9),
    }),
  ],
  [
    'ALARM|||us-east-1 is not responding, even .*the run stops(?!.*--accept)',
    downPage({
      ...answering({ state: 'unknown', isRegionUnresponsive: true }),
      unused: { status: 'available' },
      countedCluster: counted(away, 9),
    }),
  ],
  [
    'ALARM|||^(?!.*the cache in us-east-1 (still )?.*respond)',
    downPage({ ...dead, unused: { status: 'available' }, countedCluster: { ...counted(home, 9), ...spare } }),
  ],
  [
    'ALARM||us-east-1 needs a deployment|no good backup in us-west-2',
    downPage({ ...seen, backup: answered(undefined) }),
  ],
  [
    'ALARM||soon, restore the cache in us-west-2|no good backup in us-east-1',
    downPage({ ...seen, localRegion: home, backup: answered(undefined) }),
  ],
  ['ALARM|||^(?!.*us-west-2)', downPage({ ...dead, isOtherRegionDown: true })],
  [
    'ALARM||move the clients to catalog-use1-b|--cluster-id catalog-use1-b.*--replication-group-id catalog-use1-b.*--region us-west-2',
    downPage({ ...dead, unused: { status: 'available' }, countedCluster: { ...counted(home, 9), ...spare } }),
  ],
  [
    'ALARM||restore the cache in us-west-2. If your application cannot reach us-west-2, restore the cache in us-east-1|only if they have a network path to it.*in us-east-1 instead.*--region us-east-1 --dry-run',
    downPage({ ...seen, localRegion: home, cache: unpeered }),
    unpeered,
  ],
  [
    'ALARM|||To restore it in us-east-1 instead, add this',
    downPage({ ...seen, localRegion: home, cache: { ...withSpare, restore: catalog.restore } }),
  ],
  [
    'RESTORED||Check that your application|only if they have a network path to it',
    ending(inUse('dead'), published(), unpeered),
    unpeered,
  ],
  ['DRY RUN|||only if they have a network path to it', ending({ ...dryRun, ...inUse('dead') }, {}, unpeered), unpeered],
  ['RESTORED||^Restart|import it.*If catalog-use1 still exists', ending(beside('dead'), published(), withSpare)],
  [
    'HELP|||--region us-west-2 --dry-run --backup b',
    ending(
      { ...beside('dead'), backup: 'b', alternatives: alternativesTo({ to: spare, backup: 'b' }) },
      failing('ClusterRefused'),
      withSpare,
    ),
  ],
  [
    'DRY RUN||would not start|--region us-west-2 --dry-run',
    ending(
      { ...beside('dead'), ...dryRun, obstacles: ['o'], alternatives: alternativesTo({ to: spare }) },
      {},
      withSpare,
    ),
  ],
  [
    'DRY RUN|||^(?!.*us-west-2)',
    ending({ ...beside('dead'), ...dryRun, obstacles: ['o'] }, {}, { ...withSpare, restore: {} }),
  ],
  ['DRY RUN||would not move clients|', ending({ ...beside('served'), ...dryRun, servedBy: home }, {}, withSpare)],
  ['DRY RUN||Read the warnings|^(?!.*found no problems)', ending({ ...dryRun, ...inUse('dead'), findings: [warning] })],
  [
    'RESTORE:.*ready|^(?!.*not moved).*is ready|^Move the clients when you are ready|^(?!.*delete).*--existing --cluster-id catalog-use1-b',
    ending({ ...beside('served'), keepClients: true, clusterId: spare.id }, stays(false), withSpare),
  ],
  [
    'CLIENTS MOVED|points to catalog-use1-b|^Restart.*writing to catalog-use1 |gdf backup catalog',
    buildUnreportedCutoverPage(dead, { previousCluster: atHome, used: spare, endpoint: 'new.host' }),
  ],
  [
    'Unconfirmed||Move all|only if they have a network path to it.*--region us-west-2',
    buildCacheUnconfirmedPage({ ...doubted, cache: withSpare, trusted: abroad }),
    withSpare,
  ],
  ['RESTORE:||Decide|--existing', ending({ cache: 'removed' }, stays(false))],
  [
    'RESTORED|Clients that use the DNS record cannot reach|^Point DNS clients|',
    ending({ cache: 'removed' }, published('DNS')),
  ],
  [
    'Unconfirmed|the parameter is wrong.$|Move all|',
    buildCacheUnconfirmedPage({ ...doubted, availability: { state: 'unknown' } }),
  ],
  ['RESTORED|||only if they have a network path to it', ending({}, published(), unpeered), unpeered],
  ['OK|||^(?!.*is lost)', buildCacheMovedPage({ ...left(90, 100), cache: withSpare })],
  [
    'OK.*DNS record updated||Restart.*old.host|It previously pointed to old.host',
    buildDnsRecordUpdatedPage({ ...seen, record: 'a.name', from: 'old.host', endpoint: 'new.host' }),
  ],
  [
    'RESTORED|accepts writes: a test write to catalog-usw2 in us-west-2 succeeded|Restart|holds 10 keys',
    ending({}, { ...published(), ...checked({}) }),
  ],
  [
    'CLIENTS MOVED|cannot reach the active cluster: the DNS record could not be changed|Point DNS clients.*will not be copied|Not completed: DNS.*Restart your',
    ending({ existing: true }, published('DNS')),
  ],
  ['RESTORE:|not moved: nothing was|Decide|--existing', ending({}, checked({}))],
  ['RESTORE:|not moved: why|Decide|^\\nBoth counts.*--existing.*delete-replication-group', ending({}, stays(false))],
  [
    'RESTORE:|Cannot confirm that clients can write: why. Clients were not moved|If they cannot, move them|--existing',
    ending({}, stays(true)),
  ],
  [
    'RESTORE:|accepts writes: .* us-east-1|Compare the clusters|Cause: o.*--existing --accept',
    ending({ existing: true, needsAccept: true, obstacles: ['o'], servedBy: home }),
  ],
  ['HELP|||--existing --accept', ending({ existing: true, accept: true }, failing('States.Timeout'))],
  ['RESTORE:|Cannot confirm that clients can write|Fix the cause|Cause: o.', ending({ obstacles: ['o'] })],
  ['RESTORE:|catalog.internal cannot reach|to new.host|', ending({ obstacles: ['o'], servedBy: away, dns })],
  ['HELP|catalog.internal cannot reach||', ending({ servedBy: home, dns }, failing('States.Timeout'))],
  ['RESTORE:|accepts writes: .* us-west-2|no action is needed|Cause', ending({ obstacles: ['o'], servedBy: away })],
  [
    'DRY RUN|Cannot confirm|would create .* and move clients to it|Only a restore test can verify',
    ending({ ...dryRun, backup: 'b', nodeType: 'cache.r7g.large' }),
  ],
  ['DRY RUN|accepts writes: .* us-east-1|would not move clients|gdf restore', ending({ ...dryRun, servedBy: home })],
  ['DRY RUN|use the datastore sessions|would not move clients|', ending(dryRun, {}, copy)],
  ['DRY RUN||would move clients|--existing', ending({ ...dryRun, existing: true })],
  ['DRY RUN||test would create|--test', ending({ ...dryRun, ...tested })],
  ['DRY RUN||would probably fail|anyway', ending({ ...dryRun, obstacles: ['o'], findings: [fault] })],
  ['DRY RUN||would not start|', ending({ ...dryRun, obstacles: ['o', 'p'], findings: [fault] })],
  ['HELP|Cannot confirm that clients can write|Fix the cause|To retry', ending({}, failing('States.Timeout'))],
  [
    'HELP|When the run began, the cache in us-east-1 accepted writes|has no clients|',
    ending({ servedBy: home }, failing('PublicationFailed')),
  ],
  ['HELP|probably cannot write|Check whether|', ending({}, failing('VerificationFailed'))],
  ['HELP||nodeType|To retry', ending({}, failing('ClusterRefused', 'InsufficientCacheClusterCapacityFault: x'))],
  ['HELP.*test failed|would probably fail too|test again|--test', ending(tested, failing('WarmUpFailed'))],
  [
    'HELP.*test failed|does not show whether a real restore would work|"tags" setting|',
    ending(
      tested,
      failing(
        'ClusterRefused',
        'AccessDenied: not authorized to perform: elasticache:CreateReplicationGroup with an explicit deny',
      ),
    ),
  ],
  ['HELD.*test held|was not checked|did not run|Cause', ending({ ...tested, obstacles: ['o'] })],
  ['test yielded||later|no result', ending(tested, checked({ hasYielded: true }))],
  [
    'test passed|passed|This page requires no action|RTO: 10 min.*\\nRPO: 2 hours',
    ending(tested, checked({ measured })),
  ],
  ['test passed||Data not proven|', ending(tested, checked({ measured: { ...measured, isDataProven: false } }))],
  [
    'still in progress|is not ready|^Wait|last test took 10 min',
    buildRestoreProgressPage(aRestoration({ lastPass }), { detail: 'd', now }),
  ],
  [
    'still in progress|||began 10 min ago',
    buildRestoreProgressPage(aRestoration({ manifest: undefined }), { detail: 'd', now }),
  ],
  [
    'DRY RUN|cannot write|^Free memory.*would not move clients|alongside the active cluster',
    ending({ ...dryRun, ...inUse('refusing', 'OOM') }),
  ],
  [
    'DRY RUN||would create .* and move clients to it|cannot distinguish a network partition',
    ending({ ...dryRun, ...inUse('unseen') }),
  ],
  [
    'the cluster is ready||when you are ready.$|--existing --accept',
    ending({ keepClients: true, empty: true }, { published: { held: 'as requested', degraded: [] } }),
  ],
  [
    'the cluster is ready||^If gdf move .* started this run, wait|^(?!.*us-west-2 --existing).*us-west-2 --dry-run --existing',
    ending({ keepClients: true, backup: 'b', ...inUse('served') }, stays(false)),
  ],
  [
    'the cluster is ready||^If gdf move .* started this run, wait|^(?!.*--dry-run).*--existing',
    ending({ ...beside('served'), keepClients: true, backup: 'b' }, stays(false), withSpare),
  ],
  [
    'CLIENTS MOVED|||^(?!.*Nothing is restored).*A cutover gives clients the data that is currently in catalog-usw2',
    ending(withNotes(aRestoration({ existing: true }), [{ code: 'NothingRestored', id: 'catalog-usw2' }]), published()),
  ],
  ['DRY RUN||would not move clients|--keep-clients', ending({ ...dryRun, ...inUse('unseen'), keepClients: true })],
  ['DRY RUN|||current data.*gdf move catalog --region us-west-2 --dry-run', ending({ ...dryRun, ...inUse('served') })],
  ['RESTORE:||^Move the clients when you are ready|--existing', ending({ keepClients: true }, stays(false))],
  ['RESTORE:||^Free memory|--existing', ending({}, { published: { ...stays(true).published, refusal: 'OOM' } })],
  [
    'RESTORE:|use the datastore|copy them into|^(?!.*--existing)',
    ending({ existing: true, obstacles: ['o'] }, {}, copy),
  ],
  ['HELP|||^(?!.*--existing)', ending({}, failing('WarmUpFailed'), copy)],
  ['RESTORE:|||^(?!.*delete)', ending({ replicationGroupId: 'sessions-usw2' }, stays(false), copy)],
  [
    'DRY RUN||delete catalog-usw2|Clients will be down.*--region us-east-1 --dry-run --backup.*--final-snapshot-identifier.* wait .*--region us-west-2 --backup',
    ending(rollback, {}, both),
  ],
  [
    'DRY RUN|||before your warmUp',
    ending(rollback, {}, { ...catalog, restore: { [away]: { warmUp: 'arn' } } } as never),
  ],
  ['DRY RUN||^Do not delete|^(?!.*delete-rep)', ending({ ...rollback, obstacles: ['in use', 'o'], findings: [fault] })],
  ['DRY RUN||no action is needed|^(?!.*delete).*--dry-run --backup', ending({ ...rollback, backup: undefined })],
  ['RESTORE:||Repair|^(?!.*delete).*--dry-run --backup', ending({ ...rollback, dryRun: false, servedBy: undefined })],
  [
    'ALARM||resume the restore|Someone stopped a restore.*--backup catalog-',
    downPage({ ...seen, stopped: { ...aRun, asked: { backup: manifest.backup } } }),
  ],
  [
    'ALARM||first check what|^(?!.*latest backup)',
    downPage({ ...seen, inUse: abroad, unused: { status: 'available' } }),
  ],
  ['OK||us-east-1 is not ready|', recoveredPage({ ...seen, inUse: abroad })],
  ['OK||us-west-2 is not ready|', recoveredPage({ ...seen, unused: { status: 'available' } })],
  [
    'RESTORE:|||latest backup would require.*--accept',
    ending({
      existing: true,
      needsAccept: true,
      obstacles: ['o'],
      ...inUse('dead'),
      alternatives: alternativesTo({ kind: 'cutOver', to: abroad }),
    }),
  ],
  ['ALARM||^Wait: ElastiCache|^(?!.*gdf restore)', downPage({ ...seen, used: answered({ status: 'creating' }) })],
  ['ALARM||^Wait for the restore|^(?!.*gdf restore).*running in us-west-2', downPage({ ...seen, run: aRun })],
  ['ALARM||why the cache returns MISCONF|^(?!.*gdf restore)', downPage(answering({ refusal: 'MISCONF' }))],
  [
    'ALARM||who deleted catalog-use1|^(?!.*--region us-east-1\\n).*for a rollback.*--region us-east-1 --dry-run',
    downPage({ ...seen, used: answered(undefined), cache: both }),
  ],
  [
    'ALARM||needs a deployment|^(?!.*delete).*member of the Global Datastore g.*different ID',
    downPage({
      ...seen,
      unused: { status: 'available', globalReplicationGroupId: 'g' },
      countedCluster: counted(away, 9),
    }),
  ],
  [
    'Unconfirmed|us-east-1 appears to have taken over|Keep writers away from catalog-usw2|',
    buildCacheReplacedPage({ ...seen, localCluster: abroad }, 'why'),
  ],
  ['ALARM|probably cannot write|restore the cache in us-west-2|--dry-run', downPage(unseen)],
  [
    'ALARM.*still failing in us-east-1|Clients cannot write|the cluster does not recover|^(?!.*partition).*should already have paged',
    downPage(seen),
  ],
  [
    'ALARM|may be unable to write|security groups|Clients may be unaffected',
    downPage(answering({ timeout: 'connect' })),
  ],
  [
    'ALARM.*no shard accepts writes|||got worse: no shard',
    downPage({ ...seen, localRegion: home, escalation: severities.allShardsDown }),
  ],
  ['ALARM|probably cannot write||', downPage({ ...seen, localRegion: home, used: answered({ status: 'deleting' }) })],
  ['ALARM||Free memory.*A restore will not help|', downPage(answering({ refusal: 'OOM' }))],
  [
    'DIFFERENCE||Delete it|',
    buildFindingsPage({ datastore: 'catalog', region: away }, { reason: 'TestClusterLeft', detail: 'd', findings: [] }),
  ],
  [
    'ALARM||fix the problems that block a restore|Make it.*once that is fixed',
    downPage({ ...seen, blockers: [fault] }),
  ],
  [
    'ALARM||resume the restore|appears to be no run.*To resume',
    downPage({ ...seen, unused: { status: 'creating', backup: manifest.backup } }),
  ],
  [
    'ALARM||needs a deployment|In us-west-2: catalog-usw2 is being created',
    downPage({ ...seen, unused: { status: 'creating' } }),
  ],
  [
    'ALARM||restore the cache|is being deleted.*once catalog-usw2 is gone',
    downPage({ ...seen, unused: { status: 'deleting' } }),
  ],
  [
    'ALARM||move the clients to catalog-usw2|--existing.*delete-replication.*--final-snapshot.*once catalog-usw2 is deleted',
    downPage({ ...seen, unused: { status: 'available' }, countedCluster: counted(away, 9) }),
  ],
  [
    'ALARM|^Clients cannot|move the clients to catalog-use1.$|Clients have left catalog-use1.*--region us-east-1 --existing',
    downPage({ ...seen, inUse: abroad, unused: { status: 'available' }, countedCluster: counted(home, 9) }),
  ],
  [
    'ALARM||in us-west-2, which requires deleting catalog-usw2|^(?!.*delete-).*--dry-run --backup catalog-',
    downPage({ ...seen, inUse: abroad }),
  ],
  ['ALARM||restore the cache in us-east-1|--region us-east-1', downPage({ ...seen, cache: both, inUse: abroad })],
  [
    'ALARM||in us-east-1, which requires deleting catalog-use1|^(?!.*gdf status)',
    downPage({ ...seen, localRegion: home, cache: both, isOtherRegionDown: true }),
  ],
  [
    'ALARM||first check what catalog-usw2 contains|^(?!.*delete-).*To check:.*--dry-run --existing',
    downPage({ ...seen, unused: { status: 'available' }, countedCluster: counted(away) }),
  ],
  [
    'OK||Still open: NoBackup|',
    buildFindingsResolvedPage({ datastore: 'catalog', region: away }, ['TestClusterLeft'], ['NoBackup']),
  ],
  [
    'ALARM||in us-west-2, which requires deleting catalog-usw2|^(?!.*--existing)',
    downPage({ ...seen, inUse: abroad, unused: { status: 'available' }, countedCluster: counted(home, 0) }),
  ],
  [
    'OK||This page requires no action|',
    buildFindingsResolvedPage({ datastore: 'catalog', region: away }, ['NoBackup'], []),
  ],
  ['OK|Cannot confirm.*responding again|fix the credentials|', recoveredPage(answering({ isAuthRejected: true }))],
  ['OK|accepts writes|This page requires no action|points to us-east-1.*DATA LOST', recoveredPage(seen)],
  ['OK|not confirmed|gdf status|', recoveredPage({ ...seen, hasUnconfirmed: true })],
  ['OK|catalog.internal cannot reach|to new.host|', recoveredPage(answering({ dns }))],
  [
    'ALARM||soon, delete catalog-usw2|create-snapshot.*available && .*delete-replication',
    downPage({ ...seen, unused: { status: 'available' }, countedCluster: counted(away, 0) }),
  ],
  ['OK|||^(?!.*will not move)', recoveredPage({ ...seen, run: { ...aRun, asked: { existing: true } } })],
  [
    'ALARM||to catalog-usw2 once it accepts writes|currently holds 9 keys, but returns OOM',
    downPage({
      ...seen,
      unused: { status: 'available' },
      countedCluster: { ...counted(away, 9), errorCode: 'OOM' },
    }),
  ],
  ['DRY RUN||^Wait for the running restore|^(?!.*gdf restore)', ending({ ...dryRun, isBesideRun: true })],
  ['ALARM|||backup is 3 hours old. A restore would recover at most 10 keys\\.', downPage(backedUp({}))],
  ['ALARM|||3 hours old.*at most 1 of 10 keys ', downPage(backedUp({ expiring: 10, averageTtlMs: 1000 }))],
  ['ALARM|||backup is 3 hours old(?!.*at most)', downPage(backedUp({ expiring: 10, averageTtlMs: 0 }))],
  ['ALARM||^Wait for the restore|^(?!.*hours old)', downPage({ ...backedUp({}), run: aRun })],
  ['ALARM|||no good backup in us-west-2', downPage({ ...seen, backup: answered(undefined) })],
  ['ALARM||restore the cache|how old the last backup is.*gdf backups', downPage({ ...seen, backup: denied })],
  [
    'ALARM|||replaced catalog-use1 .*backups.catalog.replicationGroups.us-east-1 to the new ID',
    downPage({ ...seen, used: answered(undefined) }),
  ],
  [
    'ALARM|||replaced catalog-use1-b .*backups.catalog.restore.us-east-1.spare to the new ID',
    downPage({ ...dead, inUse: spare, target: atHome, used: answered({ status: 'deleting' }) }),
  ],
  ['ALARM|||^(?!.*new ID)', downPage({ ...seen, used: answered({ status: 'available' }) })],
  ['ALARM|||Other shards are still responding', downPage(answering({ hasWritableShard: true }))],
  ['ALARM||Free memory|^(?!.*Other shards)', downPage(answering({ hasWritableShard: true, refusal: 'OOM' }))],
  ['OK|||will not move clients', recoveredPage({ ...seen, run: aRun, unused: { status: 'creating' } })],
  [
    'OK|Existing connections|Decide|use1 in us-east-1 currently holds 90 keys.*holds 100 keys.*no Region can restore.*add this to.*--existing',
    buildCacheMovedPage(left(90, 100)),
  ],
  ['OK|||move clients back.*the run stops if(?!.*--accept)', buildCacheMovedPage(left(90, 100))],
  ['Unconfirmed|||move all clients.*the run stops if(?!.*--accept)', buildCacheUnconfirmedPage(doubted)],
  ['OK|||no backup can be restored', buildCacheMovedPage({ ...left(90, 100), cache: both })],
  [
    'OK||if you may still need its keys: it holds far more|^(?!.*--existing).*created without data',
    buildCacheMovedPage({ ...left(100, 1), isEmptied: true }),
  ],
  ['OK||Do not delete catalog-use1 yet|currently holds 1 key\\.', buildCacheMovedPage(left(100, 1))],
  [
    'OK.*DNS record updated|a.name will pick up the new endpoint|point them back to a.name|now points to new.host',
    buildDnsRecordUpdatedPage({ ...seen, record: 'a.name', endpoint: 'new.host' }),
  ],
  ['Unconfirmed|is wrong|Move all|parameter in us-west-2 succeeded.*catalog-use1', buildCacheUnconfirmedPage(doubted)],
  [
    'Unconfirmed|may be unable to reach .*is not confirmed.$|Find out why|',
    buildCacheUnconfirmedPage({ ...doubted, localRegion: home, suspectParameter: { ...aDoubt, verdict: 'unknown' } }),
  ],
  [
    'BACKUP.*suspect|not checked|lost its data|rerun completed jobs.*flushedOnPurpose.*"accept"',
    buildBackupPage({ ...backup, outcome: 'doubtful', backup: 'b' }, { config: { datastores: {} }, execution: 'arn' }),
  ],
  [
    'BACKUP.*suspect|||^(?!.*flushedOnPurpose)',
    buildBackupPage(
      { ...backup, outcome: 'doubtful', backup: 'b' },
      { config: { datastores: {} }, execution: 'arn', manifest: { isQuiet: true } as never },
    ),
  ],
  [
    'BACKUP.*failed||start the backup again|No backup',
    buildBackupPage({ ...backup, outcome: 'failed' }, { config: { datastores: {} }, execution: 'arn' }),
  ],
  [
    'BACKUP.*failed||could not be deleted|b is complete',
    buildBackupPage({ ...backup, outcome: 'failed', backup: 'b' }, { config: { datastores: {} }, execution: 'arn' }),
  ],
  [
    'DIFFERENCE|is blocking the next restore test|Make it|',
    buildFindingsPage(
      { datastore: 'catalog', region: away },
      { reason: 'TestClusterLeft', detail: 'd', findings: [fault] },
    ),
  ],
  [
    'DIFFERENCE|would fail|Make it|It is gone. Make it',
    buildFindingsPage(
      { datastore: 'catalog', region: away },
      { reason: 'RestoreWouldFail', detail: 'd', findings: [fault, fault] },
    ),
  ],
])('%s', (...[words, page, cache = catalog]) => {
  const { subject, body } = messageOf(page, configOf(cache));
  const [clients, todo, ...rest] = body.split('\n');
  expect([subject, clients, todo, rest.join('\n')]).toEqual(
    words.split('|').map((each) => expect.stringMatching(new RegExp(each, 's'))),
  );
  expect(body).not.toMatch(/undefined|\d{2}T\d{2}|\bled\b/);
});

const stalePassword = { ...fault, subject: 'password' };

test('a stale password never says that clients are unaffected', () => {
  const problem = { reason: 'RestoreWouldFail', detail: 'd', findings: [stalePassword] } as const;
  expect(buildFindingsPage({ datastore: 'catalog', region: away }, problem)).toMatchObject({
    clients: { state: 'unchecked' },
    opensIncident: true,
  });
});

test('no page offers to move clients back to a cluster that has lost its keys, or does not respond', () => {
  const silent = { ...counted(home, 0), count: { outcome: 'unknown', detail: 'no answer' } } as const;
  expect(buildCacheMovedPage({ ...left(100, 100), previousCluster: silent }).requests).toEqual([]);
  expect(buildCacheMovedPage(left(1, 100)).requests).toEqual([]);
  const isolated = { ...withSpare, network: { [home]: { isolated: true } } } as never;
  expect(buildCacheMovedPage({ ...left(100, 100), cache: isolated }).requests).toEqual([]);
});

const withoutDns = ending({}, published('DNS'));

test.each<[string, string | undefined, Page]>([
  ['is held while the cache may be down', 'RESTORING/one', ending({}, stays(true))],
  ['cannot begin during an outage', 'RESTORING/one', ending({ obstacles: ['o'] })],
  [
    'leaves DNS clients behind',
    'DIFFERENCE/RecordNotChanged',
    { ...withoutDns, ...getPageAlerts(withoutDns, { topic: 'over', previous: undefined, isRecorded: true }) },
  ],
  ['is held while the cache is serving clients', undefined, ending({}, stays(false))],
  ['is a dry run', undefined, ending({ ...dryRun, obstacles: ['o'] })],
  ['is a test', undefined, ending({ ...tested, obstacles: ['o'] })],
  ['copies a datastore', undefined, ending({ obstacles: ['o'] }, {}, copy)],
])('a restore that %s opens the incident %s', (_, trouble, page) => {
  const key = messageOf({ ...page, execution: 'one' }).pager.toOpen?.key;
  expect(key).toBe(trouble && `failover/catalog/us-west-2/${trouble}`);
});

test('a Region that recovers after a cutover opens an incident only if its applications may be stranded', () => {
  const wakes = (more: object) => buildCacheMovedPage({ ...left(90, 100), ...more }).opensIncident === true;
  expect(
    [{ missedAt: ago(600_000), cache: withSpare }, { cache: withSpare }, { missedAt: ago(600_000) }].map(wakes),
  ).toEqual([true, false, false]);
});

test('an open incident for one recovery does not suppress the incident for the next', () => {
  const keyOf = (missedAt: string) =>
    messageOf(buildCacheMovedPage({ ...left(90, 100), cache: withSpare, missedAt })).pager.toOpen?.key;
  expect(keyOf(ago(1000))).not.toBe(keyOf(ago(2000)));
});

test('a cutover resolves every incident of the outage, including one that was opened on escalation', () => {
  expect(buildCacheMovedPage(left(1, 1)).resolvesKeys).toEqual(['ALARM', 'ALARM/again']);
});

test('the outage page and the dry run both warn if a restore may not help any listed service', () => {
  const listing = (...regions: string[]) =>
    ({
      ...catalog,
      network: { [home]: { reachesOthers: true }, [away]: { reachesOthers: true } },
      ecsServices: Object.fromEntries(regions.map((region) => [region, [{ cluster: 'production', service: 'web' }]])),
    }) as typeof catalog;
  const warned = (cache: typeof catalog, isRegionUnresponsive: boolean) =>
    [
      downPage({ ...answering({ isRegionUnresponsive }), cache }),
      ending({ ...dryRun, ...inUse(isRegionUnresponsive ? 'unseen' : 'dead') }, {}, cache),
    ].map((page) =>
      messageOf(page, configOf(cache)).body.includes('Moving to us-west-2 may not help the configured ECS services'),
    );
  expect(warned(listing(home), true)).toEqual([true, true]);
  expect(warned(listing(home), false)).toEqual([false, false]);
  expect(warned(listing(home, away), true)).toEqual([false, false]);
});

test.each([
  [tested, /^Clients may be unable to write: .*security group/m],
  [{ ...tested, ...dryRun }, /^Clients may be unable to write: .*security group.*The active cluster/ms],
  [dryRun, /^Clients may be unable to write: .*security group.*The old cluster/ms],
])('a run with %j names the security group if its test write times out', (request, text) => {
  const note = { code: 'TimedOut', timeout: 'connect', isTest: 'test' in request } as const;
  const restore = aRestoration({ ...request, next: 'close', obstacles: ['clients may be unable to write'] });
  expect(messageOf(ending(withNotes(restore, [note]))).body).toMatch(text);
});
