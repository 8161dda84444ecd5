import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildBackupPage } from '../../../functions/backups/take/backup-page.ts';
import { buildCacheDownPage } from '../../../functions/backups/watch/outage-pages.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { Outcome, Run } from '../../../functions/contract/execution.ts';
import { GameDayReport, GameDayState } from '../../../functions/contract/game-day.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';
import { buildApprovalRequest, proposePromotion, withLossMargin } from '../../../functions/decision/approval.ts';
import { buildGameDayPage } from '../../../functions/game-day/page.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { getSituationFromEvidence } from '../../../functions/health/situation.ts';
import { getPageAlerts } from '../../../functions/paging/incidents.ts';
import type { Topic } from '../../../functions/paging/outage-log.ts';
import { buildApprovalRequestPage } from '../../../functions/paging/pages/approval.ts';
import {
  buildApprovalReminderPage,
  buildDataLossPage,
  buildOutageEndedPage,
  buildOutageStartedPage,
  buildRegionRejoinedPage,
} from '../../../functions/paging/pages/outage.ts';
import type { Page, PageKind } from '../../../functions/paging/pages/page.ts';
import { buildProblemPage, buildPromotionCompletedPage } from '../../../functions/paging/pages/problem-pages.ts';
import { buildProblemsResolvedPage } from '../../../functions/paging/pages/problems-resolved.ts';
import { buildRunFailurePage } from '../../../functions/paging/pages/run-failed.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { buildTestPage } from '../../../functions/paging/pages/test-page.ts';
import { buildReconcileFailingPage, buildUnavailablePage } from '../../../functions/paging/pages/unavailable.ts';
import { buildRecoveryPage } from '../../../functions/recovery/pages.ts';
import { getRemedy } from '../../../functions/shared/errors.ts';
import { aGameDay } from '../../report/a-game-day.ts';
import { configOf } from '../../simulation/assembly/shapes.ts';
import { assessmentOf, nothingBeside } from '../../support/evidence.ts';
import { aRun, arnOf } from '../../support/run.ts';
import { ago, east, endpointOf, instant, now, config as ofSessions, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';
import { answered, manifest } from '../backups/a-backup.ts';
import { anOutage } from '../backups/a-situation.ts';

const datastore = 'sessions';
const at = { datastore, region: west };
export const inOutage = { ...at, outage: instant(ago(120)), extraObservations: nothingBeside };
const execution = arnOf('run-1');
export const served: Availability = { state: 'served', detail: 'a test write succeeded on every shard in us-west-2' };
const unserved: Availability = { state: 'unserved', detail: 'us-west-2 cannot reach us-east-1' };
const unclear = assessmentOf({ dataArriving: { verdict: 'unknown', detail: 'cannot read the heartbeat on shard 0' } });

/** Returns the page as `pageOnce` sends it. */
export const withIncidentKeys = (topic: Topic, page: Page): Page => ({
  ...page,
  ...getPageAlerts(page, { topic, previous: undefined, isRecorded: true }),
});

export const buildOutcomePage = (
  parts: Partial<Outcome>,
  run: Partial<Run> = {},
  more: Partial<Parameters<typeof buildRunOutcomePage>[0]> = {},
): Page =>
  buildRunOutcomePage({
    state: { run: aRun(run) },
    ...more,
    outcome: {
      ...at,
      outcome: 'lossy',
      reason: 'us-west-2 is PRIMARY and every shard accepts writes',
      degraded: [],
      objections: [],
      closedAt: instant(now),
      ...parts,
    },

    availability: served,
    otherRegions: [east],
    outage: run.trigger === undefined ? inOutage.outage : undefined,
  });
export const promoted = {
  epoch: { counter: 2, region: west },
  promotedAt: instant(now),
  rtoMs: 31_000,
  rpoBoundMs: 800,
};
export const switchedOver = {
  ...promoted,
  outcome: 'lossless',
  reason: 'all writes that us-east-1 acknowledged have reached us-west-2',
} as const;
export const planned = { mode: 'switchover', trigger: 'planned', requestedBy: 'ada' } as const;

const assessment = assessmentOf({ target: { faults: [], lossBoundMs: 1500, recoveryPoint: ago(130) } }, 'ask');
const request = buildApprovalRequest(withLossMargin(proposePromotion(datastore, assessment), { lossLimit: 30 }), {
  owner: 'me',
  now: new Date(now),
  seconds: 900,
});
export const token = 'AQC+token/==';
const asking = { ...inOutage, run: aRun(), assessment, request, token };
export const question = buildApprovalRequestPage(asking);
const failure = {
  ...inOutage,
  execution,
  error: { Error: 'SettingMissing', Cause: '{"errorMessage":"environment variable JOURNAL_TABLE is not set"}' },
  remedy: getRemedy('SettingMissing'),
  state: {},
  intent: undefined,
  now: new Date(now),
};

const { backups } = configOf('backups');
const [backedUp] = Object.values(backups ?? {});
if (!backedUp) throw new Error('the shape has no cache');
export const cache = backedUp;

/** The datastore `sessions` and the cache `catalog`. Their Regions are peered. */
export const config: Config = { ...ofSessions, backups };
export const restore = (outcome: RestoreReport['outcome'], parts: Partial<RestoreReport> = {}): Page =>
  buildRestoreResultPage(
    {
      cache: 'catalog',
      region: west,
      replicationGroupId: 'catalog-usw2',
      keys: 1200,
      outcome,
      reason: 'catalog was restored from catalog-202611230900',
      obstacles: [],
      notes: [],
      degraded: [],
      openedAt: instant(ago(900)),
      closedAt: instant(now),
      ...parts,
    },
    { execution, error: undefined, config },
  );
const endpoint = 'catalog-usw2.example.internal:6379';
const { state, output } = aGameDay().run;
const gameDay = (parts: Partial<GameDayReport>): Page =>
  buildGameDayPage({
    report: { ...GameDayReport.parse(output), ...parts },
    state: GameDayState.parse(state),
    region: west,
  });

export const buildResolvedDifferencesPage = buildProblemsResolvedPage({
  ...at,
  clients: served,
  runbookSections: ['Differences'],
});

/** Pages of every kind, as the functions send them. */
const recoverySettings = { config: { ...config, backups: { catalog: cache } }, region: west };
const tasks = [
  { kind: 'failback', name: 'sessions', to: east },
  { kind: 'backup', name: 'catalog' },
  { kind: 'failback', name: 'catalog', to: east },
  { kind: 'cleanup', name: 'catalog', clusters: [{ region: east, id: 'catalog-use1' }] },
] as const;

export const pagesByKind: Readonly<Record<PageKind, Readonly<Record<string, Page>>>> = {
  began: {
    'the start of an outage': withIncidentKeys(
      'began',
      buildOutageStartedPage({ ...inOutage, ...unclear, calledAt: instant(now), promotionSeconds: 300 }),
    ),
    'a cache that is down': withIncidentKeys(
      'began',
      buildCacheDownPage(
        anOutage({
          name: 'catalog',
          cache,
          localRegion: west,
          inUse: { region: east, id: 'catalog-use1' },
          backup: answered({
            ...manifest,
            dataFrom: instant(Date.parse(inOutage.outage) - 10_800_000),
            keys: 2000,
            expiring: 1900,
            averageTtlMs: 900_000,
          }),
          now: new Date(inOutage.outage),
          outage: inOutage.outage,
          availability: {
            state: 'unknown',
            detail: 'us-east-1 is not responding',
            isRegionUnresponsive: true,
            isAuthRejected: false,
          },
        }),
      ),
    ),
  },
  question: {
    'an approval request': withIncidentKeys('question', question),
    'an approval request for a separation': withIncidentKeys(
      'question',
      buildApprovalRequestPage({
        ...asking,
        request: { ...request, asked: { ...request.asked, action: 'separate' } },
        detail:
          'PromotionTimedOut: 301 s after the request, the primary is us-east-1, and the Global Datastore is modifying',
      }),
    ),
    'a reminder of an open approval request': withIncidentKeys(
      'question',
      buildApprovalReminderPage({ ...inOutage, availability: unserved, request }),
    ),
  },
  failedOver: {
    'a failover': withIncidentKeys('over', buildOutcomePage(promoted)),
    'a failover that Reconcile completed': buildPromotionCompletedPage(
      { name: datastore, datastore: sessions, localRegion: west, readAt: now },
      intent(2),
    ),
    'an old primary that has rejoined': buildRegionRejoinedPage({
      ...inOutage,
      availability: served,
      oldPrimary: east,
    }),
  },
  degraded: {
    'a failover that could not update DNS': withIncidentKeys(
      'over',
      buildOutcomePage(
        { ...promoted, degraded: ['the DNS record was not changed: request timed out (States.Timeout)'] },
        {},
        {
          dns: { endpoint: endpointOf(west), record: { name: 'sessions.example.internal', state: 'elsewhere' } },
          state: {
            run: aRun(),
            verification: { verifiedAt: instant(now), differences: [], differenceCodes: ['RecordNotChanged'] },
          },
        },
      ),
    ),
  },
  switchedOver: {
    'a switchover': withIncidentKeys('over', buildOutcomePage(switchedOver, planned)),
  },
  separated: {
    'a separation': withIncidentKeys(
      'over',
      buildOutcomePage({
        ...promoted,
        outcome: 'separated',
        reason: 'us-west-2 was removed from the Global Datastore, and every shard accepts writes',
      }),
    ),
  },
  adopted: {
    'an adopted primary': withIncidentKeys(
      'over',
      buildOutcomePage({
        outcome: 'adopted',
        epoch: promoted.epoch,
        reason: 'us-west-2 was already the primary. Its endpoint has been published and verified',
      }),
    ),
  },
  held: {
    'an outage that needs an operator decision': withIncidentKeys(
      'held:DataUnknown',
      buildUnavailablePage({ ...inOutage, ...unclear, availability: unserved }),
    ),
    'a promotion in progress': withIncidentKeys(
      'held:ChangeInProgress',
      buildUnavailablePage({
        ...inOutage,
        availability: unserved,
        ...assessmentOf({ change: { status: 'modifying', since: ago(90), calledAt: ago(100) } }),
      }),
    ),
  },
  dryRun: {
    'a dry run': buildOutcomePage(
      {
        outcome: 'planned',
        reason: 'would promote: no data is arriving, the outage is confirmed, and all checks passed',
      },
      { mode: 'dry-run', trigger: 'manual' },
    ),
  },
  failed: {
    'a failed run': withIncidentKeys('failed:SettingMissing', buildRunFailurePage(failure)),
    'a Region where Reconcile is failing': buildReconcileFailingPage({
      extraObservations: nothingBeside,
      ...at,
      ...assessment,
      health: getSituationFromEvidence(assessment.evidence, unserved),
      settings: sessions,
      failure: { since: inOutage.outage, reason: 'InternalServerError', detail: 'Internal server error' },
    }),
  },
  gameDay: {
    'a game day that passed': gameDay({}),
    'a game day that failed': gameDay({
      verdict: 'failed',
      reason: 'OutageInProgress: us-east-1 is not responding',
      primary: west,
    }),
  },
  restored: { 'a restore': withIncidentKeys('over', restore('restored', { endpoint })) },
  ledTo: {
    'a cutover to an existing cluster': withIncidentKeys(
      'over',
      restore('published', { endpoint, reason: 'the parameter points to us-west-2' }),
    ),
  },
  restoring: {
    'a restore that needs an operator decision': restore('held', { reason: 'a test write to us-east-1 succeeded' }),
  },
  backup: {
    'a suspect backup': buildBackupPage(
      {
        cache: 'catalog',
        region: east,
        outcome: 'doubtful',
        backup: 'catalog-202611231200',
        reason: 'it has 3 keys, but catalog-202611221200 had 1200',
        removed: [],
        closedAt: instant(now),
      },
      { config: { datastores: {} }, execution: execution },
    ),
  },
  difference: {
    'a difference': buildProblemPage(
      { ...at, availability: served },
      {
        reason: 'RecordConflict',
        detail:
          'sessions.example.internal points to cache.example.org, which is not a known endpoint of this datastore',
      },
    ),
    'a stale parameter': buildProblemPage(
      { ...at, availability: { ...served, misled: [east] } },
      { reason: 'NotFollowing', detail: 'the parameter in us-east-1 still points to us-east-1 (epoch 1 us-east-1)' },
    ),
    'a warning': buildProblemPage(
      { ...at, availability: served },
      {
        reason: 'NotRedundant',
        detail: 'in us-west-2, shard 0001 has no replica. After a failover, losing one node would cause another outage',
      },
    ),
  },
  emptied: {
    'a flushed cache': buildDataLossPage({
      ...at,
      availability: served,
      at: now,
      shards: ['0'],
      shardCount: 1,
      isFlush: true,
    }),
    'a cache that came back empty': buildDataLossPage({
      ...at,
      availability: served,
      at: now,
      shards: ['0'],
      shardCount: 1,
    }),
  },
  remaining: {
    'the remaining tasks': buildRecoveryPage(recoverySettings, { kind: 'list', names: ['catalog', 'sessions'], tasks }),
    'their reminder': buildRecoveryPage(recoverySettings, { kind: 'reminder', names: ['catalog', 'sessions'], tasks }),
  },
  over: {
    'a complete recovery': buildRecoveryPage(recoverySettings, {
      kind: 'complete',
      names: ['catalog', 'sessions'],
      tasks: [],
    }),
    'a resolved outage': withIncidentKeys(
      'over',
      buildOutageEndedPage({ ...inOutage, availability: served, until: instant(now) }),
    ),
    'a resolved outage with a new primary and an open difference': withIncidentKeys(
      'over',
      buildOutageEndedPage({
        ...inOutage,
        availability: served,
        until: instant(now),
        remaining: ['NotAMember'],
        moved: { to: west, at: instant(ago(60)) },
      }),
    ),
    'a run that failed after the outage ended': withIncidentKeys(
      'over',
      buildRunFailurePage({ ...failure, recoveredAt: instant(ago(60)) }),
    ),
    'a resolved difference': buildResolvedDifferencesPage(['RecordConflict'], []),
  },
  test: {
    'a test page': buildTestPage({
      deployment: unnamedDeployment,
      region: west,
      requestedBy: 'ada',
      now: new Date(now),
    }),
  },
};

export const allPages: readonly (readonly [string, Page])[] = Object.values(pagesByKind).flatMap(Object.entries);
