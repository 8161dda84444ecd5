import { expect, test } from '@jest/globals';
import type { Page, PageMove } from '../../../functions/contract/page.ts';
import type { ServiceRecord } from '../../../functions/contract/restarts.ts';
import {
  describeIdleServices,
  describeRestartBlockers,
  listMovingCaches,
  listRestartBlockers,
  listServiceUses,
  withRestartBlockers,
} from '../../../functions/paging/lead/restart-blockers.ts';
import { renderPage } from '../../../functions/paging/pages/page.ts';
import { configWith, west } from '../../support/sessions.ts';
import { aNote, web } from '../restart/fixtures.ts';

const config = configWith({ ecsServices: { [west]: [web] } });
const missing = { reason: 'RestartWouldFail', detail: 'production/web does not exist' };

const render = (stage: PageMove['stage'], findings: ServiceRecord['findings'], parts: Partial<Page> = {}): string => {
  const page: Page = {
    kind: 'over',
    datastore: 'sessions',
    region: west,
    clients: { state: 'served', detail: 'a test write succeeded', writer: west },
    move: { stage, to: west },
    facts: [],
    runbookSections: ['After a restart'],
    ...parts,
  };
  const uses = listServiceUses(config, { region: west, caches: listMovingCaches(page) });
  const record = findings && aNote({ services: { 'production/web': { findings } } });
  return renderPage(withRestartBlockers(page, listRestartBlockers(uses, record)), config).body;
};

test.each(['offered', 'done'] as const)(
  'a cutover that is %s names a blocker instead of promising a restart',
  (stage) => {
    const promise = /endpoint restarts|set to restart/;
    expect(render(stage, undefined)).toMatch(promise);
    expect(render(stage, [missing])).not.toMatch(promise);
    expect(render(stage, [missing])).toContain('RestartWouldFail in us-west-2: production/web does not exist.');
  },
);

test("a warning, another cache's blocker and an earlier cutover add nothing", () => {
  const findings = [
    { ...missing, reason: 'RestartRisky' },
    { ...missing, cache: 'other' },
  ];
  expect(render('done', findings)).toBe(render('done', []));
  expect(render('past', [missing])).toBe(render('past', []));
  expect([describeRestartBlockers(), describeRestartBlockers([{ region: west }])]).toEqual([[], []]);
});

test('a page about several caches names a blocker once', () =>
  expect(
    render('offered', [missing], { datastore: undefined, caches: ['sessions'] }).match(/does not exist/g),
  ).toHaveLength(1));

test('many blockers take two lines', () => {
  const findings = ['a', 'b', 'c'].map((detail) => ({ ...missing, detail }));
  expect(render('done', findings)).toContain('us-west-2: a.\nThere are 2 more RestartWouldFail findings.');
});

test.each<[PageMove, ServiceRecord, number]>([
  [{ stage: 'offered', to: west }, { isIdle: true }, 1],
  [{ stage: 'offered', to: west }, {}, 0],
  [{ stage: 'offered', to: 'us-east-1' }, { isIdle: true }, 0],
  [{ stage: 'done', to: west }, { isIdle: true }, 0],
])('the cutover %j with the service %j has %i warnings that it has no tasks', (move, service, count) => {
  const uses = listServiceUses(config, { region: west, caches: ['sessions'] });
  const record = aNote({ services: { 'production/web': service } });
  expect(describeIdleServices({ move } as Page, uses, record)).toHaveLength(count);
});
