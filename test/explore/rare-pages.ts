import { describeCutoverRisk } from '../../functions/backups/restore/compare-clusters.ts';
import { buildCacheDownPage } from '../../functions/backups/watch/outage-pages.ts';
import type { Evidence } from '../../functions/contract/evidence.ts';
import type { Page } from '../../functions/contract/page.ts';
import { buildProblemPage, buildPromotionCompletedPage } from '../../functions/paging/pages/problem-pages.ts';
import { buildProblemsResolvedPage } from '../../functions/paging/pages/problems-resolved.ts';
import { buildUnavailablePage } from '../../functions/paging/pages/unavailable.ts';
import { differences, findings } from '../../functions/problems/catalogue.ts';
import { toProblemName } from '../../functions/problems/problem.ts';
import { rejectsCredentials } from '../../functions/shared/redis-errors.ts';
import { anOutage, type SeenOutage } from '../functions/backups/a-situation.ts';
import { buildOutcomePage, cache, restore } from '../functions/paging/a-page-of-each-kind.ts';
import { assessmentOf, nothingBeside } from '../support/evidence.ts';
import { answered } from '../support/readings.ts';
import { aRun } from '../support/run.ts';
import { ago, east, instant, now, outside, sessions, west } from '../support/sessions.ts';
import { intent } from '../support/standing.ts';

const availability = { state: 'unknown', detail: 'no test write succeeded' } as const;
const place = { datastore: 'sessions', region: west, outage: instant(ago(120)), availability };

const held = (evidence: Partial<Evidence>): Page =>
  buildUnavailablePage({ ...place, ...assessmentOf(evidence), extraObservations: nothingBeside });

const cacheDown = (seen: Partial<SeenOutage>): Page =>
  buildCacheDownPage(
    anOutage({
      ...{
        name: 'catalog',
        cache,
        localRegion: west,
        inUse: { region: east, id: 'catalog-use1' },
        outage: place.outage,
        now: new Date(now),
      },
      availability: { ...availability, isRegionUnresponsive: true, isAuthRejected: false },
      ...seen,
    }),
  );

const holding = (keys: number) => ({
  region: west,
  id: 'catalog-usw2',
  count: answered({ keys, isEmpty: keys === 0 }),
});
const fewKeys = describeCutoverRisk({ from: holding(300), to: holding(3), backup: undefined, origin: undefined }) ?? '';
const finding = { reason: 'RestoreWouldFail', subject: 'subnetGroup', detail: 'It is missing.', todo: 'Create it.' };

const asPrimary: Partial<Evidence> = { roles: { here: 'PRIMARY', primary: west, disagree: [] } };
const replaced = assessmentOf({ ...asPrimary, successor: { epoch: { counter: 3, region: east }, hearsay: 'key' } });

/** Pages that no story in `explore.test.ts` produces, created with the product's own builders. */
export const rarePages: readonly Page[] = [
  ...Object.keys({ ...differences, ...findings }).flatMap((name) => [
    buildProblemPage(place, { reason: toProblemName(name), detail: 'it lasts' }),
    buildProblemsResolvedPage({ ...place, clients: availability, runbookSections: ['Differences'] })([name], []),
  ]),
  held({ lastPromotedAt: ago(60) }),
  held({ preferred: outside }),
  held(asPrimary),
  buildUnavailablePage({
    ...{ ...place, ...assessmentOf({}), extraObservations: nothingBeside },
    availability: { ...availability, detail: `the cache ${rejectsCredentials}` },
  }),
  buildOutcomePage(
    { outcome: 'held', overrideWith: { datastore: 'sessions', override: ['RolesUnclear'] } },
    {},
    { state: { run: aRun({ trigger: 'manual' }), assessment: replaced } },
  ),
  buildPromotionCompletedPage(
    { name: 'sessions', datastore: sessions, localRegion: west, readAt: now },
    intent(2, { kind: 'switchover' }),
  ),
  cacheDown({
    inUse: { region: west, id: 'catalog-usw2' },
    used: answered(undefined),
    availability: { state: 'unserved', detail: 'it is gone', isRegionUnresponsive: false, isAuthRejected: false },
  }),
  cacheDown({ unused: { status: 'available' }, countedCluster: holding(0) }),
  cacheDown({ unused: { status: 'create-failed', backup: 'b' } }),
  cacheDown({ unused: { status: 'available' } }),
  restore('planned', { obstacles: [finding.detail], findings: [finding] }),
  restore('failed', { reason: 'RestoreFailed: catalog-usw2 is create-failed' }),
  restore('planned', { obstacles: [fewKeys], needsAccept: true }),
];
