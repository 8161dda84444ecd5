import { restorePage } from '../../../functions/backups/restore/restore-pages.ts';
import { backupPage } from '../../../functions/backups/take/backup-page.ts';
import { cacheDownPage } from '../../../functions/backups/watch/outage-pages.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { Outcome, Run } from '../../../functions/contract/execution.ts';
import { GameDayReport, GameDayState } from '../../../functions/contract/game-day.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';
import { promotionProposed, requestOf, withLossMargin } from '../../../functions/decision/approval.ts';
import { gameDayPage } from '../../../functions/game-day/page.ts';
import type { Availability } from '../../../functions/health/availability.ts';
import { situationIn } from '../../../functions/health/situation.ts';
import { troublesOf } from '../../../functions/paging/incidents.ts';
import type { Topic } from '../../../functions/paging/outage-log.ts';
import { questionPage } from '../../../functions/paging/pages/approval.ts';
import { differencePage, finishedPage } from '../../../functions/paging/pages/difference.ts';
import { beganPage, emptiedPage, followsPage, overPage, reminderPage } from '../../../functions/paging/pages/outage.ts';
import type { Page, PageKind } from '../../../functions/paging/pages/page.ts';
import { problemsOverPage } from '../../../functions/paging/pages/problems-over.ts';
import { helpPage } from '../../../functions/paging/pages/run-failed.ts';
import { outcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { testPage } from '../../../functions/paging/pages/test-page.ts';
import { reconcileFailsPage, unservedPage } from '../../../functions/paging/pages/unavailable.ts';
import { aGameDay } from '../../report/a-game-day.ts';
import { configOf } from '../../simulation/assembly/shapes.ts';
import { assessmentOf, nothingBeside } from '../../support/evidence.ts';
import { aRun, arnOf } from '../../support/run.ts';
import { ago, east, endpointOf, instant, now, config as ofSessions, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';
import { answered, manifest } from '../backups/a-backup.ts';

const datastore = 'sessions';
const at = { datastore, region: west };
export const inOutage = { ...at, outage: instant(ago(120)), beside: nothingBeside };
const execution = arnOf('run-1');
export const served: Availability = { state: 'served', detail: 'a test write succeeded on every shard in us-west-2' };
const unserved: Availability = { state: 'unserved', detail: 'us-west-2 cannot reach us-east-1' };
const unclear = assessmentOf({ dataArriving: { verdict: 'unknown', detail: 'no heartbeat can be read' } });

/** The page as `pageOnce` sends it. */
export const noted = (topic: Topic, page: Page): Page => ({
  ...page,
  ...troublesOf(page, { topic, before: undefined, isNoted: true }),
});

export const ended = (
  parts: Partial<Outcome>,
  run: Partial<Run> = {},
  more: Partial<Parameters<typeof outcomePage>[0]> = {},
): Page =>
  outcomePage({
    state: { run: aRun(run) },
    ...more,
    outcome: {
      ...at,
      outcome: 'lossy',
      reason: 'every shard takes writes',
      degraded: [],
      objections: [],
      closedAt: instant(now),
      ...parts,
    },

    availability: served,
    others: [east],
    outage: run.trigger === undefined ? inOutage.outage : undefined,
  });
export const promoted = {
  epoch: { counter: 2, region: west },
  promotedAt: instant(now),
  rtoMs: 31_000,
  rpoBoundMs: 800,
};

const assessment = assessmentOf({ target: { faults: [], lossBoundMs: 1500, recoveryPoint: ago(130) } }, 'ask');
const request = requestOf(withLossMargin(promotionProposed(datastore, assessment), { lossLimit: 30 }), {
  owner: 'me',
  now: new Date(now),
  seconds: 900,
});
export const token = 'AQC+token/==';
const asking = { ...inOutage, run: aRun(), assessment, request, token };
export const question = questionPage(asking);
const failure = {
  ...inOutage,
  execution,
  error: { Error: 'PublicationFailed', Cause: '{"errorMessage":"throttled"}' },
  remedy: 'Do this.',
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
  restorePage(
    {
      cache: 'catalog',
      region: west,
      replicationGroupId: 'catalog-usw2',
      keys: 1200,
      outcome,
      reason: 'done',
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
  gameDayPage({ report: { ...GameDayReport.parse(output), ...parts }, state: GameDayState.parse(state), region: west });

export const differencesOver = problemsOverPage({ ...at, clients: served, about: ['Differences'] });

/** Pages of every kind, as the functions send them. */
export const pagesByKind: Readonly<Record<PageKind, Readonly<Record<string, Page>>>> = {
  began: {
    'an outage that began': noted(
      'began',
      beganPage({ ...inOutage, ...unclear, calledAt: instant(now), promotionSeconds: 300 }),
    ),
    'a cache that is down': noted(
      'began',
      cacheDownPage({
        name: 'catalog',
        cache,
        here: west,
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
          isRegionSilent: true,
          isLoginRefused: false,
        },
      }),
    ),
  },
  question: {
    'a question': noted('question', question),
    'a question about a separation': noted(
      'question',
      questionPage({
        ...asking,
        request: { ...request, asked: { ...request.asked, action: 'separate' } },
        detail: 'it is late',
      }),
    ),
    'a question that is still open': noted(
      'question',
      reminderPage({ ...inOutage, availability: unserved, question: request }),
    ),
  },
  failedOver: {
    'a failover': noted('over', ended(promoted)),
    'a failover that Reconcile finished': finishedPage(
      { name: datastore, datastore: sessions, here: west, readAt: now },
      intent(2),
    ),
    'the old primary that follows': followsPage({ ...inOutage, availability: served, old: east }),
  },
  degraded: {
    'a failover that left something': noted(
      'over',
      ended(
        { ...promoted, degraded: ['the DNS record was not changed: no answer in time'] },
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
    'a switchover': noted(
      'over',
      ended({ ...promoted, outcome: 'lossless' }, { mode: 'switchover', trigger: 'planned' }),
    ),
  },
  separated: { 'a separation': noted('over', ended({ ...promoted, outcome: 'separated' })) },
  adopted: { 'a primary that was published': noted('over', ended({ outcome: 'adopted', epoch: promoted.epoch })) },
  held: {
    'an outage that people must decide on': noted(
      'held:DataUnknown',
      unservedPage({ ...inOutage, ...unclear, availability: unserved }),
    ),
    'a promotion that is under way': noted(
      'held:ChangeInProgress',
      unservedPage({
        ...inOutage,
        availability: unserved,
        ...assessmentOf({ change: { status: 'modifying', since: ago(90), calledAt: ago(100) } }),
      }),
    ),
  },
  dryRun: {
    'a dry run': ended(
      { outcome: 'planned', reason: 'would promote: all checks passed' },
      { mode: 'dry-run', trigger: 'manual' },
    ),
  },
  failed: {
    'a run that failed': noted('failed:PublicationFailed', helpPage(failure)),
    'a Region in which Reconcile fails': reconcileFailsPage({
      beside: nothingBeside,
      ...at,
      ...assessment,
      situation: situationIn(assessment.evidence, unserved),
      settings: sessions,
      failure: { since: inOutage.outage, reason: 'InternalServerError', detail: 'DynamoDB failed' },
    }),
  },
  gameDay: {
    'a game day that passed': gameDay({}),
    'a game day that failed': gameDay({ verdict: 'failed', reason: 'the primary is not at home', primary: west }),
  },
  restored: { 'a restore': noted('over', restore('restored', { endpoint })) },
  ledTo: { 'clients that were moved': noted('over', restore('published', { endpoint })) },
  restoring: { 'a restore that waits for people': restore('held', { reason: 'us-east-1 serves them' }) },
  backup: {
    'a doubtful backup': backupPage(
      {
        cache: 'catalog',
        region: east,
        outcome: 'doubtful',
        backup: 'catalog-202611231200',
        reason: 'it has 3 keys, but the last one had 1200',
        removed: [],
        closedAt: instant(now),
      },
      execution,
    ),
  },
  difference: {
    'a difference': differencePage(
      { ...at, availability: served },
      { reason: 'RecordConflict', detail: 'it names another host' },
    ),
    'a parameter that does not follow': differencePage(
      { ...at, availability: { ...served, misled: [east] } },
      { reason: 'NotFollowing', detail: 'the parameter in us-east-1 still points to us-east-1' },
    ),
    'a warning': differencePage({ ...at, availability: served }, { reason: 'NotRedundant', detail: 'it has one node' }),
  },
  emptied: {
    'a flushed cache': emptiedPage({ ...at, availability: served, at: now, shards: ['0'], of: 1, isFlush: true }),
    'an emptied cache': emptiedPage({ ...at, availability: served, at: now, shards: ['0'], of: 1 }),
  },
  over: {
    'an outage that is over': noted('over', overPage({ ...inOutage, availability: served, until: instant(now) })),
    'an outage that ended under another primary, and left a difference': noted(
      'over',
      overPage({
        ...inOutage,
        availability: served,
        until: instant(now),
        remaining: ['NotAMember'],
        moved: { to: west, at: instant(ago(60)) },
      }),
    ),
    'a run that failed after the outage was over': noted(
      'over',
      helpPage({ ...failure, servedSince: instant(ago(60)) }),
    ),
    'a difference that is over': differencesOver(['RecordConflict'], []),
  },
  test: { 'a test': testPage({ deployment: unnamedDeployment, region: west, by: 'ada', now: new Date(now) }) },
};

export const allPages: readonly (readonly [string, Page])[] = Object.values(pagesByKind).flatMap(Object.entries);
